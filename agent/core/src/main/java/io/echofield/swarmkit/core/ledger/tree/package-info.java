/**
 * Sums and fingerprints over ranges of a sorted set, which two nodes compare to find their
 * differences.
 */
package io.echofield.swarmkit.core.ledger.tree;
