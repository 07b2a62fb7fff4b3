package io.echofield.swarmkit.machine.process;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.machine.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjIntConsumer;

/** Reads the whole output of a program and keeps its beginning and its end. */
final class OutputReader implements Runnable {
  private static final int HEAD_BYTES = Program.OUTPUT_BYTES_MAX / 2;

  private static final int BUFFER_BYTES = HEAD_BYTES / 2 - 1;

  private static final long STEP_MILLIS = 10;

  private final InputStream input;
  private final Thread thread;
  private final ObjIntConsumer<byte[]> listener;

  /** The marker that replaces the omitted middle of the output. */
  private final byte[] truncationMarker;

  // Guarded by this.
  @GuardedBy("this")
  private final ByteArrayOutputStream head = new ByteArrayOutputStream();

  private final byte[] tail;

  @GuardedBy("this")
  private int tailBytes;

  @GuardedBy("this")
  private boolean truncated;

  private volatile boolean stopped;

  private OutputReader(
      InputStream input, int bytesMax, String truncationMarker, ObjIntConsumer<byte[]> listener) {
    this.listener = listener;
    this.input = input;
    this.truncationMarker = truncationMarker.getBytes(StandardCharsets.UTF_8);
    this.tail = new byte[bytesMax - HEAD_BYTES];
    this.thread = Daemons.thread("program-output", this);
  }

  static OutputReader of(InputStream input) {
    return start(new OutputReader(input, Program.OUTPUT_BYTES_MAX, "\n", (bytes, length) -> {}));
  }

  /**
   * Starts a reader with the larger limit for user-visible output. {@code listener} receives each
   * buffer and its length.
   */
  static OutputReader ofLong(InputStream input, ObjIntConsumer<byte[]> listener) {
    return start(
        new OutputReader(
            input, Program.LONG_OUTPUT_BYTES_MAX, CommandOutput.TRUNCATION_MARKER, listener));
  }

  private static OutputReader start(OutputReader reader) {
    reader.thread.start();
    return reader;
  }

  @Override
  public void run() {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (input) {
      for (int read = input.read(buffer); read >= 0 && !stopped; read = input.read(buffer)) {
        append(buffer, read);
      }
    } catch (IOException e) {
      // The stream was closed when the process ended; keep the output read so far.
      return;
    }
  }

  private synchronized void append(byte[] buffer, int read) {
    listener.accept(buffer, read);
    int first = Math.min(read, HEAD_BYTES - head.size());
    head.write(buffer, 0, first);
    int more = read - first;
    int dropped = Math.max(0, tailBytes + more - tail.length);
    tailBytes -= dropped;
    System.arraycopy(tail, dropped, tail, 0, tailBytes);
    System.arraycopy(buffer, first, tail, tailBytes, more);
    tailBytes += more;
    truncated |= dropped > 0;
  }

  synchronized boolean isTruncated() {
    return truncated;
  }

  String text(long waitMillis) {
    return new String(bytes(waitMillis), StandardCharsets.UTF_8);
  }

  /**
   * Returns the captured output, after waiting briefly for any remaining output of an exited
   * program.
   */
  byte[] bytes(long waitMillis) {
    boolean interrupted = false;
    // Wait in short steps, so that a pause of the whole JVM does not use up the timeout.
    for (long left = waitMillis; left > 0 && thread.isAlive(); left -= STEP_MILLIS) {
      try {
        thread.join(STEP_MILLIS);
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    stopped = true;
    synchronized (this) {
      ByteArrayOutputStream all = new ByteArrayOutputStream();
      all.writeBytes(head.toByteArray());
      int replaced = truncated ? truncationMarker.length : 0;
      all.write(truncationMarker, 0, replaced);
      all.write(tail, replaced, tailBytes - replaced);
      return all.toByteArray();
    }
  }
}
