/**
 * Decides which messages about the machines of a swarm people get, and which node sends each. Pure:
 * the shell sends them and writes what the decisions need to remember.
 */
package io.echofield.swarmkit.core.alarm;
