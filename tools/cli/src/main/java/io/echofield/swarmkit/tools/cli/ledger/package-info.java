/** The {@code ledger} and {@code sync} commands. */
package io.echofield.swarmkit.tools.cli.ledger;
