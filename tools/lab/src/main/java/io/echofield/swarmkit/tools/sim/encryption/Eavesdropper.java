package io.echofield.swarmkit.tools.sim.encryption;

import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.wire.AesSiv;
import io.echofield.swarmkit.wire.FrameCipher;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/** Reads every frame of a swarm as a broker's owner could, and as each removed machine could. */
final class Eavesdropper {
  /** The action of every task that an encrypting node creates. */
  static final String SECRET_ACTION = "secret";

  private static final int NONCE_OFFSET = 10;

  private final VirtualSwarm swarm;
  private final Consumer<String> violation;
  private final Map<Bytes, Bytes> frameByNonce = new HashMap<>();

  /** Each key that a member has used, and its version. */
  private final Map<Bytes, Reader> readers = new HashMap<>();

  private record Reader(int keyVersion, FrameCodec codec) {}

  Eavesdropper(VirtualSwarm swarm, Consumer<String> violation) {
    this.swarm = swarm;
    this.violation = violation;
  }

  /** Gets a copy of the newest key of a node. */
  void learnKey(ClosedSwarm keys) {
    SwarmParts parts = swarm.parts();
    readers.computeIfAbsent(
        keys.credentials().frameKey(),
        key ->
            new Reader(
                keys.keyVersion(),
                new FrameWire(parts.hash(), key, parts.authority().author(), parts.codec())));
  }

  /** Returns the number of distinct encrypted frames seen so far. */
  int encryptedFrames() {
    return frameByNonce.size();
  }

  /**
   * Checks that a frame leaks nothing. {@code senderKeys} holds the sender's keys before the event
   * that produced it.
   */
  void check(VirtualNode sender, ClosedSwarm senderKeys, Bytes frame) {
    if (FrameCipher.isEncrypted(frame)) {
      Bytes known =
          frameByNonce.putIfAbsent(
              frame.slice(NONCE_OFFSET, NONCE_OFFSET + AesSiv.TAG_BYTES), frame);
      if (known != null && !known.equals(frame)) {
        violation.accept(sender + " used one nonce for two messages");
      }
      if (read(frame, version -> version < senderKeys.keyVersion())
          .anyMatch(message -> !isRoster(message))) {
        violation.accept(sender + " used an outdated key for data other than the roster");
      }
    } else if (senderKeys.encrypted()) {
      violation.accept(sender + " sent a plaintext frame although encryption is on");
    } else if (read(frame, version -> true)
        .flatMap(Eavesdropper::entries)
        .anyMatch(Eavesdropper::isSecret)) {
      violation.accept(sender + " forwarded an encrypted task in plaintext");
    }
  }

  private Stream<Message> read(Bytes frame, IntPredicate versions) {
    return readers.values().stream()
        .filter(reader -> versions.test(reader.keyVersion()))
        .flatMap(reader ->
            reader
                .codec()
                .decode(frame)
                .fold(read -> Stream.of(read.message()), reason -> Stream.empty()));
  }

  private static Stream<Entry> entries(Message message) {
    if (message instanceof Message.Delta delta) {
      return delta.entries().stream();
    }
    return message instanceof Message.Entries some ? some.entries().stream() : Stream.empty();
  }

  private static boolean isRoster(Message message) {
    return entries(message).findAny().isPresent()
        && entries(message).allMatch(entry -> entry.body() instanceof Body.RosterItem);
  }

  private static boolean isSecret(Entry entry) {
    return entry.body() instanceof Body.Create create
        && create.action().text().equals(SECRET_ACTION);
  }
}
