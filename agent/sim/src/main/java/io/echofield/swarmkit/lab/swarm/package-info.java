/**
 * A single-threaded simulation of a swarm in virtual time: real nodes on links, brokers, disks and
 * clocks with configurable faults. Used by tests and the simulator, never by a running agent.
 */
package io.echofield.swarmkit.lab.swarm;
