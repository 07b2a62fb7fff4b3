package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.wire.TransferMessage;

/**
 * Names the stream that a message belongs to. The client chooses both parts, and the transport
 * reads only the {@link Kind}.
 *
 * @param id the 16 bytes of the wire's field {@code task}
 * @param number the wire's field {@code attempt}
 */
public record StreamId(Bytes id, int number) {
  /** The lowest number of pieces and notes, which no file reaches (Y-10). */
  private static final int PIECE_NUMBER_MIN = 0x7fff_0000;

  /** The clients of the transport. Each has its own range of numbers. */
  public enum Kind {
    FILE,
    LIVE,
    PIECE
  }

  public static StreamId of(TransferMessage message) {
    return new StreamId(message.task().bytes(), message.attempt());
  }

  static StreamId ofPiece(Bytes hash) {
    return ofNote(hash, 0);
  }

  /** {@code fragment} becomes the lower 16 bits of the number. */
  static StreamId ofNote(Bytes hash, int fragment) {
    return new StreamId(hash.slice(0, TaskId.BYTES), PIECE_NUMBER_MIN | fragment);
  }

  Kind kind() {
    if (number < 0) {
      return Kind.LIVE;
    }
    return number < PIECE_NUMBER_MIN ? Kind.FILE : Kind.PIECE;
  }

  public TransferMessage message(
      Author from, Author to, int hops, TransferMessage.Content content) {
    return new TransferMessage(from, to, hops, new TaskId(id), number, content);
  }
}
