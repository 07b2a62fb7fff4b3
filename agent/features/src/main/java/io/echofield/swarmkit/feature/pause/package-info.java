/** Pauses of this node's actions, for maintenance. */
package io.echofield.swarmkit.feature.pause;
