/**
 * What vans and USB drives share: parcels, which carry data outside the ledger.
 *
 * <p>A {@code Carrier} only stores parcels. The member at which it stops does the work, in a {@code
 * CarrierStop}: {@code Unloader} takes the parcels for that member, and {@code Loader} adds those
 * from it.
 */
package io.echofield.swarmkit.feature.carry.parcel;
