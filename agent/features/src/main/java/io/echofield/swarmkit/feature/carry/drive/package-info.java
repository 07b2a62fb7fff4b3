/**
 * A mounted USB drive. {@code CarriedMedium} exchanges bundles and parcels with it, and {@code
 * DriveCarrier} stores the parcels.
 */
package io.echofield.swarmkit.feature.carry.drive;
