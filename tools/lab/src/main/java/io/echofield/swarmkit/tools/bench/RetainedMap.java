package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.PlainMqtt;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The baseline of {@link Joiner}: every task is one retained JSON message under its ID, and a new
 * client subscribes to all of them.
 *
 * <p>The JSON is the output of {@code task show} for an open task, reduced to the task itself: ID,
 * action, target, priority, parameters, creator. If signed, it also has the creator's signature of
 * 64 bytes in Base64; the bytes are random, because only their length matters. Nobody checks them,
 * and everything uses QoS 0: the baseline's best case.
 */
final class RetainedMap {
  private static final String TOPIC = "swarm/task/";
  private static final int SIGNATURE_BYTES = 64;

  /** The parts that differ between tasks. */
  record Task(String id, String text) {}

  private RetainedMap() {}

  /** Returns the parameter of each task. */
  static List<String> texts(int tasks) {
    return IntStream.range(0, tasks).mapToObj(i -> "check pump " + i).toList();
  }

  private static String json(Task task, String signature) {
    return "{\"id\":\"%s\",\"action\":\"notify\",\"target\":\"absent\",\"priority\":5,"
            .formatted(task.id())
        + "\"parameters\":{\"text\":\"%s\"},\"creator\":\"holder\"%s}"
            .formatted(task.text(), signature);
  }

  /** Publishes all tasks; returns the bytes of their payloads when the broker has received them. */
  static long publish(int port, List<Task> tasks, boolean signed) throws IOException {
    SplittableRandom random = new SplittableRandom(1);
    byte[] signature = new byte[SIGNATURE_BYTES];
    long bytes = 0;
    try (PlainMqtt client = PlainMqtt.connect(port, "publisher")) {
      for (Task task : tasks) {
        random.nextBytes(signature);
        String proof =
            signed
                ? ",\"signature\":\"" + Base64.getEncoder().encodeToString(signature) + "\""
                : "";
        String json = json(task, proof);
        client.publishRetained(TOPIC + task.id(), json);
        bytes += json.getBytes(StandardCharsets.UTF_8).length;
      }
      client.flush();
    }
    return bytes;
  }

  /**
   * Subscribes, and returns the number of received tasks once all have arrived.
   *
   * @throws IOException if some are missing
   */
  static int receive(int port, int tasks) throws IOException {
    Set<String> topics = new HashSet<>();
    try (PlainMqtt client = PlainMqtt.connect(port, "joiner")) {
      client.subscribe(TOPIC + "#");
      while (topics.size() < tasks) {
        topics.add(client.next().topic());
      }
    }
    return topics.size();
  }
}
