/** Random schedules of a swarm that begins to encrypt, with the agent's own keys and ciphers. */
package io.echofield.swarmkit.tools.sim.encryption;
