package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts one connection's traffic, above TLS and below WebSocket, and measures for how long it was
 * idle: nothing was sent or received. Thread-safe; times are monotonic milliseconds.
 */
final class ConnectionActivity {
  private final Traffic traffic;
  private final AtomicLong bytes = new AtomicLong();

  // Guarded by this.
  private long movedMillis;
  private long sentMillis;
  private boolean asked;
  private long unprovenMillis;
  private long survivedMillis;

  ConnectionActivity(Traffic traffic, long monoMillis) {
    this.traffic = traffic;
    this.movedMillis = monoMillis;
    this.sentMillis = monoMillis;
  }

  /** Reports that something was sent. */
  synchronized void sent(long monoMillis) {
    unprovenMillis = Math.max(unprovenMillis, monoMillis - movedMillis);
    movedMillis = monoMillis;
    sentMillis = monoMillis;
    asked = true;
  }

  /** Reports that something arrived, so the connection survived its idle times until now. */
  synchronized void heard(long monoMillis) {
    survivedMillis = Math.max(survivedMillis, Math.max(unprovenMillis, monoMillis - movedMillis));
    movedMillis = monoMillis;
    unprovenMillis = 0;
    asked = false;
  }

  /** Returns for how long nothing was sent or received. */
  synchronized long idleMillis(long monoMillis) {
    return monoMillis - movedMillis;
  }

  /** Returns for how long nothing was sent. */
  synchronized long unsentMillis(long monoMillis) {
    return monoMillis - sentMillis;
  }

  /** Returns the longest idle time that the connection survived since the last call; 0: none. */
  synchronized long takeSurvivedMillis() {
    long survived = survivedMillis;
    survivedMillis = 0;
    return survived;
  }

  /**
   * Returns the longest idle period since data was last received, which the connection is not yet
   * known to have survived. Time spent waiting for a response is excluded.
   */
  synchronized long unprovenMillis(long monoMillis) {
    return asked ? unprovenMillis : monoMillis - movedMillis;
  }

  /** Returns the bytes sent and received so far. */
  long bytes() {
    return bytes.get();
  }

  InputStream counting(InputStream input) {
    return new FilterInputStream(input) {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
      }

      @Override
      public int read(byte[] target, int offset, int length) throws IOException {
        int read = in.read(target, offset, length);
        if (read > 0) {
          traffic.read(read);
          bytes.addAndGet(read);
          heard(LinkThread.monoMillis());
        }
        return read;
      }
    };
  }

  OutputStream counting(OutputStream output) {
    return new FilterOutputStream(output) {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] source, int offset, int length) throws IOException {
        // Record the write before making it, so that a response is never timed before its request.
        sent(LinkThread.monoMillis());
        traffic.written(length);
        bytes.addAndGet(length);
        out.write(source, offset, length);
      }
    };
  }
}
