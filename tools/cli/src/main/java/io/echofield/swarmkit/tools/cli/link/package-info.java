/** The {@code link}, {@code broker} and {@code outbox} commands. */
package io.echofield.swarmkit.tools.cli.link;
