package io.echofield.swarmkit.data.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.TransferMessage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestWindowTest {
  private static final StreamId STREAM = new StreamId(Bytes.EMPTY, 1);
  private static final int HASH_BYTES = 32;
  private static final int MEASURED_FROM_MILLIS = 60_000;
  private static final int MEASURED_SECONDS = 60;

  private final RequestWindow.Limit link = new RequestWindow.Limit();
  private final List<Source> sources = new ArrayList<>();

  /** Carries so many bytes and messages a second. */
  private static final class Line {
    private final long bytes;
    private final long messages;
    private double freeMillis;
    private double queueMillis;

    Line(long bytes, long messages) {
      this.bytes = bytes;
      this.messages = messages;
    }

    /** Returns when a part has passed. A rate limit lets the first one through immediately. */
    double carry(int length, double now) {
      double start = Math.max(freeMillis, now);
      double end = start + 1_000.0 * length / bytes;
      freeMillis = Math.max(end, start + 1_000.0 / messages);
      queueMillis = now < MEASURED_FROM_MILLIS ? 0 : Math.max(queueMillis, end - now);
      return end;
    }
  }

  private final class Source {
    private final RequestWindow window = new RequestWindow();
    private final Line line;
    private final long roundTripMillis;
    private final RequestWindow.Limit limit;
    private long requested;
    private double bytesPerSecond;

    Source(Line line, long roundTripMillis) {
      this(line, roundTripMillis, link);
    }

    Source(Line line, long roundTripMillis, RequestWindow.Limit limit) {
      this.line = line;
      this.roundTripMillis = roundTripMillis;
      this.limit = limit;
      sources.add(this);
    }
  }

  private record Part(Source source, long offset, int length, double millis) {}

  private void run() {
    Queue<Part> parts = new PriorityQueue<>(Comparator.comparingDouble(Part::millis));
    for (double now = 0; now < MEASURED_FROM_MILLIS + 1_000 * MEASURED_SECONDS; ) {
      for (Source source : List.copyOf(sources)) {
        while (source.window.nextLength(source.limit) > 0) {
          int length = source.requested == 0 ? HASH_BYTES : source.window.nextLength(source.limit);
          source.window.onRequestSent(
              source.limit, STREAM, 0, source.requested, length, (long) now);
          for (int at = 0; at < length; at += TransferMessage.PART_BYTES_MAX) {
            int bytes = Math.min(TransferMessage.PART_BYTES_MAX, length - at);
            double millis = source.line.carry(bytes, now) + source.roundTripMillis;
            parts.add(new Part(source, source.requested + at, bytes, millis));
          }
          source.requested += length;
          Collections.rotate(sources.subList(sources.indexOf(source), sources.size()), -1);
        }
      }
      Part part = parts.remove();
      now = part.millis();
      part.source()
          .window
          .onPartReceived(STREAM, 0, part.offset(), part.length(), part.length(), (long) now);
      part.source().bytesPerSecond +=
          now < MEASURED_FROM_MILLIS ? 0 : (double) part.length() / MEASURED_SECONDS;
    }
  }

  private double bytesPerSecond() {
    return sources.stream().mapToDouble(source -> source.bytesPerSecond).sum();
  }

  @ParameterizedTest(name = "{0} bytes a second, round trip of {1} ms, {2} sources")
  @CsvSource({
    "5000, 1500, 1",
    "100000, 20, 1",
    "100000, 700, 1",
    "1000000, 100, 1",
    "12500000, 5, 1",
    "2500000, 600, 1",
    "50000, 50, 50"
  })
  void filesFillTheLineButNotItsQueue(long bytesPerSecond, long roundTripMillis, int count) {
    Line line = new Line(bytesPerSecond, Long.MAX_VALUE);
    for (int i = 0; i < count; i++) {
      var _ = new Source(line, roundTripMillis);
    }
    run();
    assertThat(bytesPerSecond()).isGreaterThan(0.8 * bytesPerSecond);
    assertThat(line.queueMillis).isLessThan(1_200);
    assertThat(sources).allMatch(one -> one.bytesPerSecond > 0.4 * bytesPerSecond / count);
  }

  @ParameterizedTest(name = "{0} messages a second, {1} readers")
  @CsvSource({"100, 1, 0.7", "10, 1, 0.9", "5, 1, 0.9", "10, 3, 0.4"})
  void partsStayLargeBehindARateLimit(int messages, int readers, double share) {
    Line broker = new Line(12_500_000, messages);
    for (int i = 0; i < readers; i++) {
      var _ = new Source(broker, 30, new RequestWindow.Limit());
    }
    run();
    assertThat(bytesPerSecond()).isGreaterThan(share * messages * TransferMessage.PART_BYTES_MAX);
    assertThat(broker.queueMillis).isLessThan(1_500);
  }

  @Test
  void overASlowLineARequestIsNotRepeatedBeforeItsAnswerCanArrive() {
    RequestWindow window = new RequestWindow();
    window.setSlow(true);
    window.onRequestSent(link, STREAM, 0, 0, window.nextLength(link), 0);
    assertThat(window.expire(29_000)).isEmpty();
    assertThat(window.expire(30_000)).hasSize(1);
  }

  @Test
  void aSourceOnASlowLineNeitherSlowsAnotherNorIsFlooded() {
    Source ship = new Source(new Line(5_000, Long.MAX_VALUE), 1_500);
    Source depot = new Source(new Line(1_000_000, Long.MAX_VALUE), 20);
    run();
    assertThat(depot.bytesPerSecond).isGreaterThan(800_000);
    assertThat(ship.bytesPerSecond).isGreaterThan(4_000);
    assertThat(ship.line.queueMillis).isLessThan(1_200);
  }
}
