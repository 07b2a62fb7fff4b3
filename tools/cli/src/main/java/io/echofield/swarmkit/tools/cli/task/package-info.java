/** The {@code task} commands. */
package io.echofield.swarmkit.tools.cli.task;
