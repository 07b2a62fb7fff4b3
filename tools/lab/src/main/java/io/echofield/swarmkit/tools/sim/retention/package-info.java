/** Simulates swarms that forget finished tasks, with the agent's own writer of floors. */
package io.echofield.swarmkit.tools.sim.retention;
