/** Access to this machine's programs and services, shared by health checks and action handlers. */
package io.echofield.swarmkit.machine;
