package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.NodeId;

/**
 * A hint from a health payload that this run of a node's process has ended: the payload is a will
 * or a shutdown notice. It is not signed.
 */
public record OfflineHint(NodeId node, long session) {}
