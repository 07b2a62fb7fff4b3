package io.echofield.swarmkit.tools.it.security;

import static io.echofield.swarmkit.testing.Waits.await;
import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Thousands of junk messages a second through a broker that lets everybody in. The agents have the
 * memory flags of the launcher, which end a process that runs out of memory.
 */
@Needs.Mosquitto
@Campaign
class JunkIT extends InLab {
  /** The flood has the messages of so many seconds; a slow machine takes longer to send them. */
  private static final int SECONDS = Sizes.of("junk.seconds", 5, 60);

  private static final int A_SECOND = 5_000;
  private static final long MESSAGES = (long) SECONDS * A_SECOND;
  private static final int TURN = 500;
  private static final int STATUS_MILLIS = 500;
  private static final int PAYLOAD_BYTES_MAX = 2_000;
  private static final long RESIDENT_KB_MAX = 400_000;

  private final SplittableRandom random = new SplittableRandom(Sizes.firstSeed());
  private long slowestMillis;

  @Test
  void anAgentAnswersAndSyncsWhileJunkArrives() throws Exception {
    int port = new LabMosquitto(lab, "mosquitto").port();
    String[] flags = {"--link", "mqtt://127.0.0.1:" + port, "--sync-interval", "1"};
    Lab.Node a = lab.agent("a", flags);
    Lab.Node b = lab.agent("b", flags);
    String before = a.addNotify("before the junk");
    await("b has it", Lab.START_MAX).until(() -> b.taskIds().contains(before));
    System.out.println("junk: seed " + Sizes.firstSeed());
    long sent = floodWhileAsking(port, a);
    String after = b.addNotify("after the junk");
    long ended = System.nanoTime();
    await("a has it", Lab.START_MAX).until(() -> a.taskIds().contains(after));
    await("both have all", Lab.START_MAX).until(() -> a.ledger().equals(b.ledger()));
    long syncedMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - ended);
    long kilobytes = residentKilobytes(a);
    System.out.printf(
        "junk: %d messages; slowest status %d ms, synced after %d ms, %d MB resident%n",
        sent, slowestMillis, syncedMillis, kilobytes / 1_000);
    assertThat(sent).isEqualTo(MESSAGES);
    assertThat(a.ask("status", Map.of()).docs("problems").toString())
        .contains("code=frames-refused");
    assertThat(a.process().isAlive()).isTrue();
    assertThat(kilobytes).isLessThan(RESIDENT_KB_MAX);
  }

  /** Returns how many messages the broker took. */
  private long floodWhileAsking(int port, Lab.Node node) throws Exception {
    ExecutorService flood = Executors.newSingleThreadExecutor();
    try {
      Future<Long> sent = flood.submit(() -> flood(port));
      while (!sent.isDone()) {
        askStatus(node);
        TimeUnit.MILLISECONDS.sleep(STATUS_MILLIS);
      }
      return sent.get();
    } finally {
      flood.shutdownNow();
    }
  }

  private long flood(int port) throws IOException, InterruptedException {
    long sent = 0;
    long start = System.nanoTime();
    try (PlainMqtt client = PlainMqtt.connect(port, "junk")) {
      while (sent < MESSAGES) {
        for (int i = 0; i < TURN; i++) {
          client.publish(topic(), payload());
          sent++;
        }
        client.flush();
        long due = start + TimeUnit.SECONDS.toNanos(1) * sent / A_SECOND;
        TimeUnit.NANOSECONDS.sleep(due - System.nanoTime());
      }
    }
    return sent;
  }

  private void askStatus(Lab.Node node) {
    long asked = System.nanoTime();
    assertThat(node.ask("status", Map.of()).text("node")).isEqualTo(node.name());
    slowestMillis =
        Math.max(slowestMillis, TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - asked));
  }

  /** Everywhere where agents listen, under many names. */
  private String topic() {
    String name = "n" + random.nextInt(100_000);
    return switch (random.nextInt(6)) {
      case 0 -> "swarm/beacon/" + name;
      case 1 -> "swarm/ledger/head/" + name;
      case 2 -> "swarm/ledger/tail/" + name + "/0";
      case 3 -> "swarm/ledger/delta/" + name;
      case 4 -> "swarm/sync/all";
      default -> "swarm/health/" + name;
    };
  }

  /** Random bytes, some of which begin like a frame, an enrolment message or a health document. */
  private byte[] payload() {
    byte[] payload = new byte[16 + random.nextInt(PAYLOAD_BYTES_MAX)];
    random.nextBytes(payload);
    byte[] begin =
        switch (random.nextInt(4)) {
          case 0 -> new byte[] {8, 1, 18, 6};
          case 1 -> "EFE1".getBytes(US_ASCII);
          case 2 -> "{\"v\":1,\"n\":".getBytes(US_ASCII);
          default -> new byte[0];
        };
    System.arraycopy(begin, 0, payload, 0, begin.length);
    return payload;
  }

  private static long residentKilobytes(Lab.Node node) throws IOException {
    return Files.readAllLines(Path.of("/proc/" + node.process().pid() + "/status")).stream()
        .filter(line -> line.startsWith("VmRSS:"))
        .mapToLong(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
        .findFirst()
        .orElseThrow();
  }
}
