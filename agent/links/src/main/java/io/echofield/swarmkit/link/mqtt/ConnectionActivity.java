package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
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

  @GuardedBy("this")
  private long lastActivityMillis;

  @GuardedBy("this")
  private long lastSentMillis;

  @GuardedBy("this")
  private boolean awaitingResponse;

  @GuardedBy("this")
  private long unconfirmedIdleMillis;

  @GuardedBy("this")
  private long survivedIdleMillis;

  ConnectionActivity(Traffic traffic, long monoMillis) {
    this.traffic = traffic;
    this.lastActivityMillis = monoMillis;
    this.lastSentMillis = monoMillis;
  }

  /** Records that data was sent. */
  synchronized void onSend(long monoMillis) {
    unconfirmedIdleMillis = Math.max(unconfirmedIdleMillis, monoMillis - lastActivityMillis);
    lastActivityMillis = monoMillis;
    lastSentMillis = monoMillis;
    awaitingResponse = true;
  }

  /**
   * Records that data arrived, which proves that the connection survived the preceding idle period.
   */
  synchronized void onReceive(long monoMillis) {
    survivedIdleMillis =
        Math.max(
            survivedIdleMillis, Math.max(unconfirmedIdleMillis, monoMillis - lastActivityMillis));
    lastActivityMillis = monoMillis;
    unconfirmedIdleMillis = 0;
    awaitingResponse = false;
  }

  /** Returns the time since data was last sent or received. */
  synchronized long idleMillis(long monoMillis) {
    return monoMillis - lastActivityMillis;
  }

  /** Returns the time since data was last sent. */
  synchronized long millisSinceLastSend(long monoMillis) {
    return monoMillis - lastSentMillis;
  }

  /** Returns the longest idle time that the connection survived since the last call; 0: none. */
  synchronized long takeSurvivedMillis() {
    long survived = survivedIdleMillis;
    survivedIdleMillis = 0;
    return survived;
  }

  /**
   * Returns the longest idle period since data was last received, which the connection is not yet
   * known to have survived. Time spent waiting for a response is excluded.
   */
  synchronized long unconfirmedIdleMillis(long monoMillis) {
    return awaitingResponse ? unconfirmedIdleMillis : monoMillis - lastActivityMillis;
  }

  /** Returns the bytes sent and received so far. */
  long bytes() {
    return bytes.get();
  }

  InputStream countingStream(InputStream input) {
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
          traffic.recordRead(read);
          bytes.addAndGet(read);
          onReceive(LinkThread.monoMillis());
        }
        return read;
      }
    };
  }

  OutputStream countingStream(OutputStream output) {
    return new FilterOutputStream(output) {
      @Override
      public void write(int one) throws IOException {
        write(new byte[] {(byte) one}, 0, 1);
      }

      @Override
      public void write(byte[] source, int offset, int length) throws IOException {
        // Record the write before making it, so that a response is never timed before its request.
        onSend(LinkThread.monoMillis());
        traffic.recordWrite(length);
        bytes.addAndGet(length);
        out.write(source, offset, length);
      }
    };
  }
}
