package io.echofield.swarmkit.store.mapdb.table;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.Write;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Returns the key of the state table that a write replaces: one letter for the kind, then the
 * subject. Entries and live lists have their own tables, so they have no such key.
 */
final class StateKeys implements Write.Visitor<Optional<Bytes>> {
  static final StateKeys INSTANCE = new StateKeys();

  private StateKeys() {}

  @Override
  public Optional<Bytes> append(Write.Append append) {
    return Optional.empty();
  }

  @Override
  public Optional<Bytes> live(Write.Live live) {
    return Optional.empty();
  }

  @Override
  public Optional<Bytes> log(Write.Log log) {
    return key('l', log.state().log().key());
  }

  @Override
  public Optional<Bytes> digest(Write.Digest digest) {
    return key('v', Bytes.EMPTY);
  }

  @Override
  public Optional<Bytes> due(Write.Due due) {
    return key('d', due.task().bytes());
  }

  @Override
  public Optional<Bytes> cursor(Write.Cursor cursor) {
    return key('o', text(cursor.link().text()));
  }

  @Override
  public Optional<Bytes> putPeer(Write.PutPeer putPeer) {
    return key('p', putPeer.peer().author().bytes());
  }

  @Override
  public Optional<Bytes> forgetPeer(Write.ForgetPeer forgetPeer) {
    return key('p', forgetPeer.author().bytes());
  }

  @Override
  public Optional<Bytes> counter(Write.Counter counter) {
    return key('n', text(counter.name().name()));
  }

  @Override
  public Optional<Bytes> healing(Write.Healing healing) {
    return key('h', Bytes.EMPTY);
  }

  @Override
  public Optional<Bytes> putFloor(Write.PutFloor putFloor) {
    return key('f', Bytes.EMPTY);
  }

  @Override
  public Optional<Bytes> remove(Write.Remove remove) {
    return Optional.empty();
  }

  private static Optional<Bytes> key(char kind, Bytes subject) {
    return Optional.of(Bytes.copyOf(new byte[] {(byte) kind}).concat(subject));
  }

  private static Bytes text(String text) {
    return Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8));
  }
}
