package io.echofield.swarmkit.wire;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import java.util.Optional;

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
      Bytes file,
      int round,
      long offset,
      int length,
      int partBytes,
      long missing,
      boolean paid,
      Compression compression)
      implements Content {
    /** Creates a request for parts that every release reads. */
    public Request(
        Bytes file, int round, long offset, int length, int partBytes, long missing, boolean paid) {
      this(file, round, offset, length, partBytes, missing, paid, Compression.UNSUPPORTED);
    }

    /** Returns this request for a way that includes a link with these properties. */
    public Request over(int partBytesMax, boolean isCostly) {
      return new Request(
          file,
          round,
          offset,
          length,
          Math.min(partBytes, partBytesMax),
          missing,
          paid,
          isCostly && compression == Compression.IF_CHEAP ? Compression.ALWAYS : compression);
    }
  }

  /**
   * When the source compresses parts. Only {@link #UNSUPPORTED} restricts them to {@link
   * Form#RELEASED}.
   */
  public enum Compression {
    UNSUPPORTED,
    IF_CHEAP,
    ALWAYS
  }

  /** A chunk of the transferred stream. */
  public record Part(int round, long offset, Bytes bytes, Form form) implements Content {
    public Part(int round, long offset, Bytes bytes) {
      this(round, offset, bytes, Form.RELEASED);
    }

    /** Returns this part compressed, if that makes it smaller. */
    public Part deflated() {
      byte[] small = RawDeflate.deflate(bytes.lend(), RawDeflate.COMPACT_LEVEL);
      return small.length < bytes.size()
          ? new Part(round, offset, Bytes.adopt(small), Form.DEFLATED)
          : this;
    }

    /**
     * Returns the bytes of the stream; empty if they are malformed or more than a part may have.
     */
    public Optional<Bytes> content() {
      try {
        return Optional.of(
                form == Form.DEFLATED
                    ? Bytes.adopt(RawDeflate.inflate(bytes.lend(), "part"))
                    : bytes)
            .filter(plain -> !plain.isEmpty() && plain.size() <= PART_BYTES_MAX);
      } catch (InvalidBytes e) {
        return Optional.empty();
      }
    }
  }

  /** How a part travels. */
  public enum Form {
    /** For a request without {@code compression}, such as that of 0.3.0 for its upgrade. */
    RELEASED,
    /** With the faster cipher, if it is large. */
    PLAIN,
    /** Compressed, and otherwise like {@link #PLAIN}. */
    DEFLATED
  }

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
