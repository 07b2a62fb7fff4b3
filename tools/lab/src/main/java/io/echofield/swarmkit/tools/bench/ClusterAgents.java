package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Whole agents in this process, spread over the servers of a cluster. The first is the operator;
 * each has the script {@value #SCRIPT}. One thread.
 */
final class ClusterAgents implements AutoCloseable {
  private static final String SCRIPT = "update-maps";
  private static final long WAIT_MILLIS_MAX = 1_800_000;
  private static final long LOOK_MILLIS = 200;

  /** Among more agents, health checks would time out on the shared machine, and cause more load. */
  private static final int USUAL_CHECKS_AGENTS_MAX = 100;

  /**
   * More agents than that get an order in batches. All at once they read so slowly that each
   * answers requests which others have answered already, and the machine never catches up.
   */
  private static final int BATCH = 20;

  /** With the usual 10 s they would take their own wait for a dead server, and reconnect. */
  private static final String CROWDED_KEEP_ALIVE_MILLIS = "120000";

  private final Path folder;
  private final List<Agent> agents = new ArrayList<>();

  ClusterAgents(Path folder) {
    this.folder = folder;
  }

  /**
   * Starts the agents and then the servers, and returns when the first agent has heard of all
   * scripts. In the other order, all agents would greet each newcomer while the next ones start.
   */
  void start(List<String> names, NatsCluster cluster)
      throws IOException, InterruptedException, AgentException {
    FieldSwarm swarm = FieldSwarm.make(folder, names);
    if (names.size() > USUAL_CHECKS_AGENTS_MAX) {
      System.setProperty(MqttLinkSettings.KEEP_ALIVE_PROPERTY, CROWDED_KEEP_ALIVE_MILLIS);
    }
    for (String name : names) {
      Path data = swarm.dataDir(name);
      addScript(data);
      // All agents share one machine, whose load is not that of any of them.
      Path config = folder.resolve(name + ".yaml");
      String health =
          "health: {interval: %s, checks: {load: {degraded: 999, critical: 1000}}}\n"
              .formatted(names.size() > USUAL_CHECKS_AGENTS_MAX ? "10m" : "30s");
      Files.writeString(config, "node_id: " + name + "\ndata_dir: " + data + "\n" + health);
      Surroundings here = new Surroundings(Map.of(), folder, data, name, config);
      AgentFlags flags =
          AgentFlags.none()
              .with(AgentFlags.Flag.CONFIG, config.toString())
              .with(AgentFlags.Flag.LINK, cluster.link(agents.size() % NatsCluster.SERVERS + 1));
      Settings settings = new SettingsLoader(here).load(flags).orElseThrow();
      agents.add(Agent.start(settings, RunningAgents.of(here), Optional.empty()));
    }
    cluster.startAll();
    for (String name : names) {
      Wait.until(
          name + " has reported its script",
          WAIT_MILLIS_MAX,
          () ->
              read(operator(), "task.actions", Map.of("node", name))
                  .document()
                  .toString()
                  .contains(SCRIPT));
    }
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
    return agents.get(0).api();
  }

  /**
   * Orders the script on all agents, and returns the seconds until the operator has all results.
   *
   * @param meanwhile runs as soon as the order is given
   * @throws IOException unless each agent ran it once
   */
  double orderAll(Runnable meanwhile) throws IOException, InterruptedException {
    Files.deleteIfExists(runsFile());
    long start = System.nanoTime();
    Row order = new Row().with("action", SCRIPT).with("all", true);
    if (agents.size() > USUAL_CHECKS_AGENTS_MAX) {
      order.with("batch", BATCH).with("unchecked", true);
    }
    ApiAnswer added = operator().call("task.add", order);
    if (added.isError()) {
      throw new IOException("the order was refused: " + added.document());
    }
    meanwhile.run();
    Map<String, Object> group = Map.of("id", new AnswerFields(added.document()).text("id"));
    while (done(group) < agents.size()) {
      if (System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX)) {
        throw new IOException("only " + done(group) + " agents have run the order");
      }
      TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    }
    double seconds = (System.nanoTime() - start) / 1e9;
    int runs = Files.readAllLines(runsFile()).size();
    if (runs != agents.size()) {
      throw new IOException(agents.size() + " agents ran the order " + runs + " times");
    }
    return seconds;
  }

  /**
   * Repeats a query that timed out: with hundreds on a few cores, an agent may wait for minutes.
   */
  private static ApiAnswer read(AgentCalls agent, String call, Map<String, Object> arguments) {
    long start = System.nanoTime();
    while (true) {
      try {
        return agent.call(call, arguments);
      } catch (IllegalStateException e) {
        if (!(e.getCause() instanceof TimeoutException)
            || System.nanoTime() - start > TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX)) {
          throw e;
        }
      }
    }
  }

  private long done(Map<String, Object> group) {
    return new AnswerFields(read(operator(), "task.show", group).document())
        .docs("machines").stream().filter(machine -> machine.text("status").equals("done")).count();
  }

  /** Waits until all agents have the operator's entries. */
  void awaitEqual() throws IOException, InterruptedException {
    for (Agent agent : agents) {
      Wait.until(
          "the ledgers are equal",
          WAIT_MILLIS_MAX,
          () -> {
            ApiAnswer own = agent.api().call("ledger.heads", Map.of());
            return !own.isError()
                && own.document().equals(operator().call("ledger.heads", Map.of()).document());
          });
    }
  }

  @Override
  public void close() {
    agents.parallelStream().forEach(Agent::close);
    System.clearProperty(MqttLinkSettings.KEEP_ALIVE_PROPERTY);
  }
}
