/** Runs programs, and reads the process table. */
package io.echofield.swarmkit.machine.process;
