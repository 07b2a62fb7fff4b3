package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.NatsCluster;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Complete agents, spread over the servers of a cluster. The first is the operator; each has the
 * script {@value #SCRIPT}. Not thread-safe.
 */
final class ClusterAgents implements AutoCloseable {
  private static final String SCRIPT = "update-maps";
  private static final long WAIT_MILLIS_MAX = 1_800_000;
  private static final int RETRIES_MAX = 10;

  /**
   * The pause between polls of the operator is the elapsed time divided by this, because each poll
   * costs CPU time.
   */
  private static final int POLL_INTERVAL_DIVISOR = 10;

  /**
   * Maximum number of agents per process. A JVM starts one thread at a time, and waits until it has
   * had a CPU. With many more agents in a process, their health checks and connections time out in
   * that queue.
   */
  static final int AGENTS_PER_PROCESS = 50;

  /**
   * JVM flags of the agents. The load is fixed, because the shared machine's load says nothing
   * about any one agent.
   */
  static final List<String> JVM_FLAGS =
      List.of(
          "-XX:+UseTransparentHugePages",
          "-Xms1g",
          "-Xmx2g",
          "-Xmn384m",
          "-Dechofield.own-heap=false",
          "-Dechofield.fixed-load=0");

  /**
   * Maximum number of agents that run with default timeouts. More agents would mistake waiting for
   * a CPU for a dead server or disk, and Serf's for a dead peer.
   */
  static final int DEFAULT_TIMEOUTS_AGENTS_MAX = 100;

  /** JVM flag that enables the optimising compiler. Without it, 150 agents saturate two cores. */
  private static final String OPTIMISING_COMPILER = "-XX:TieredStopAtLevel=4";

  private static final String LONG_HEALTH_INTERVAL = "health: {interval: 10m}\n";

  private static final String LONG_KEEP_ALIVE =
      "-D" + MqttLinkSettings.KEEP_ALIVE_PROPERTY + "=120000";

  private final Path folder;
  private final List<MeasuredJvm> processes = new ArrayList<>();
  private final List<AgentCalls> agents = new ArrayList<>();

  ClusterAgents(Path folder) {
    this.folder = folder;
  }

  /**
   * Starts the servers and then one process after the other. Returns when the first agent knows the
   * scripts of all agents.
   *
   * @param names in alphabetical order
   */
  void start(Build build, List<String> names, NatsCluster cluster)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.create(folder, names);
    List<String> flags = new ArrayList<>(JVM_FLAGS);
    String settings = "";
    if (names.size() > DEFAULT_TIMEOUTS_AGENTS_MAX) {
      settings = LONG_HEALTH_INTERVAL;
      flags.addAll(List.of(LONG_KEEP_ALIVE, OPTIMISING_COMPILER));
    }
    cluster.startAll();
    for (int first = 0; first < names.size(); first += AGENTS_PER_PROCESS) {
      List<String> arguments = new ArrayList<>();
      for (int i = first; i < Math.min(names.size(), first + AGENTS_PER_PROCESS); i++) {
        arguments.add(configure(names.get(i), swarm.dataDir(names.get(i)), settings).toString());
        arguments.add(cluster.link(i % NatsCluster.SERVERS + 1));
      }
      processes.add(MeasuredJvm.runWith(build, flags, ClusterChild.class, arguments));
    }
    agents.addAll(swarm.calls().values());
    if (agents.size() != names.size()) {
      throw new IOException(
          "only " + agents.size() + " of " + names.size() + " agents are running");
    }
    for (String name : names) {
      Wait.until(
          name + " has reported its script",
          WAIT_MILLIS_MAX,
          () ->
              operator()
                  .call("task.actions", Map.of("node", name))
                  .document()
                  .toString()
                  .contains(SCRIPT));
    }
  }

  private Path configure(String name, Path data, String settings) throws IOException {
    addScript(data);
    return Files.writeString(
        folder.resolve(name + ".yaml"),
        "node_id: " + name + "\ndata_dir: " + data + "\n" + settings);
  }

  private void addScript(Path data) throws IOException {
    Set<PosixFilePermission> owner = PosixFilePermissions.fromString("rwx------");
    Path scripts =
        Files.createDirectory(
            data.resolve("actions.d"), PosixFilePermissions.asFileAttribute(owner));
    Files.writeString(
        scripts.resolve(SCRIPT), "#!/bin/sh\necho done | tee -a '%s'\n".formatted(runsFile()));
    Files.setPosixFilePermissions(scripts.resolve(SCRIPT), owner);
  }

  private Path runsFile() {
    return folder.resolve("runs");
  }

  private AgentCalls operator() {
    return agents.getFirst();
  }

  /**
   * Orders the script on all agents, and returns the seconds until the operator has all results.
   *
   * @param duringOrder runs as soon as the order is given, or an agent has run it
   */
  double orderAll(Runnable duringOrder) throws IOException, InterruptedException {
    Files.writeString(runsFile(), "");
    long start = System.nanoTime();
    CompletableFuture<ApiAnswer> adding = CompletableFuture.supplyAsync(this::addOrder);
    Wait.until("the order is given", WAIT_MILLIS_MAX, () -> adding.isDone() || countRuns() > 0);
    duringOrder.run();
    ApiAnswer added = adding.join();
    if (added.isError()) {
      throw new IOException("the order was refused: " + added.document());
    }
    Map<String, Object> group = Map.of("id", new AnswerFields(added.document()).text("id"));
    // Poll the file first, because constantly polling the operator would slow it down.
    Wait.until(
        "all agents have run the order", WAIT_MILLIS_MAX, () -> countRuns() >= agents.size());
    while (countDone(group) < agents.size()) {
      long millis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
      if (millis > WAIT_MILLIS_MAX) {
        throw new IOException("timed out waiting for the operator to receive all results");
      }
      Thread.sleep(millis / POLL_INTERVAL_DIVISOR);
    }
    return (System.nanoTime() - start) / 1e9;
  }

  /**
   * Submits the order. Retries the same request after a timeout, because the operator competes for
   * a CPU with all other agents.
   */
  private ApiAnswer addOrder() {
    Row order =
        new Row()
            .with("action", SCRIPT)
            .with("all", true)
            .with("request", UUID.randomUUID().toString());
    ApiAnswer answer = operator().call("task.add", order);
    for (int i = 0; i < RETRIES_MAX && answer.document().containsKey(Documents.UNANSWERED); i++) {
      answer = operator().call("task.add", order);
    }
    return answer;
  }

  private int countRuns() throws IOException {
    return Files.readAllLines(runsFile()).size();
  }

  private long countDone(Map<String, Object> group) {
    return new AnswerFields(operator().call("task.show", group).document())
        .as(TaskShow.class).allMachines().stream()
            .filter(machine -> machine.status() == ReportedStatus.DONE)
            .count();
  }

  /**
   * Waits until all agents have the operator's entries.
   *
   * @return whether all agents already had the entries
   * @throws IOException unless each agent ran the last order once
   */
  boolean awaitConvergence() throws IOException, InterruptedException {
    boolean equal = true;
    for (AgentCalls agent : agents) {
      if (!hasConverged(agent)) {
        equal = false;
        Wait.until("the ledgers are equal", WAIT_MILLIS_MAX, () -> hasConverged(agent));
      }
    }
    if (countRuns() != agents.size()) {
      throw new IOException(agents.size() + " agents ran the order " + countRuns() + " times");
    }
    return equal;
  }

  private boolean hasConverged(AgentCalls agent) {
    ApiAnswer own = agent.call("ledger.heads", Map.of());
    return !own.isError()
        && own.document().equals(operator().call("ledger.heads", Map.of()).document());
  }

  /** Returns the bytes of the frames that all agents have received so far. */
  long receivedBytes() {
    return agents.stream()
        .flatMap(agent ->
            new AnswerFields(agent.call("link.list", Map.of()).document()).docs("links").stream())
        .mapToLong(link -> link.number("received_bytes"))
        .sum();
  }

  /** Returns the CPU time so far of all agents. */
  long cpuNanos() throws IOException {
    long nanos = 0;
    for (MeasuredJvm process : processes) {
      nanos += process.cpuNanos();
    }
    return nanos;
  }

  @Override
  public void close() throws IOException {
    agents.forEach(AgentCalls::close);
    for (MeasuredJvm process : processes) {
      process.close();
    }
  }
}
