/** Commands that run, stop, pause and diagnose an agent. */
package io.echofield.swarmkit.tools.cli.agent;
