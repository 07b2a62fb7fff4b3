/**
 * The port through which a node reaches other nodes. To add a transport, implement {@link
 * io.echofield.swarmkit.link.Link}; {@link io.echofield.swarmkit.link.LinkThread} and {@link
 * io.echofield.swarmkit.link.LinkStatusRecorder} help with its thread and its status.
 */
package io.echofield.swarmkit.link;
