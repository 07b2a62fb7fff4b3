package io.echofield.swarmkit.tools.it.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Agents on two brokers that a cable joins: {@code base} and the other nodes of the west, {@code
 * hut} and those of the east. Base and hut can send messages to people.
 */
final class AlertSwarm implements AutoCloseable {
  static final String BASE = "base";
  static final String HUT = "hut";
  static final List<String> SPEAKERS = List.of(BASE, HUT);

  /** Its file says that it comes and goes. */
  static final String VAN = "van";

  /** The machine under test may be busy, and people would be told of it. */
  private static final String NO_LOAD =
      "health: {checks: {load: {degraded: 900, critical: 1000}}}\n";

  private static final String EVERY = "1";
  private static final String CHECKS = "2";

  private final Lab lab;
  private final AlertReceiver post;
  private final FieldBroker west;
  private final TcpProxy bridge;
  private final FieldBroker east;
  private final Map<String, Integer> ports = new HashMap<>();
  private final Map<String, Lab.Node> nodes = new HashMap<>();
  private int starts;

  AlertSwarm(Lab lab, AlertReceiver post) throws IOException, InterruptedException {
    this.lab = lab;
    this.post = post;
    this.west = FieldBroker.mosquitto(lab.folder());
    this.bridge = TcpProxy.to(west.port());
    this.east = FieldBroker.startBridged(lab.folder(), bridge.port());
    ports.put(HUT, east.port());
  }

  /** Starts a cable to the eastern broker for these nodes. */
  TcpProxy ridge(List<String> names) throws IOException {
    TcpProxy ridge = TcpProxy.to(east.port());
    names.forEach(name -> ports.put(name, ridge.port()));
    return ridge;
  }

  TcpProxy bridge() {
    return bridge;
  }

  /** Starts nodes side by side, and returns when all answer. */
  void start(String... names) throws IOException {
    Map<String, Process> processes = new HashMap<>();
    Map<String, Path> logs = new HashMap<>();
    for (String name : names) {
      starts++;
      Path log = log(name);
      processes.put(name, lab.startCommand(log, log, flags(name)));
      logs.put(name, log);
    }
    for (String name : names) {
      nodes.put(name, lab.answering(name, lab.data(name), processes.get(name), logs.get(name)));
    }
  }

  private Path log(String name) {
    return lab.folder().resolve(name + "-" + starts + ".log");
  }

  private String[] flags(String name) throws IOException {
    Path config = lab.folder().resolve(name + ".yaml");
    Files.writeString(
        config,
        NO_LOAD
            + (SPEAKERS.contains(name)
                ? "notices:\n  silent_after: 10s\n  to: " + post.addresses() + "\n"
                : name.equals(VAN) ? "presence: sometimes\n" : ""));
    return new String[] {
      "agent",
      "run",
      "--node-id",
      name,
      "--data-dir",
      lab.data(name).toString(),
      "-c",
      config.toString(),
      "--link",
      "mqtt://127.0.0.1:" + ports.getOrDefault(name, west.port()),
      "--sync-interval",
      EVERY,
      "--health-interval",
      CHECKS
    };
  }

  Lab.Node node(String name) {
    return nodes.get(name);
  }

  /** Stops an agent by its command, which declares the absence. */
  void stop(String name) throws Exception {
    Lab.Result stopped = lab.run("agent", "stop", "-n", name);
    assertThat(stopped.exit()).as("%s", stopped).isZero();
  }

  /** Ends these nodes at the same time, as by a power cut. */
  void kill(String... names) throws InterruptedException {
    List.of(names).forEach(name -> nodes.get(name).process().destroyForcibly());
    for (String name : names) {
      nodes.get(name).kill9();
    }
  }

  /** Returns the speaker whose turn is first if this machine falls silent now, see M-6. */
  String firstSpeaker(String machine) throws Exception {
    long session = node(machine).ask("status", Map.of()).number("session");
    ByteBuffer incident = ByteBuffer.allocate(Author.BYTES + Long.BYTES);
    author(machine).bytes().copyTo(incident.array(), 0);
    incident.putLong(Author.BYTES, session);
    SwarmHash hash = new SwarmHash(SwarmCredentials.open("swarm").swarmId());
    Map<String, Long> ranks = new HashMap<>();
    for (String speaker : SPEAKERS) {
      ranks.put(speaker, hash.rank(Bytes.copyOf(incident.array()), author(speaker)));
    }
    return SPEAKERS.stream()
        .max(Comparator.comparing(ranks::get, Long::compareUnsigned))
        .orElseThrow();
  }

  /** Returns the speakers that lack the record of the all-clear for an incident of one machine. */
  List<String> speakersUnawareOfEnd(String number) {
    return SPEAKERS.stream().filter(name -> !knowsEnd(node(name), number)).toList();
  }

  private static boolean knowsEnd(Lab.Node node, String number) {
    return node
        .ask("task.list", Map.of("action", AlertTasks.INCIDENT.text()))
        .docs("tasks")
        .stream()
        .map(row -> node.ask("task.show", Map.of("id", row.text("id"))).as(TaskShow.class))
        .filter(incident -> number.equals(incident.row().parameters().get("incident")))
        .anyMatch(incident ->
            incident.row().parameters().containsKey("over")
                || incident.task().remarks().stream().anyMatch(one -> one.kind().equals("note")));
  }

  private Author author(String name) throws Exception {
    return NodeKeyFile.loadOrCreate(lab.data(name).resolve("keys"), new SecureRandom()).author();
  }

  @Override
  public void close() {
    west.close();
    east.close();
    bridge.close();
  }
}
