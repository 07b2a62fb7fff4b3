package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Write;

/**
 * Determines the lowest store format version that supports a write.
 *
 * <p>Earlier releases reject a journal with an unknown kind of write or an unknown field, so such
 * writes must return a new format here. The store records that format in its format file before the
 * first such write. Earlier releases then report that the folder needs a newer release, instead of
 * reporting damage.
 */
public final class ReadableFrom implements Write.Visitor<Integer> {
  private static final ReadableFrom INSTANCE = new ReadableFrom();

  private ReadableFrom() {}

  public static int of(Write write) {
    return write.accept(INSTANCE);
  }

  @Override
  public Integer append(Write.Append append) {
    return FormatFile.FIRST_VERSION;
  }

  /**
   * A roster without a live list needs a newer format: earlier releases would see no roster at all.
   */
  @Override
  public Integer live(Write.Live live) {
    boolean unlisted = live.task().equals(TaskKey.ROSTER) && live.entries().isEmpty();
    return unlisted ? FormatFile.LONG_ROSTER_VERSION : FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer log(Write.Log log) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer digest(Write.Digest digest) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer due(Write.Due due) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer cursor(Write.Cursor cursor) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer putPeer(Write.PutPeer putPeer) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer forgetPeer(Write.ForgetPeer forgetPeer) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer counter(Write.Counter counter) {
    return FormatFile.FIRST_VERSION;
  }

  /**
   * Returns the first format, in which release dfc1163a already wrote this state, although 4e193fa
   * cannot read it.
   */
  @Override
  public Integer healing(Write.Healing healing) {
    return FormatFile.FIRST_VERSION;
  }

  @Override
  public Integer putFloor(Write.PutFloor putFloor) {
    return FormatFile.FLOOR_VERSION;
  }

  @Override
  public Integer remove(Write.Remove remove) {
    return FormatFile.FLOOR_VERSION;
  }
}
