/** The port for alerts: the alert itself, and the senders that deliver it from this machine. */
package io.echofield.swarmkit.notice;
