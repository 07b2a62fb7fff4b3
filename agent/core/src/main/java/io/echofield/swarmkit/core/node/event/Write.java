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
  /** Calls the visitor's method for this type of write. */
  <R> R accept(Visitor<R> visitor);

  /** Visitor with one method per write type. */
  interface Visitor<R> {
    R append(Append append);

    R live(Live live);

    R log(Log log);

    R digest(Digest digest);

    R due(Due due);

    R cursor(Cursor cursor);

    R putPeer(PutPeer putPeer);

    R forgetPeer(ForgetPeer forgetPeer);

    R counter(Counter counter);

    R healing(Healing healing);

    R putFloor(PutFloor putFloor);

    R remove(Remove remove);
  }

  /** A new entry with its arrival number. */
  record Append(StoredEntry stored) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.append(this);
    }
  }

  /**
   * The entries that determine a task's state, replacing the previous list; all of them are stored.
   */
  record Live(TaskKey task, List<EntryId> entries) implements Write {
    public Live {
      entries = List.copyOf(entries);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.live(this);
    }
  }

  /** Which entries of a log are stored, replacing the previous state. */
  record Log(LogState state) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.log(this);
    }
  }

  /** The digest of the live set, replacing the previous one. */
  record Digest(LiveDigest live) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.digest(this);
    }
  }

  /** Whether a task is due on this node. All due tasks are restored at the next start. */
  record Due(TaskKey task, boolean due) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.due(this);
    }
  }

  /** The arrival number up to which a link's outbox is confirmed. */
  record Cursor(LinkName link, long arrival) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.cursor(this);
    }
  }

  /** Stores a peer's record, replacing the previous record. */
  record PutPeer(Peer peer) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.putPeer(this);
    }
  }

  /** Removes a peer's record. */
  record ForgetPeer(Author author) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.forgetPeer(this);
    }
  }

  /** The state of this node's remediation rules, replacing the previous one. */
  record Healing(HealingState state) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.healing(this);
    }
  }

  /** The floor in force, replacing the previous one. */
  record PutFloor(StoredFloor floor) implements Write {
    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.putFloor(this);
    }
  }

  /** Removes pruned entries. The same batch takes them out of the live lists. */
  record Remove(List<Long> arrivals) implements Write {
    public Remove {
      arrivals = List.copyOf(arrivals);
    }

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.remove(this);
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

    @Override
    public <R> R accept(Visitor<R> visitor) {
      return visitor.counter(this);
    }
  }
}
