/** Sums and fingerprints over parts of a sorted set, by which two nodes find what differs. */
package io.echofield.swarmkit.core.ledger.tree;
