/**
 * Decides which alerts about the machines of a swarm are sent, and which node sends each. Does no
 * I/O: the caller sends the alerts and stores the state.
 */
package io.echofield.swarmkit.core.alert;
