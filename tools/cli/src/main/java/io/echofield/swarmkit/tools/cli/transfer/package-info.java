/** The commands that fetch logs, output and files, and put files. */
package io.echofield.swarmkit.tools.cli.transfer;
