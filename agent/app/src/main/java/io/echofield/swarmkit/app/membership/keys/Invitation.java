package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Hashes;
import io.echofield.swarmkit.core.id.NodeId;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import javax.crypto.Cipher;

/**
 * A secret with which machines can become members, until it is used up or expires.
 *
 * <p>Both sides derive the following from the secret, by HMAC-SHA256 with a purpose: the ID that
 * names it in messages, the keys of request and answer (AES-256-GCM), and the password for the
 * inviting node's broker. Without the secret nobody can read or forge an answer, or join.
 *
 * @param secret {@value #SECRET_BYTES} random bytes
 * @param node the name that the new member must have; empty: any free name
 * @param uses how many machines may join
 * @param expiresWallMillis the expiry time in epoch milliseconds
 * @param joinedNodes the machines that have joined with this invitation; a repeated request gets
 *     the same answer
 */
public record Invitation(
    Bytes secret,
    Optional<NodeId> node,
    int uses,
    long expiresWallMillis,
    List<Author> joinedNodes) {
  public static final int SECRET_BYTES = 12;
  public static final int USES_MAX = 100;
  static final int ID_BYTES = 8;
  static final int NONCE_BYTES = 12;

  /** The expiry that marks a withdrawn invitation. */
  private static final long WITHDRAWN_EXPIRY_MILLIS = 0;

  /** The purpose of a derived key. */
  public enum Purpose {
    REQUEST,
    ANSWER
  }

  /** The reason why an invitation is no longer valid. */
  public enum EndReason {
    WITHDRAWN("this code was withdrawn"),
    USED("this code has been used"),
    EXPIRED("this code has expired");

    private final String text;

    EndReason(String text) {
      this.text = text;
    }

    /** Returns the message for the joining user, without a full stop. */
    public String text() {
      return text;
    }

    /**
     * Parses the reason that a broker gave for refusing a machine. These texts are part of the wire
     * format.
     */
    public static Optional<EndReason> parse(String refusalText) {
      return Stream.of(values()).filter(end -> refusalText.equals(end.text)).findFirst();
    }
  }

  public Invitation {
    joinedNodes = List.copyOf(joinedNodes);
    if (secret.size() != SECRET_BYTES || uses < 1 || uses > USES_MAX) {
      throw new IllegalArgumentException(
          "an invitation must be for 1 to " + USES_MAX + " machines");
    }
  }

  /** Creates an invitation. */
  public static Invitation create(
      SecureRandom random, Optional<NodeId> node, int uses, long expiresWallMillis) {
    return new Invitation(
        Secrets.random(random, SECRET_BYTES), node, uses, expiresWallMillis, List.of());
  }

  /**
   * Returns the ID that identifies the invitation in messages. It reveals nothing about the secret.
   */
  public Bytes id() {
    return derive("id").slice(0, ID_BYTES);
  }

  /** The key from which the password for the inviting node's broker is derived. */
  public Bytes accountKey() {
    return derive("account");
  }

  /** Returns why the invitation is no longer valid; empty if it is valid. */
  public Optional<EndReason> endReason(long nowWallMillis) {
    if (expiresWallMillis == WITHDRAWN_EXPIRY_MILLIS) {
      return Optional.of(EndReason.WITHDRAWN);
    } else if (joinedNodes.size() >= uses) {
      return Optional.of(EndReason.USED);
    }
    return nowWallMillis >= expiresWallMillis ? Optional.of(EndReason.EXPIRED) : Optional.empty();
  }

  public Invitation asWithdrawn() {
    return new Invitation(secret, node, uses, WITHDRAWN_EXPIRY_MILLIS, joinedNodes);
  }

  /** Returns a copy that records that the given node has joined. */
  public Invitation withJoinedNode(Author author) {
    if (joinedNodes.contains(author)) {
      return this;
    }
    List<Author> more = new ArrayList<>(joinedNodes);
    more.add(author);
    return new Invitation(secret, node, uses, expiresWallMillis, more);
  }

  /** Returns a random nonce for one message. */
  public static Bytes nonce(SecureRandom random) {
    return Secrets.random(random, NONCE_BYTES);
  }

  /** Encrypts a message; decryption needs the same nonce and the same associated data. */
  public Bytes seal(Purpose purpose, Bytes nonce, Bytes associatedData, Bytes message) {
    return Secrets.aesGcm(
            Cipher.ENCRYPT_MODE, derive(purpose.name()), nonce, associatedData, message)
        .orElseThrow();
  }

  /** Decrypts the result of {@link #seal}; empty for anything else. */
  public Optional<Bytes> open(Purpose purpose, Bytes nonce, Bytes associatedData, Bytes sealed) {
    if (nonce.size() != NONCE_BYTES) {
      return Optional.empty();
    }
    return Secrets.aesGcm(
        Cipher.DECRYPT_MODE, derive(purpose.name()), nonce, associatedData, sealed);
  }

  private Bytes derive(String purpose) {
    String text = "echofield invitation v1 " + purpose;
    return Hashes.hmac(secret, text.getBytes(StandardCharsets.US_ASCII));
  }

  /** Omits the secret, because the result may be logged. */
  @Override
  public String toString() {
    return "invitation " + id().hex();
  }
}
