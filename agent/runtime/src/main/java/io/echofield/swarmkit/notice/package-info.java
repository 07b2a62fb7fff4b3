/** The port for notices: a notice, and the senders that deliver it from this machine. */
package io.echofield.swarmkit.notice;
