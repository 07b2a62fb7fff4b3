package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.field.ClientLine;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.NetworkNamespace;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.field.WiredBroker;
import io.echofield.swarmkit.tools.measure.Samples;
import io.echofield.swarmkit.tools.measure.Trial;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The process for {@link NodeTraffic}, in a network of its own: starts a broker and its clients,
 * and reports how many bytes each client sends and receives.
 *
 * <p>For the nodes with default settings the median is reported, because one of them also sends the
 * metered node's traffic.
 */
final class TrafficChild {
  // Client names, which are also the prefixes of the reported values.
  static final String NODE = "node";
  static final String METERED = "van";
  static final String QUIET_CLIENT = "quiet";

  // Suffixes of the reported values.
  static final String IDLE_BYTES = ".idle-bytes";
  static final String IDLE_PACKETS = ".idle-packets";
  static final String BUSIEST_BYTES = ".busiest-bytes";
  static final String RECONNECT_BYTES = ".reconnect-bytes";
  static final String TASK_BYTES = ".task-bytes";
  static final String AUTHOR_BYTES = ".author-bytes";
  static final String LONE_TASK_BYTES = ".lone-task-bytes";
  static final String BURST_BYTES = ".burst-bytes";
  static final String PROPAGATION_SECONDS = ".everywhere-seconds";
  static final String ARRIVAL_SECONDS = ".arrival-seconds";

  private static final long CONNECT_MILLIS_MAX = 300_000;

  /** Time for newly connected nodes to exchange their state. */
  private static final int SETTLE_SECONDS_MAX = 60;

  /** Time for a change to be confirmed, and for a reconnected client to catch up. */
  private static final int CATCH_UP_SECONDS_MAX = 20;

  /** Time for a change to appear in the health documents. */
  private static final int DOCUMENTS_SECONDS_MAX = 60;

  /**
   * Number of tasks that are added one by one. The pause after each is longer than a node batches
   * changes.
   */
  private static final int SINGLE_TASKS = 30;

  private static final int TASK_GAP_SECONDS_MAX = 5;
  private static final int LONE_TASKS = 2;
  private static final int RECONNECTS = 3;
  private static final int ARRIVALS = 3;
  private static final double NANOS_PER_SECOND = 1e9;
  private static final double NANOS_PER_MINUTE = 60 * NANOS_PER_SECOND;

  // Set at construction.
  private final Path folder;
  private final int seconds;
  private final boolean metered;

  /** The nodes with default settings. */
  private final List<String> defaultNodes;

  // Mutable state.
  private final Map<String, FieldNode> nodes = new LinkedHashMap<>();
  private final Map<String, Double> idleBytesByClient = new HashMap<>();
  private WiredBroker broker;
  private long tasks;

  private TrafficChild(Path folder, int agents, int seconds, boolean metered) {
    this.folder = folder;
    this.seconds = seconds;
    this.metered = metered;
    this.defaultNodes = IntStream.range(0, agents).mapToObj(i -> NODE + i).toList();
  }

