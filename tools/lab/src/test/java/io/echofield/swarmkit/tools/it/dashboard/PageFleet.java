package io.echofield.swarmkit.tools.it.dashboard;

import static io.echofield.swarmkit.testing.Waits.await;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.LabMosquitto;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A swarm of real nodes on a bad day. The node {@code base} has its own process; the others run in
 * this one, on two brokers and a folder. Some are unwell, one has stopped, the broker {@code ridge}
 * has failed, and two machines that the base expects have never come.
 */
final class PageFleet implements AutoCloseable {
  /** Its logger has stopped and its memory is short; its rule has tried a repair. */
  static final String FAULTY = "pump-station-north-harbour-01";

  static final String STOPPED = "van-2";
  static final List<String> NEVER_SEEN = List.of("buoy-1", "buoy-2");
  static final int RUNNING_MIN = 6;

  private static final List<String> FIRST =
      List.of(FAULTY, "pump-station-north-harbour-02", STOPPED, "ws-03", "barn-4");
  private static final List<String> FURTHER =
      List.of("ws-", "van-", "weather-mast-upper-valley-", "barn-", "rover-");
  private static final List<String> SITES = List.of("harbour", "hills", "plain");

  private final Lab lab;
  private final int size;
  private final Map<String, Agent> agents = new LinkedHashMap<>();
  private Lab.Node base;

  /** A swarm of so many nodes, at least {@link #RUNNING_MIN}. */
  PageFleet(Lab lab, int size) {
    this.lab = lab;
    this.size = size;
  }

  /** Returns the base when it knows all machines and their troubles. */
  Lab.Node start() throws Exception {
    LabMosquitto ridge = new LabMosquitto(lab, "ridge");
    Map<String, String> links =
        Map.of(
            "mast", broker("mast", new LabMosquitto(lab, "mast")),
            "ridge", broker("ridge", ridge),
            "drop", "{name: drop, files: drop}");
    String all = String.join(", ", links.get("mast"), links.get("ridge"), links.get("drop"));
    Path config = config("base", 0, all, 1, "peers: " + NEVER_SEEN);
    base = lab.agent("base", "--config", config.toString());
    for (int i = 0; i < size - 1; i++) {
      String link = i % 20 == 3 ? "ridge" : i % 10 == 4 ? "drop" : "mast";
      // All nodes share this machine's processors: the more there are, the less often each reports.
      start(name(i), config(name(i), i, links.get(link), size / 4, ""));
    }
    Duration patience = Lab.START_MAX.plusSeconds(2L * size);
    await("all have reported", patience).until(() -> reporting() == size);
    base.addNotify("the tide turns at six");
    for (String name : List.of(FAULTY, STOPPED, "ws-03")) {
      base.ask("task.add", Map.of("action", "collect-diagnostics", "on", name));
    }
    await("the base knows of the repair", patience).until(this::hasTriedRepair);
    agents.get(STOPPED).close();
    ridge.kill();
    await(STOPPED + " is offline", patience).until(() -> base.sees(STOPPED).equals("offline"));
    return base;
  }

  /** Returns the names of all machines that the base must show. */
  List<String> names() {
    List<String> names = new ArrayList<>(agents.keySet());
    names.add("base");
    names.addAll(NEVER_SEEN);
    return names;
  }

  private static String name(int i) {
    return i < FIRST.size() ? FIRST.get(i) : FURTHER.get(i % FURTHER.size()) + i;
  }

  private static String broker(String name, LabMosquitto broker) {
    return Texts.format("{name: %s, mqtt: \"mqtt://127.0.0.1:%d\"}", name, broker.port());
  }

  private Path config(String name, int i, String links, int intervalSeconds, String more)
      throws IOException {
    boolean faulty = name.equals(FAULTY);
    boolean tight = faulty || i % 17 == 7;
    return Files.writeString(
        lab.folder().resolve(name + ".yaml"),
        Texts.format(
            """
            node_id: %s
            data_dir: %s
            labels: {site: %s, role: %s}
            links: [%s]
            sync: {interval: %ds, lease: 10m}
            health:
              interval: %ds
              checks:
                load: {degraded: 500, critical: 600}
                disk: {degraded: 0.2, critical: 0.1}
                memory: {degraded: %s, critical: 100}
                service: {%s}
            remediation: {mode: auto, rules: [%s]}
            %s
            """,
            name,
            lab.data(name),
            SITES.get(i % SITES.size()),
            name.substring(0, (name + "-").indexOf('-')),
            links,
            intervalSeconds,
            faulty ? 2 : 30,
            tight ? "0.1" : "99.9",
            faulty ? "logger: " + lab.folder().resolve("logger.log") + " within 10m" : "",
            faulty ? "{when: logger down for 1 cycles, do: collect-diagnostics}" : "",
            more));
  }

  private void start(String name, Path config) throws AgentException {
    Path folder = lab.folder();
    Surroundings here =
        new Surroundings(
            Map.of("XDG_RUNTIME_DIR", folder.toString()), folder, folder, name, config);
    AgentFlags flags = AgentFlags.none().with(Flag.CONFIG, config.toString());
    agents.put(
        name,
        Agent.start(
            new SettingsLoader(here).load(flags).orElseThrow(),
            RunningAgents.of(here),
            Optional.empty()));
  }

  private long reporting() {
    return base.ask("node.list", Map.of()).docs("nodes").stream()
        .filter(node -> !node.text("ledger").isEmpty())
        .count();
  }

  private boolean hasTriedRepair() {
    List<AnswerFields> tasks = base.ask("task.list", Map.of("node", FAULTY)).docs("tasks");
    return tasks.stream()
        .anyMatch(task -> task.text("creator").equals(FAULTY) && task.number("attempts") > 0);
  }

  @Override
  public void close() {
    agents.values().parallelStream().forEach(Agent::close);
  }
}
