/**
 * Carries files on vans and USB drives, outside the ledger.
 *
 * <p>A {@code Carrier} only stores parcels. The member at which it stops does the work, in a {@code
 * CarrierStop}: {@code Unloader} takes the parcels for that member, and {@code Loader} adds those
 * from it. A drive is a {@code DriveCarrier}. A van is a {@code VanClient}, whose requests the
 * van's own {@code VanServer} answers.
 */
package io.echofield.swarmkit.feature.carry.parcel;
