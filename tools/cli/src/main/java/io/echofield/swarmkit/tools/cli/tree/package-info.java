/** The tree of all commands, and its parser. */
package io.echofield.swarmkit.tools.cli.tree;
