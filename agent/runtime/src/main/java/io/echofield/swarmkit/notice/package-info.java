/** The port for notices to people: a message, and the ways that it can take off this machine. */
package io.echofield.swarmkit.notice;
