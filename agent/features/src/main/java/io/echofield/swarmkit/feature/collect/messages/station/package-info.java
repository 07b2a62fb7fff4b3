/** Takes messages from a broker, and spools them until their receipt. */
package io.echofield.swarmkit.feature.collect.messages.station;
