package io.echofield.swarmkit.tools.it.brokers;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Two agents on each of the brokers that people have, and what happens to such brokers: nothing is
 * lost, nothing is applied twice, and both are equal soon after the connection is back. The table
 * is in {@code target/brokers.txt}.
 */
@Needs.Containers
@Needs.Mosquitto
@Needs.NodeJs
@Needs.RabbitMq
class BrokerTableIT {
  private static final int AT_ONCE = 3;
  private static final int TASKS = 5;
  private static final Duration BACK_MAX = Duration.ofSeconds(40);

  /** Idle time from the connection to equal ledgers. */
  private static final Duration EQUAL_MAX = Duration.ofSeconds(10);

  private static final String FORM = "%-32s%9s%9s%9s%9s%10s%7s";

  /** Something that ends the connection and lets it come back. */
  private interface Event {
    void happen() throws IOException, InterruptedException;
  }

  /** Seconds from the connection to equal ledgers after each event. */
  private record Row(String broker, List<Double> seconds, int tasks, int lost, int twice) {
    String text() {
      List<Object> cells = new ArrayList<>(List.of(broker));
      seconds.forEach(one -> cells.add(Texts.format("%.1f s", one)));
      cells.add(lost + " of " + tasks);
      cells.add(twice);
      return FORM.formatted(cells.toArray());
    }
  }

  @Test
  void noBrokerLosesOrRepeatsAnything(@TempDir Path folder) throws Exception {
    try (Lab lab = new Lab(folder)) {
      Path acl = Files.writeString(folder.resolve("acl"), "topic fleet/alpha/#\n");
      List<ServedBroker> brokers =
          List.of(
              ServedBroker.embedded(lab),
              ServedBroker.mosquitto(lab, "mosquitto", ""),
              ServedBroker.mosquitto(lab, "  max_packet_size 1000", "", "max_packet_size 1000"),
              ServedBroker.mosquitto(lab, "  retain_available false", "", "retain_available false"),
              ServedBroker.mosquitto(
                  lab, "  access list", "?topic_prefix=fleet/alpha", "acl_file " + acl),
              ServedBroker.aedes(lab),
              ServedBroker.rabbitMq(lab),
              ServedBroker.container());
      List<Row> rows = rows(lab, brokers);
      List<String> table = new ArrayList<>();
      table.add(FORM.formatted("", "cut", "restart", "wiped", "killed", "lost", "twice"));
      rows.forEach(row -> table.add(row.text()));
      Files.write(Path.of("target", "brokers.txt"), table);
      assertThat(rows)
          .as(String.join("\n", table))
          .allMatch(row -> row.lost() == 0 && row.twice() == 0);
    }
  }

  private static List<Row> rows(Lab lab, List<ServedBroker> brokers)
      throws InterruptedException, ExecutionException {
    ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
    try {
      List<Callable<Row>> runs = new ArrayList<>();
      brokers.forEach(broker -> runs.add(() -> run(lab, broker)));
      List<Row> rows = new ArrayList<>();
      for (Future<Row> row : threads.invokeAll(runs)) {
        rows.add(row.get());
      }
      return rows;
    } finally {
      threads.shutdownNow();
    }
  }

  private static Row run(Lab lab, ServedBroker broker) throws Exception {
    broker.start();
    Path folder = Files.createTempDirectory(lab.folder(), "agents");
    try (broker;
        TcpProxy cable = TcpProxy.to(broker.port());
        Agent a = agent(folder, "a", broker.link(cable.port()));
        Agent b = agent(folder, "b", broker.link(cable.port()))) {
      Pair pair = new Pair(broker.name(), a, b);
      var _ = pair.equalWithin(BACK_MAX);
      List<Double> seconds = new ArrayList<>();
      seconds.add(
          pair.equalAfter(() -> {
            cable.cut();
            pair.add();
            cable.heal();
          }));
      seconds.add(pair.equalAfter(() -> replace(broker, cable, broker::stop, pair)));
      seconds.add(
          pair.equalAfter(() ->
              replace(
                  broker,
                  cable,
                  () -> {
                    broker.stop();
                    broker.wipe();
                  },
                  pair)));
      seconds.add(
          pair.equalAfter(() -> {
            CompletableFuture<Void> load = CompletableFuture.runAsync(pair::add);
            replace(broker, cable, broker::kill, pair);
            load.join();
          }));
      return new Row(broker.name(), seconds, pair.added.size(), pair.lost(), pair.twice());
    }
  }

