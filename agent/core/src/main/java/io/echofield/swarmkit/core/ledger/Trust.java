package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;

/**
 * The judgements that the task state depends on beside the entries: who may write, and which
 * signatures are valid.
 *
 * <p>Depends only on the roster and the known keys; two nodes with the same ones compute the same
 * task state from the same entries.
 */
public interface Trust {
  /** Returns whether an entry is accepted: its author is a member, or was one when it wrote it. */
  boolean counts(Entry entry);

  /** Returns whether an author may cancel, reopen, approve and edit the tasks of others. */
  boolean operator(Author author);

  /** Returns whether the S-kind's own signature is valid. */
  boolean proven(StoredEntry entry);
}
