/** The echofield command: its subcommands, the demo and the launcher's main class. */
package io.echofield.swarmkit.tools;
