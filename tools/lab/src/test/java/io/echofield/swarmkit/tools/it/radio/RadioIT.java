package io.echofield.swarmkit.tools.it.radio;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.api.Test;

/**
 * Three nodes, each with a broker of its own, between which modems carry payloads over one slow and
 * bad channel.
 */
@Needs.Mosquitto
@Needs.Python
class RadioIT extends InLab {
  /**
   * How many times faster than 1,200 bit/s with a delay of 1 s the radio is. With {@code
   * -Dradio.speed=1} it is as slow and loses as much as a real one: that takes minutes, since what
   * was lost shows in the next digest, 30 to 60 s later. SyncBenchmarksTest has it in virtual time.
   */
  private static final int SPEED = Integer.getInteger("radio.speed", 200);

  private static final int BITS_PER_SECOND = 1_200;
  private static final double LOSS = SPEED > 1 ? 0 : 0.2;
  private static final int TASKS = 10;

  /** A status that got lost comes again after a quarter of an hour. */
  private static final int SHOWN_SECONDS_MAX = SPEED > 1 ? 60 : 1_800;

  private static final int PAYLOAD_BYTES_MAX = 233;
  private static final int TOPIC_CHARACTERS_MAX = 59;
  private static final Duration EQUAL_MAX = Duration.ofSeconds(SPEED > 1 ? 180 : 3_600);

  /** A payload that a modem sent, as modems.py prints it. */
  private record Sent(double second, int port, int bytes, int topicCharacters, int heard) {
    static Sent parse(String line) {
      String[] words = line.split(" ");
      return new Sent(
          Double.parseDouble(words[0]),
          Integer.parseInt(words[1]),
          Integer.parseInt(words[2]),
          Integer.parseInt(words[3]),
          Integer.parseInt(words[4]));
    }
  }

  @Test
  @Shows({"R-3", "K-15"})
  void tasksArriveAfterAPartitionAndAGatewayShowsTheNodesBeyond() throws Exception {
    List<LabMosquitto> brokers = new ArrayList<>();
    for (String name : List.of("local-1", "local-2", "local-3")) {
      brokers.add(new LabMosquitto(lab, name));
    }
    Path channel = folder.resolve("channel.txt");
    Process modems = modems(brokers, channel);
    Lab.Node gate = lab.agent("gate", "--broker", "--link", radio(brokers.get(0)));
    Lab.Node near = lab.agent("near", "--link", radio(brokers.get(1)));
    Lab.Node far = lab.agent("far", "--link", radio(brokers.get(2)));
    brokers.get(2).kill();
    List<Lab.Node> nodes = List.of(gate, near, far);
    for (int i = 0; i < TASKS; i++) {
      nodes.get(i % nodes.size()).addNotify("task " + i);
    }
    brokers.get(2).start();
    long healed = System.nanoTime();
    await("all ledgers are equal", EQUAL_MAX)
        .until(() ->
            nodes.stream().allMatch(node -> node.taskIds().size() == TASKS)
                && nodes.stream().map(Lab.Node::ledger).distinct().count() == 1);
    double seconds = (System.nanoTime() - healed) / 1e9;
    showsWhoIsBeyond(gate, "near", "far");
    modems.destroyForcibly().waitFor();
    report(seconds, sent(channel));
  }

  /** People read it at the gateway's broker. */
  private void showsWhoIsBeyond(Lab.Node gate, String... names) throws Exception {
    for (String name : names) {
      String topic = "swarm/health/" + name;
      Lab.Result health =
          lab.runProgram(
              List.of("mosquitto_sub", "-p", "" + gate.brokerPort(), "-t", topic, "-C", "1"),
              SHOWN_SECONDS_MAX);
      assertThat(health.exit()).as("a document on %s", topic).isZero();
      assertThat(health.json().text("node")).isEqualTo(name);
      assertThat(health.json().text("via")).isEqualTo("gate");
    }
  }

  private static List<Sent> sent(Path channel) throws IOException {
    List<Sent> sent = Files.readAllLines(channel).stream().map(Sent::parse).toList();
    assertThat(sent)
        .isNotEmpty()
        .allMatch(each -> each.bytes() <= PAYLOAD_BYTES_MAX)
        .allMatch(each -> each.topicCharacters() <= TOPIC_CHARACTERS_MAX);
    return sent;
  }

  private static void report(double seconds, List<Sent> sent) {
    System.out.printf(
        Locale.ROOT,
        "radio at %d bit/s: %d tasks equal %.1f s after the cut, %d payloads, %d bytes%n",
        SPEED * BITS_PER_SECOND,
        TASKS,
        seconds,
        sent.size(),
        sent.stream().mapToInt(Sent::bytes).sum());
  }

  private static String radio(LabMosquitto local) {
    return "mqtt://127.0.0.1:" + local.port() + "?profile=radio&rate=" + SPEED * BITS_PER_SECOND;
  }

  private Process modems(List<LabMosquitto> brokers, Path channel) throws IOException {
    Path program = folder.resolve("modems.py");
    try (InputStream script = RadioIT.class.getResourceAsStream("/radio/modems.py")) {
      Files.copy(script, program, StandardCopyOption.REPLACE_EXISTING);
    }
    List<String> command = new ArrayList<>(List.of("python3", program.toString()));
    command.addAll(List.of("--rate", "" + SPEED * BITS_PER_SECOND, "--delay", "" + 1.0 / SPEED));
    command.addAll(List.of("--loss", "" + LOSS));
    brokers.forEach(local -> command.add("" + local.port()));
    return lab.start(command, channel, folder.resolve("modems.log"));
  }
}
