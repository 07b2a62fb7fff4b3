package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.SwarmId;
import java.util.List;
import java.util.Optional;

/**
 * A message from or for a node that does not know the swarm's current key. Fields as in {@code
 * enrol.proto}; only the lengths of keys are checked.
 */
public sealed interface EnrolMessage {
  /**
   * A machine with an invitation asks to become a member; {@code sealed} holds a {@link
   * JoinDetails}.
   */
  record JoinRequest(Bytes invitation, Bytes nonce, Bytes sealed) implements EnrolMessage {}

  /** Answers a join request; {@code sealed} holds a {@link Grant}. */
  record JoinAnswer(Bytes invitation, Author joiner, Bytes nonce, Bytes sealed)
      implements EnrolMessage {}

  /**
   * A member's request for missing roster entries. {@code rosterItems} is the number that it
   * already has.
   */
  record KeyRequest(Author author, int rosterVersion, int rosterItems, Bytes nonce, Bytes signature)
      implements EnrolMessage {
    public static final int NONCE_BYTES = 8;
  }

  /** The response to a key request: the canonical bytes of roster entries, ordered by version. */
  record KeyAnswer(int rosterVersion, List<Bytes> entries) implements EnrolMessage {
    public KeyAnswer {
      entries = List.copyOf(entries);
    }
  }

  /**
   * The decrypted content of a join request, which describes the joining machine.
   *
   * @param swarm the machine's current closed swarm, if any
   * @param session the session of the machine's agent, or 0 if none is running; earlier releases
   *     send none
   * @param usedKey whether the key has been in a closed swarm before
   */
  record JoinDetails(
      String name,
      Bytes publicKey,
      Optional<SwarmId> swarm,
      Bytes signature,
      boolean readsEncrypted,
      boolean knowsFloors,
      Optional<Long> session,
      boolean usedKey) {}

  /** The answer to a machine that joins; {@code error} and {@code next} explain a refusal. */
  record Grant(
      String error,
      String next,
      String node,
      String title,
      String topicRoot,
      Bytes swarmId,
      Bytes swarmKey,
      int keyVersion,
      Bytes authority,
      String invitedBy,
      List<String> links,
      List<Bytes> roster,
      boolean encrypted) {
    /** The error of {@link #refusedKey}, whatever its cause. Released nodes compare this text. */
    private static final String NEEDS_NEW_KEY =
        "this machine was an operator and was removed, so it needs a new key";

    public Grant {
      links = List.copyOf(links);
      roster = List.copyOf(roster);
    }

    /** Creates a refusal that makes the joining machine retry with a new key. */
    public static Grant refusedKey(String next) {
      return refused(NEEDS_NEW_KEY, next);
    }

    public boolean needsNewKey() {
      return error.equals(NEEDS_NEW_KEY);
    }

    /** Creates a refusal. */
    public static Grant refused(String error, String next) {
      return new Grant(
          error,
          next,
          "",
          "",
          "",
          Bytes.EMPTY,
          Bytes.EMPTY,
          0,
          Bytes.EMPTY,
          "",
          List.of(),
          List.of(),
          false);
    }

    /** Omits the key, because the result may be logged. */
    @Override
    public String toString() {
      return error.isEmpty() ? "grant for " + title : "refusal: " + error;
    }
  }
}