  /**
   * Arguments: the number of agents with default settings, the seconds to measure, the number of
   * tasks of each agent, whether there is a metered node, and the launcher of the agents.
   */
  public static void main(String[] arguments) throws InterruptedException {
    int code = 1;
    try {
      haltAtEndOfInput();
      TrafficChild child =
          new TrafficChild(
              NetworkNamespace.enter(),
              Integer.parseInt(arguments[0]),
              Integer.parseInt(arguments[1]),
              Boolean.parseBoolean(arguments[3]));
      child.start(new Build(Trial.OURS, Path.of(arguments[4])));
      child.measure(Integer.parseInt(arguments[2]));
      System.out.println(MeasuredJvm.DONE);
      System.out.flush();
      code = 0;
    } catch (IOException e) {
      System.err.println(e.getMessage());
    } catch (RuntimeException e) {
      Thread thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, e);
    } finally {
      // This is the first process of its namespace, so the kernel ends all others now.
      Runtime.getRuntime().halt(code);
    }
  }

  /**
   * Halts this process when its standard input closes, which means that the benchmark has ended.
   */
  private static void haltAtEndOfInput() {
    Thread watch =
        new Thread(
            () -> {
              try {
                while (System.in.read() >= 0) {
                  // Discard the input and wait for EOF.
                }
              } catch (IOException e) {
                System.err.println("lost contact with the benchmark process: " + e.getMessage());
              }
              Runtime.getRuntime().halt(1);
            },
            "end-with-input");
    watch.setDaemon(true);
    watch.start();
  }

  private void start(Build build) throws IOException, InterruptedException {
    List<String> members = new ArrayList<>(defaultNodes);
    members.add(METERED);
    FieldSwarm swarm = FieldSwarm.create(folder, members).withBuild(build).withFixedLoad();
    broker = WiredBroker.start(folder, List.of(METERED, QUIET_CLIENT), defaultNodes);
    broker.startQuietClient(QUIET_CLIENT);
    for (String name : defaultNodes) {
      nodes.put(name, swarm.start(name, List.of("--link", broker.url(name))));
    }
    if (metered) {
      nodes.put(METERED, swarm.start(METERED, List.of("--config", meteredLink().toString())));
    }
    for (String name : defaultNodes) {
      Wait.until(
          name + " reaches all peers", CONNECT_MILLIS_MAX, () -> reachesAll(nodes.get(name)));
    }
    addTasks(1, FieldSwarm.ABSENT_MEMBER);
    awaitTasks(nodes.keySet());
    pause(SETTLE_SECONDS_MAX);
  }

  private Path meteredLink() throws IOException {
    Path file = folder.resolve("metered.yaml");
    return Files.writeString(
        file,
        Texts.format(
            "links:%n  - {name: hub, mqtt: \"%s\", ca_file: \"%s\", metered: true}%n",
            broker.secureUrl(METERED), broker.caFile()));
  }

  private boolean reachesAll(FieldNode node) throws IOException {
    for (String other : defaultNodes) {
      if (!other.equals(node.name()) && !node.reaches(other)) {
        return false;
      }
    }
    return true;
  }

  private void addTasks(int count, String target) throws IOException, InterruptedException {
    addTasks(defaultNodes.getFirst(), count, target);
  }

  private void addTasks(String author, int count, String target)
      throws IOException, InterruptedException {
    List<String> texts =
        IntStream.range(0, count).mapToObj(i -> "check pump " + (tasks + i)).toList();
    nodes.get(author).addNotifyTasks(target, texts);
    tasks += count;
  }

  /** Returns how many seconds it takes until these nodes have all tasks. */
  private double awaitTasks(Iterable<String> names) throws IOException, InterruptedException {
    double all = 0;
    for (String name : names) {
      FieldNode node = nodes.get(name);
      all +=
          Wait.until(
              name + " has all tasks", CONNECT_MILLIS_MAX, () -> node.tasks().count() == tasks);
    }
    return all;
  }

  /** A snapshot of the traffic counters of all clients. */
  private record Reading(long nanos, Map<String, ClientLine.Traffic> trafficByClient) {
    double minutesTo(Reading later) {
      return (later.nanos - nanos) / NANOS_PER_MINUTE;
    }

    double bytesTo(Reading later, String client) {
      return later.trafficByClient.get(client).bytes() - trafficByClient.get(client).bytes();
    }

    double packetsTo(Reading later, String client) {
      return later.trafficByClient.get(client).packets() - trafficByClient.get(client).packets();
    }
  }

  private Reading read() throws IOException {
    Map<String, ClientLine.Traffic> trafficByClient = new LinkedHashMap<>();
    for (String name : clients()) {
      trafficByClient.put(name, broker.line(name).traffic());
    }
    return new Reading(System.nanoTime(), trafficByClient);
  }

  private List<String> clients() {
    List<String> clients = new ArrayList<>(nodes.keySet());
    clients.add(QUIET_CLIENT);
    return clients;
  }

  private void measure(int count) throws IOException, InterruptedException {
    Reading start = read();
    Thread.sleep(1_000L * seconds);
    Reading end = read();
    double minutes = start.minutesTo(end);
    for (String name : clients()) {
      idleBytesByClient.put(name, start.bytesTo(end, name) / minutes);
    }
    reportAll(IDLE_BYTES, idleBytesByClient::get);
    reportAll(IDLE_PACKETS, name -> start.packetsTo(end, name) / minutes);
    report(
        NODE + BUSIEST_BYTES,
        defaultNodes.stream().mapToDouble(idleBytesByClient::get).max().orElseThrow());
    measureBurst(count);
    fillTails(count);
    ToDoubleFunction<String> single =
        measureSingleTasks(Math.min(count, SINGLE_TASKS), TASK_GAP_SECONDS_MAX);
    reportAll(TASK_BYTES, single);
    report(NODE + AUTHOR_BYTES, single.applyAsDouble(defaultNodes.getFirst()));
    reportAll(LONE_TASK_BYTES, measureSingleTasks(LONE_TASKS, DOCUMENTS_SECONDS_MAX));
    if (metered) {
      report(METERED + ARRIVAL_SECONDS, measureArrival());
    }
    String last = defaultNodes.getLast();
    report(NODE + RECONNECT_BYTES, measureReconnect(List.of(last)).get(last));
    // Both clients can be measured together, because the metered node receives nothing from the
    // quiet client.
    Map<String, Double> secure =
        measureReconnect(metered ? List.of(METERED, QUIET_CLIENT) : List.of(QUIET_CLIENT));
    for (Map.Entry<String, Double> client : secure.entrySet()) {
      report(client.getKey() + RECONNECT_BYTES, client.getValue());
    }
  }

  private void measureBurst(int count) throws IOException, InterruptedException {
    Reading start = read();
    addTasks(count, FieldSwarm.ABSENT_MEMBER);
    double everywhere = awaitTasks(defaultNodes);
    report(NODE + PROPAGATION_SECONDS, everywhere);
    if (metered) {
      report(METERED + PROPAGATION_SECONDS, everywhere + awaitTasks(List.of(METERED)));
    }
    pause();
    Reading end = read();
    reportAll(BURST_BYTES, name -> bytesAboveIdle(start, end, name) / count);
  }

  /** Lets the other agents create tasks too, as in a swarm that has run for a while. */
  private void fillTails(int count) throws IOException, InterruptedException {
    for (String name : defaultNodes.subList(1, defaultNodes.size())) {
      addTasks(name, count, FieldSwarm.ABSENT_MEMBER);
    }
    awaitTasks(nodes.keySet());
    pause(DOCUMENTS_SECONDS_MAX);
  }

  /** Returns each client's bytes per task when tasks are added {@code gapSeconds} apart. */
  private ToDoubleFunction<String> measureSingleTasks(int count, int gapSeconds)
      throws IOException, InterruptedException {
    Reading start = read();
    for (int i = 1; i <= count; i++) {
      addTasks(1, FieldSwarm.ABSENT_MEMBER);
      pause(i < count ? gapSeconds : DOCUMENTS_SECONDS_MAX);
    }
    awaitTasks(nodes.keySet());
    Reading end = read();
    return name -> bytesAboveIdle(start, end, name) / count;
  }

  /** Returns how many seconds a task for the metered node takes to arrive there. */
  private double measureArrival() throws IOException, InterruptedException {
    long nanos = 0;
    for (int i = 0; i < ARRIVALS; i++) {
      long start = System.nanoTime();
      addTasks(1, METERED);
      awaitTasks(List.of(METERED));
      nanos += System.nanoTime() - start;
      pause();
    }
    return nanos / NANOS_PER_SECOND / ARRIVALS;
  }

  /** Returns how many bytes it costs each of these clients to lose its connection and return. */
  private Map<String, Double> measureReconnect(List<String> names)
      throws IOException, InterruptedException {
    Reading start = read();
    for (int i = 0; i < RECONNECTS; i++) {
      for (String name : names) {
        broker.line(name).disconnect();
      }
      pause();
      for (String name : names) {
        if (nodes.containsKey(name)) {
          Wait.until(name + " is back", CONNECT_MILLIS_MAX, nodes.get(name)::linksUp);
        }
      }
    }
    pause();
    Reading end = read();
    Map<String, Double> bytes = new LinkedHashMap<>();
    for (String name : names) {
      bytes.put(name, bytesAboveIdle(start, end, name) / RECONNECTS);
    }
    return bytes;
  }

  private double bytesAboveIdle(Reading start, Reading end, String name) {
    return Math.max(
        0, start.bytesTo(end, name) - idleBytesByClient.get(name) * start.minutesTo(end));
  }

  private void pause() throws InterruptedException {
    pause(CATCH_UP_SECONDS_MAX);
  }

  private void pause(int secondsMax) throws InterruptedException {
    Thread.sleep(1_000L * Math.min(secondsMax, seconds));
  }

  private void reportAll(String suffix, ToDoubleFunction<String> number) {
    report(
        NODE + suffix,
        new Samples(defaultNodes.stream().map(number::applyAsDouble).toList()).median());
    if (metered) {
      report(METERED + suffix, number.applyAsDouble(METERED));
    }
    report(QUIET_CLIENT + suffix, number.applyAsDouble(QUIET_CLIENT));
  }

  private static void report(String name, double number) {
    System.out.println(name + " " + number);
  }
}