  /** Ends a broker, adds tasks without it, and starts it again. */
  private static void replace(ServedBroker broker, TcpProxy cable, Event end, Pair pair)
      throws IOException, InterruptedException {
    end.happen();
    cable.cut();
    pair.add();
    broker.start();
    cable.heal();
  }

  /** Two agents and all that they acknowledged. */
  private static final class Pair {
    private final String broker;
    private final List<Agent> agents;
    private final List<String> added = new ArrayList<>();

    Pair(String broker, Agent a, Agent b) {
      this.broker = broker;
      this.agents = List.of(a, b);
    }

    void add() {
      for (int i = 0; i < TASKS; i++) {
        for (Agent agent : agents) {
          String id =
              ask(agent, "task.add", Map.of("action", "noop", "unchecked", true)).text("id");
          synchronized (added) {
            added.add(id);
          }
        }
      }
    }

    /** Seconds from the moment in which both are connected. */
    double equalAfter(Event event) throws IOException, InterruptedException {
      event.happen();
      return equalWithin(EQUAL_MAX);
    }

    double equalWithin(Duration idleMax) {
      add();
      soon("connected", BACK_MAX).until(() -> agents.stream().allMatch(Pair::isUp));
      long begin = System.nanoTime();
      soon("equal", idleMax).pollInterval(Duration.ofMillis(50)).until(this::isEqual);
      return (System.nanoTime() - begin) / 1e9;
    }

    /** Fails for an exception in any thread, but for one known fault. */
    private ConditionFactory soon(String what, Duration idleMax) {
      return await(broker + ": " + what, idleMax)
          .ignoreExceptionsMatching(Pair::isOfClosedReceiver);
    }

    /** Paho's receiver for MQTT 3 ends so if its connection is closed while bytes arrive. */
    private static boolean isOfClosedReceiver(Throwable thrown) {
      return thrown instanceof NullPointerException
          && thrown.getStackTrace().length > 0
          && thrown
              .getStackTrace()[0]
              .getClassName()
              .equals("org.eclipse.paho.client.mqttv3.internal.ClientState");
    }

    private static boolean isUp(Agent agent) {
      return ask(agent, "link.list", Map.of()).docs("links").get(0).text("state").equals("up");
    }

    private boolean isEqual() {
      return heads(0).equals(heads(1)) && lost() == 0;
    }

    private String heads(int agent) {
      return ask(agents.get(agent), "ledger.heads", Map.of()).text("heads");
    }

    /** Acknowledged tasks that one of them does not know. */
    int lost() {
      int lost = 0;
      for (Agent agent : agents) {
        List<String> known = tasks(agent).stream().map(task -> task.text("id")).toList();
        lost += (int) added.stream().filter(id -> !known.contains(id)).count();
      }
      return lost;
    }

    /** Tasks that ran more than once, or stand in a ledger twice. */
    int twice() {
      int twice = 0;
      for (Agent agent : agents) {
        List<AnswerFields> tasks = tasks(agent);
        twice += tasks.size() - (int) tasks.stream().map(t -> t.text("id")).distinct().count();
        twice += (int) tasks.stream().filter(task -> task.number("attempts") > 1).count();
      }
      return twice;
    }

    private static List<AnswerFields> tasks(Agent agent) {
      return ask(agent, "task.list", Map.of()).docs("tasks");
    }
  }

  private static AnswerFields ask(Agent agent, String command, Map<String, Object> arguments) {
    ApiAnswer answer = agent.api().call(command, arguments);
    if (answer.isError()) {
      throw new AssertionError(command + ": " + answer.document());
    }
    return new AnswerFields(answer.document());
  }

  private static Agent agent(Path folder, String name, String link) throws AgentException {
    Surroundings here =
        new Surroundings(
            Map.of("XDG_RUNTIME_DIR", folder.toString()),
            folder,
            folder.resolve("home"),
            "host",
            folder.resolve("none.yaml"));
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, name)
            .with(Flag.DATA_DIR, folder.resolve(name).toString())
            .with(Flag.LINK, link)
            .with(Flag.SYNC_INTERVAL, "1s");
    SettingsResult.Loaded loaded = (SettingsResult.Loaded) new SettingsLoader(here).load(flags);
    return Agent.start(loaded.settings(), RunningAgents.of(here), Optional.empty());
  }
}
