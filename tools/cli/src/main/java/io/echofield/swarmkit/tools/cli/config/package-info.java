/** The {@code config} commands. */
package io.echofield.swarmkit.tools.cli.config;
