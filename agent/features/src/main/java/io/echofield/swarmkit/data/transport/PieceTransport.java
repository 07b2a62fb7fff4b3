package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import java.nio.file.Path;
import java.util.function.Consumer;

/**
 * Moves data that belongs to no task, with the packets, windows and limits of transfers.
 * Thread-safe, but must not be called on the driver thread.
 */
public interface PieceTransport {
  /** Maximum size of a note, a short message between two members. */
  int NOTE_BYTES_MAX = 3_000;

  /** The name under which a fetched piece is stored. */
  String PIECE_FILE = "piece";

  /** The name of a piece until all of it has arrived. */
  String PART_FILE = PIECE_FILE + ".part";

  /** The feature that a note is for. Its code is the note's first byte. */
  enum Subject {
    COLLECT(1),
    CARRY(2);

    private final byte code;

    Subject(int code) {
      this.code = (byte) code;
    }

    public Bytes prefix() {
      return Bytes.copyOf(new byte[] {code});
    }
  }

  /** Sends a short message, which may be lost, repeated or reordered. */
  void send(Subject subject, Author to, Bytes note);

  /**
   * Answers the requests of one member for a piece.
   *
   * @param content the piece's data, which is read on another thread
   * @return an action that stops serving the piece
   */
  Runnable serve(Author reader, Manifest manifest, Manifest.Content content);

  /**
   * Downloads a piece, resuming from any partial data in the folder. Stops any other download into
   * that folder.
   *
   * @param onEnd is called at most once, on another thread, and must not block
   */
  Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd);

  /**
   * A piece to download.
   *
   * @param metered whether the download may use metered links
   * @param folder the folder in which the piece is stored as {@link #PIECE_FILE}
   */
  record Wanted(Author source, Bytes id, long size, boolean metered, Path folder) {}

  /** A download. It must be closed even after it has ended. */
  interface Fetching {
    /** Ends the backoff, because the source is known to be reachable. */
    void retry();

    /** Stops the download and keeps the data received so far. */
    void close();
  }

  /**
   * How a download ended.
   *
   * @param detail the error message of {@link Kind#FAILED}
   * @param hashes the list of hashes of a complete piece
   */
  record FetchResult(Kind kind, String detail, Bytes hashes) {
    /** The ways in which a download ends. */
    public enum Kind {
      COMPLETE,
      /** The source no longer has these bytes. */
      CHANGED,
      METERED,
      BUDGET,
      /** The piece could not be written. */
      FAILED
    }
  }
}
