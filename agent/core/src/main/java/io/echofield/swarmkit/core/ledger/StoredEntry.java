package io.echofield.swarmkit.core.ledger;

/**
 * An entry in the store.
 *
 * @param arrival the entry's position in this node's order of arrival, from 1, never reused
 * @param signatureValid whether its own signature was valid when it arrived
 */
public record StoredEntry(Entry entry, long arrival, boolean signatureValid) {}
