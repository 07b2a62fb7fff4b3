package io.echofield.swarmkit.feature.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayDeque;
import java.util.Deque;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestWindowTest {
  /** A part that arrives at a time. */
  private record Part(long offset, int length, double millis) {}

  @ParameterizedTest(name = "{0} bytes a second, round trip of {1} ms")
  @CsvSource({"5000, 1500", "100000, 20", "100000, 700", "1000000, 100", "12500000, 5"})
  void aFileFillsTheLineButNotItsQueue(long bytesPerSecond, long roundTripMillis) {
    RequestWindow window = new RequestWindow();
    Deque<Part> line = new ArrayDeque<>();
    long requested = 0;
    long arrived = 0;
    long arrivedLate = 0;
    double freeMillis = 0;
    double queueMillis = 0;
    for (double now = 0; now < 120_000; ) {
      for (int length = window.next(requested - arrived);
          length > 0;
          length = window.next(requested - arrived)) {
        window.requested(requested, length, (long) now);
        for (int at = 0; at < length; at += TransferMessage.PART_BYTES_MAX) {
          int bytes = Math.min(TransferMessage.PART_BYTES_MAX, length - at);
          freeMillis = Math.max(freeMillis, now) + 1_000.0 * bytes / bytesPerSecond;
          line.add(new Part(requested + at, bytes, freeMillis + roundTripMillis));
        }
        requested += length;
      }
      queueMillis = now < 60_000 ? 0 : Math.max(queueMillis, freeMillis - now);
      Part part = line.removeFirst();
      now = part.millis();
      window.arrived(part.offset(), part.length(), (long) now);
      arrived += part.length();
      arrivedLate += now < 60_000 ? 0 : part.length();
    }
    assertThat(arrivedLate / 60.0).isGreaterThan(0.8 * bytesPerSecond);
    assertThat(queueMillis).isLessThan(1_200);
  }
}
