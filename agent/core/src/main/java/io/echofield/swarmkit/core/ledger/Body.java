package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.List;
import java.util.Optional;

/**
 * The content of an entry. Units and limits are those of the wire schema ({@code entry.proto}).
 *
 * <p>Signed kinds ("S-kinds" in the protocol) cause, stop or authorise an action, and carry their
 * author's signature.
 */
public sealed interface Body {
  /** Maximum length of a reason, in UTF-8 bytes. */
  int REASON_BYTES_MAX = 256;

  /** Maximum length of a note, a result or a parameter value, in UTF-8 bytes. */
  int TEXT_BYTES_MAX = 512;

  /** Returns whether an entry with this body has effect only with a valid signature of its own. */
  default boolean requiresSignature() {
    return true;
  }

  /** Returns whether this body creates a task or changes its phase. */
  default boolean isTaskLifecycle() {
    return this instanceof Create || this instanceof Life;
  }

  /**
   * Creates a task. The {@code salt} has 16 bytes. A {@code targetEpoch} of 0 matches any epoch. A
   * task is {@code exclusive} if running it twice would do harm.
   */
  record Create(
      Bytes salt,
      ActionName action,
      Optional<Author> target,
      int targetEpoch,
      Spec spec,
      boolean exclusive,
      List<String> labels,
      Bytes after)
      implements Body {
    public static final int SALT_BYTES = 16;

    public Create {
      labels = List.copyOf(labels);
    }
  }

  /** A new version of a task's spec. */
  record Edit(Spec spec) implements Body {}

  /** A step of a task: its author has reached this phase in this generation and term. */
  record Life(int gen, int term, Phase phase, String reason) implements Body {
    public static final int GEN_MAX = 255;
    public static final int TERM_MAX = 65_535;

    @Override
    public boolean requiresSignature() {
      return false;
    }
  }

  /** Permanently cancels one generation of a task. */
  record Cancel(int gen, String reason) implements Body {}

  /** Reopens a task, which begins a new generation. */
  record Reopen(int gen) implements Body {}

  /** Approves a generation, where tasks need approval. */
  record Approve(int gen) implements Body {}

  /** A free-text note on a task. */
  record Note(String text) implements Body {
    @Override
    public boolean requiresSignature() {
      return false;
    }
  }

  /** The result of the run in this generation and term. */
  record Result(int gen, int term, String text) implements Body {
    @Override
    public boolean requiresSignature() {
      return false;
    }
  }

  /**
   * The first entry of a new log epoch. Lists where the earlier epochs ended, most recent first.
   */
  record EpochStart(List<EarlierEpoch> earlier, Cause cause) implements Body {
    public static final int EARLIER_MAX = 64;

    public EpochStart {
      earlier = List.copyOf(earlier);
    }

    @Override
    public boolean requiresSignature() {
      return false;
    }

    /** One of the author's earlier log epochs, with its last known sequence number. */
    public record EarlierEpoch(int epoch, long seq) {}

    /** Why the author began a new epoch. */
    public enum Cause {
      UNSPECIFIED,
      /** At startup, the author could not prove that it may continue its log. */
      NONCE,
      /** The author found its own signature over entries that it does not have. */
      SEEN
    }
  }

  /** One item of a roster version; {@code items}: the number of items in this version. */
  record RosterItem(int version, int items, Item item) implements Body {

    /** The content of a roster item. */
    public sealed interface Item {}

    /** A member with its 32-byte Ed25519 public key. */
    public record Member(
        NodeId name,
        Bytes publicKey,
        List<Capability> capabilities,
        List<Integer> rights,
        int rightsEpoch)
        implements Item {
      public Member {
        capabilities = List.copyOf(capabilities);
        rights = List.copyOf(rights);
      }
    }

    /** Revokes a member. Only entries in the listed log prefixes remain accepted. */
    public record Revoke(Author author, List<Head> heads) implements Item {
      public Revoke {
        heads = List.copyOf(heads);
      }
    }

    /** The end of a log prefix that stays accepted after its author is revoked. */
    public record Head(int epoch, long seq, Bytes chain) {}

    /** A new swarm key for one member. */
    public record WrappedKey(int keyVersion, Author member, Bytes wrapped) implements Item {}

    /** Swarm-wide pause of remote remediation. */
    public record Pause(int version, boolean paused) implements Item {}
  }
}
