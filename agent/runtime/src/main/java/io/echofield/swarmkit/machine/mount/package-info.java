/** Mounted file systems. */
package io.echofield.swarmkit.machine.mount;
