/** The command {@code upgrade}. */
package io.echofield.swarmkit.tools.cli.upgrade;
