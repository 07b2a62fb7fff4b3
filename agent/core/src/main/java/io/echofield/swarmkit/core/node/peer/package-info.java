/** Tracks peers, also those behind gateways. */
package io.echofield.swarmkit.core.node.peer;
