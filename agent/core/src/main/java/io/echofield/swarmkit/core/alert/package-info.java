/**
 * Decides which alerts about the machines of a swarm are sent, and which node sends each. Pure: the
 * shell sends them and writes what the decisions need to remember.
 */
package io.echofield.swarmkit.core.alert;
