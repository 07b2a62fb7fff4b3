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
public final class ReadableFrom {

  private ReadableFrom() {}

  public static int of(Write write) {
    return switch (write) {
      // A roster without a live list needs a newer format: earlier releases would see no roster.
      case Write.Live(var task, var entries)
          when task.equals(TaskKey.ROSTER) && entries.isEmpty() ->
          FormatFile.LONG_ROSTER_VERSION;
      case Write.PutFloor _, Write.Remove _ -> FormatFile.FLOOR_VERSION;
      case Write.Append _,
          Write.Live _,
          Write.Log _,
          Write.Digest _,
          Write.Due _,
          Write.Cursor _,
          Write.PutPeer _,
          Write.ForgetPeer _,
          Write.Counter _,
          Write.Healing _ ->
          FormatFile.FIRST_VERSION;
    };
  }
}
