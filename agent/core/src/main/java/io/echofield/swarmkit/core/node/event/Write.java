package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import java.util.List;

/** One durable change, in the order in which it must be applied. */
public sealed interface Write {
  /** A new entry with its arrival number. */
  record Append(StoredEntry stored) implements Write {}

  /**
   * The entries that determine a task's state, replacing the previous list; all of them are stored.
   */
  record Live(TaskKey task, List<EntryId> entries) implements Write {
    public Live {
      entries = List.copyOf(entries);
    }
  }

  /** Which entries of a log are stored, replacing the previous state. */
  record Log(LogState state) implements Write {}

  /** The digest of the live set, replacing the previous one. */
  record Digest(LiveDigest live) implements Write {}

  /** Whether a task is due on this node. All due tasks are restored at the next start. */
  record Due(TaskKey task, boolean due) implements Write {}

  /** The arrival number up to which a link's outbox is confirmed. */
  record Cursor(LinkName link, long arrival) implements Write {}

  /** Stores a peer's record, replacing the previous record. */
  record PutPeer(Peer peer) implements Write {}

  /** Removes a peer's record. */
  record ForgetPeer(Author author) implements Write {}

  /** The state of this node's remediation rules, replacing the previous one. */
  record Healing(HealingState state) implements Write {}

  /** The floor in force, replacing the previous one. */
  record PutFloor(StoredFloor floor) implements Write {}

  /** Removes pruned entries. The same batch takes them out of the live lists. */
  record Remove(List<Long> arrivals) implements Write {
    public Remove {
      arrivals = List.copyOf(arrivals);
    }
  }

  /** Sets one of this node's persistent counters, such as the session or the epoch. */
  record Counter(Name name, long value) implements Write {
    /** The persistent counters. */
    public enum Name {
      /** Highest session so far. */
      SESSION,
      /** Current log epoch, as an unsigned 32-bit number. */
      EPOCH,
      /** Greatest hybrid time used or accepted. */
      HYBRID_TIME,
      /** Roster version at the last complete scan for due tasks; 0 during a scan. */
      ROSTER_VERSION,
      /** Number of this node's last entry in its current epoch. */
      OWN_SEQ,
      /** The 64-bit random nonce that must match the continuity record. */
      NONCE,
      /** The nonce of the previous record; 0 if there may have been none. */
      NONCE_BEFORE
    }
  }
}
