/** Detects events of the machines that this node knows, and keeps them for a week. */
package io.echofield.swarmkit.feature.events;
