/** What checks and handlers both need of this machine: its programs and its services. */
package io.echofield.swarmkit.machine;
