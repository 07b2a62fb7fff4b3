/**
 * A member that carries parcels for others. {@code VanServer} and {@code VanStore} run on the van;
 * {@code VanStops} and {@code VanClient} run on the member at which it stops.
 */
package io.echofield.swarmkit.feature.carry.van;
