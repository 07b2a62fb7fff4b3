package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;

/**
 * A message of a transfer, as {@code transfer.proto} defines it.
 *
 * @param hops number of times that the message was forwarded
 */
public record TransferMessage(
    Author from, Author to, int hops, TaskId task, int attempt, Content content) {
  public static final long FILE_BYTES_MAX = 1L << 32;
  public static final int REQUEST_BYTES_MAX = 1 << 20;
  public static final int PART_BYTES_MAX = 32_768;

  /** Length of the file ID prefix that identifies a file in a request. */
  public static final int FILE_PREFIX_BYTES = 8;

  /** Returns a reply to the sender of this message. */
  public TransferMessage reply(Content answer) {
    return new TransferMessage(to, from, 0, task, attempt, answer);
  }

  /** The body of a transfer message. */
  public sealed interface Content {}

  /** A request for a byte range of the transferred stream. */
  public record Request(
      Bytes file, int round, long offset, int length, int partBytes, long missing, boolean paid)
      implements Content {
    /** Returns a copy of this request with the part size capped at {@code bytesMax}. */
    public Request withPartLimit(int bytesMax) {
      return new Request(file, round, offset, length, Math.min(partBytes, bytesMax), missing, paid);
    }
  }

  /** A chunk of the transferred stream. */
  public record Part(int round, long offset, Bytes bytes) implements Content {}

  /** Announces the file that the source node offers for this task. */
  public record Offer(long size, Bytes file, Bytes signature) implements Content {}

  /** Reports that the receiver has the file or, if {@code error} is not empty, why it gave up. */
  public record Receipt(String error) implements Content {}

  /** Why a request is not served. */
  public enum Refusal implements Content {
    UNREACHABLE,
    METERED,
    BUDGET,
    GONE
  }
}
