/** Commands that show the state of the fleet. */
package io.echofield.swarmkit.tools.cli.status;
