package io.echofield.swarmkit.store.mapdb.table;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.Write;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Returns the key of the state table that a write replaces: one letter for the kind, then the
 * subject. Entries and live lists have their own tables, so they have no such key.
 */
final class StateKeys {
  private StateKeys() {}

  static Optional<Bytes> of(Write write) {
    return switch (write) {
      case Write.Append _, Write.Live _, Write.Remove _ -> Optional.empty();
      case Write.Log(var state) -> key('l', state.log().key());
      case Write.Digest _ -> key('v', Bytes.EMPTY);
      case Write.Due(var task, _) -> key('d', task.bytes());
      case Write.Cursor(var link, _) -> key('o', text(link.text()));
      case Write.PutPeer(var peer) -> key('p', peer.author().bytes());
      case Write.ForgetPeer(var author) -> key('p', author.bytes());
      case Write.Counter(var counter, _) -> key('n', text(counter.name()));
      case Write.Healing _ -> key('h', Bytes.EMPTY);
      case Write.PutFloor _ -> key('f', Bytes.EMPTY);
    };
  }

  private static Optional<Bytes> key(char kind, Bytes subject) {
    return Optional.of(Bytes.copyOf(new byte[] {(byte) kind}).concat(subject));
  }

  private static Bytes text(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }
}
