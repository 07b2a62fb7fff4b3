package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Write;

/**
 * Returns the lowest format whose programs can read a write.
 *
 * <p>A released program refuses a journal with a write that it does not know, or with an unknown
 * field in one. So a new kind of write, and a write in which a new field is set, return a new
 * format here. The store writes that format into its mark before the first such write. Older
 * programs then say that the folder needs a newer one, instead of calling it damaged.
 */
public final class ReadableFrom implements Write.Visitor<Integer> {
  private static final ReadableFrom INSTANCE = new ReadableFrom();

  private ReadableFrom() {}

  public static int of(Write write) {
    return write.accept(INSTANCE);
  }

  @Override
  public Integer append(Write.Append append) {
    return FormatFile.FIRST;
  }

  /** Programs of the first format would take a roster without a list for none. */
  @Override
  public Integer live(Write.Live live) {
    boolean unlisted = live.task().equals(TaskKey.ROSTER) && live.entries().isEmpty();
    return unlisted ? FormatFile.LONG_ROSTER : FormatFile.FIRST;
  }

  @Override
  public Integer log(Write.Log log) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer digest(Write.Digest digest) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer due(Write.Due due) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer cursor(Write.Cursor cursor) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer putPeer(Write.PutPeer putPeer) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer forgetPeer(Write.ForgetPeer forgetPeer) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer counter(Write.Counter counter) {
    return FormatFile.FIRST;
  }

  /** Release 4e193fa cannot read it, but release dfc1163a wrote it in the first format. */
  @Override
  public Integer healing(Write.Healing healing) {
    return FormatFile.FIRST;
  }

  @Override
  public Integer putFloor(Write.PutFloor putFloor) {
    return FormatFile.FLOOR;
  }

  @Override
  public Integer remove(Write.Remove remove) {
    return FormatFile.FLOOR;
  }
}
