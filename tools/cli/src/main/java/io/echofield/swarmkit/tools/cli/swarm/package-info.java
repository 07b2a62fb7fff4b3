/** Commands about the members of a swarm. */
package io.echofield.swarmkit.tools.cli.swarm;
