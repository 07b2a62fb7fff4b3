package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;

/**
 * Decides who may write and which signatures are valid. Besides the entries, this is the only input
 * to a task's state.
 *
 * <p>Depends only on the roster and the known keys; two nodes that agree on both compute the same
 * task state from the same entries.
 */
public interface Trust {
  /** Returns whether an entry is accepted: its author is a member, or was one when it wrote it. */
  boolean isAccepted(Entry entry);

  /** Returns whether an author may cancel, reopen, approve and edit the tasks of others. */
  boolean isOperator(Author author);

  /** Returns whether an entry's own signature is valid. */
  boolean hasValidSignature(StoredEntry entry);
}
