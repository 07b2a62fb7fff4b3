package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.machine.Daemons;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.ObjIntConsumer;

/** Reads the whole output of a program and keeps its beginning and its end. */
final class OutputReader implements Runnable {
  private static final int BEGINNING_BYTES = Program.OUTPUT_BYTES_MAX / 2;

  private static final int BUFFER_BYTES = BEGINNING_BYTES / 2 - 1;

  private static final long STEP_MILLIS = 10;

  private final InputStream from;
  private final Thread thread;
  private final ObjIntConsumer<byte[]> copy;

  /** The marker that replaces the omitted middle of the output. */
  private final byte[] gap;

  // Guarded by this.
  private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();
  private final byte[] end;
  private int endBytes;
  private boolean cut;

  private volatile boolean stopped;

  private OutputReader(InputStream from, int bytesMax, String gap, ObjIntConsumer<byte[]> copy) {
    this.copy = copy;
    this.from = from;
    this.gap = gap.getBytes(StandardCharsets.UTF_8);
    this.end = new byte[bytesMax - BEGINNING_BYTES];
    this.thread = Daemons.thread("program-output", this);
  }

  static OutputReader of(InputStream from) {
    return started(new OutputReader(from, Program.OUTPUT_BYTES_MAX, "\n", (bytes, length) -> {}));
  }

  /**
   * Starts a reader with the larger limit for user-visible output. {@code copy} receives each
   * buffer and its length.
   */
  static OutputReader ofLong(InputStream from, ObjIntConsumer<byte[]> copy) {
    return started(new OutputReader(from, Program.LONG_OUTPUT_BYTES_MAX, CommandOutput.GAP, copy));
  }

  private static OutputReader started(OutputReader reader) {
    reader.thread.start();
    return reader;
  }

  @Override
  public void run() {
    byte[] buffer = new byte[BUFFER_BYTES];
    try (from) {
      for (int read = from.read(buffer); read >= 0 && !stopped; read = from.read(buffer)) {
        keep(buffer, read);
      }
    } catch (IOException e) {
      // The stream was closed when the process ended; keep the output read so far.
      return;
    }
  }

  private synchronized void keep(byte[] buffer, int read) {
    copy.accept(buffer, read);
    int first = Math.min(read, BEGINNING_BYTES - beginning.size());
    beginning.write(buffer, 0, first);
    int more = read - first;
    int dropped = Math.max(0, endBytes + more - end.length);
    endBytes -= dropped;
    System.arraycopy(end, dropped, end, 0, endBytes);
    System.arraycopy(buffer, first, end, endBytes, more);
    endBytes += more;
    cut |= dropped > 0;
  }

  synchronized boolean isCut() {
    return cut;
  }

  String text(long waitMillis) {
    return new String(bytes(waitMillis), StandardCharsets.UTF_8);
  }

  /** Returns the output so far, after a short wait for the rest of a program that has ended. */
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
      all.writeBytes(beginning.toByteArray());
      int replaced = cut ? gap.length : 0;
      all.write(gap, 0, replaced);
      all.write(end, replaced, endBytes - replaced);
      return all.toByteArray();
    }
  }
}
