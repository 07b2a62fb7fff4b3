package io.echofield.swarmkit.tools.bench;

import static io.echofield.swarmkit.tools.measure.Metric.Better.LOWER;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.echofield.swarmkit.tools.field.PlainMqtt;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.measure.Measurement;
import io.echofield.swarmkit.tools.measure.Metric;
import java.io.IOException;
import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Publishes sensor messages during an outage, and counts what the base has afterwards. */
final class SensorRun {
  static final Metric LOST = new Metric("lost", "messages", LOWER);
  static final Metric BYTES = new Metric("bytes on the line", "MB", LOWER);

  private static final Metric REPEATED = new Metric("repeated", "messages", LOWER);
  private static final Metric REORDERED = new Metric("out of order", "messages", LOWER);
  private static final Metric CATCH_UP = new Metric("time to catch up", "s", LOWER);
  private static final Metric WRITTEN = new Metric("disk writes of the station", "MB", LOWER);
  private static final Pattern NUMBER = Pattern.compile("\"seq\":([0-9]+)");
  private static final String PROBE_TOPIC = "sensors/probe";
  private static final int SENSORS = 10;
  private static final int GROUP_MESSAGES = 250;

  /** Keeps within the 1,000 messages a second that a source may have. */
  private static final long GROUP_PAUSE_MILLIS = 250;

  /** The time between the last message and the kill. */
  private static final long KILL_DELAY_MILLIS = 2_000;

  private final MessageRelay relay;
  private final int count;

  private final BitSet arrived = new BitSet();

  private int repeated;
  private int reordered;

  private SensorRun(MessageRelay relay, int count) {
    this.relay = relay;
    this.count = count;
  }

  /**
   * {@code killsLate} moves the kill from the middle of the outage to the middle of catching up.
   */
  static List<Measurement> measure(MessageRelay relay, int count, boolean killsLate)
      throws IOException, InterruptedException {
    try (relay) {
      return new SensorRun(relay, count).run(killsLate);
    }
  }

  static void probeUntil(MessageRelay relay, Wait.Condition condition)
      throws IOException, InterruptedException {
    Wait.until(
        "the station takes messages",
        AgentPair.WAIT_MILLIS_MAX,
        () -> {
          try (PlainMqtt sensor = relay.connectSensor()) {
            sensor.publishAcknowledged(PROBE_TOPIC, 1, 1);
          } catch (IOException e) {
            return false; // The broker is starting.
          }
          return condition.isMet();
        });
  }

  private List<Measurement> run(boolean killsLate) throws IOException, InterruptedException {
    relay.start();
    relay.proxy().cut();
    long writtenBefore = relay.writtenBytes();
    publish(0, count / 2);
    if (!killsLate) {
      relay.killAndRestart();
    }
    publish(count / 2, count);
    long bytesBefore = lineBytes();
    double seconds = catchUp(killsLate);
    for (PlainMqtt.Message message : relay.arrivals()) {
      record(message);
    }
    return List.of(
        new Measurement(LOST, count - arrived.cardinality()),
        new Measurement(REPEATED, repeated),
        new Measurement(REORDERED, reordered),
        new Measurement(BYTES, (lineBytes() - bytesBefore) / 1e6),
        new Measurement(CATCH_UP, seconds),
        new Measurement(WRITTEN, (relay.writtenBytes() - writtenBefore) / 1e6));
  }

  private double catchUp(boolean kills) throws IOException, InterruptedException {
    long startNanos = System.nanoTime();
    relay.proxy().heal();
    if (kills) {
      relay.awaitArrival(message -> numberOf(message) >= count / 2);
      relay.killAndRestart();
    }
    // The last messages may be lost, so a later one marks the end.
    try (PlainMqtt sensor = relay.connectSensor()) {
      sensor.publishAcknowledged("sensors/end", 1, 1);
    }
    relay.awaitArrival(
        message -> numberOf(message) == count - 1 || message.topic().startsWith("sensors/end"));
    return (System.nanoTime() - startNanos) / 1e9;
  }

  /** Returns -1 for a probe. */
  private static int numberOf(PlainMqtt.Message message) {
    Matcher found = NUMBER.matcher(new String(message.payload().toArray(), UTF_8));
    return found.find() ? Integer.parseInt(found.group(1)) : -1;
  }

  private void publish(int from, int to) throws IOException, InterruptedException {
    try (PlainMqtt sensor = relay.connectSensor()) {
      for (int next = from; next < to; next += GROUP_MESSAGES) {
        int first = next;
        sensor.publishAcknowledged(
            Math.min(GROUP_MESSAGES, to - first),
            i -> topic(first + i),
            i -> payload(first + i).getBytes(UTF_8));
        TimeUnit.MILLISECONDS.sleep(GROUP_PAUSE_MILLIS);
      }
    }
    TimeUnit.MILLISECONDS.sleep(KILL_DELAY_MILLIS);
  }

  private static String topic(int number) {
    return "sensors/shed-" + number % SENSORS + "/state";
  }

  private static String payload(int number) {
    SplittableRandom random = new SplittableRandom(number);
    return "{\"seq\":%s,\"temperature\":%s,\"humidity\":%s,\"pressure\":%s,\"battery\":%s}"
        .formatted(
            number,
            random.nextInt(3_000) / 100.0,
            random.nextInt(1_000) / 10.0,
            random.nextInt(9_800, 10_400) / 10.0,
            random.nextInt(100));
  }

  private void record(PlainMqtt.Message message) throws IOException {
    String payload = new String(message.payload().toArray(), UTF_8);
    int number = numberOf(message);
    if (number < 0) {
      return;
    }
    if (!payload.equals(payload(number)) || !message.topic().equals(topic(number))) {
      throw new IOException("a message has changed: " + message.topic() + " " + payload);
    } else if (arrived.get(number)) {
      repeated++;
    } else if (number < arrived.length()) {
      reordered++;
    }
    arrived.set(number);
  }

  private long lineBytes() {
    return relay.proxy().bytesToTarget() + relay.proxy().bytesFromTarget();
  }
}
