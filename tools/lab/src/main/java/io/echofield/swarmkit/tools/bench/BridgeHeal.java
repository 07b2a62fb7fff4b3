package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import io.echofield.swarmkit.tools.field.Wait;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Bridges two brokers, cuts the bridge and heals it. While it is cut, each side cancels the tasks
 * that it created. Then counts the tasks that do not show as cancelled on either side.
 */
final class BridgeHeal {
  private static final String OPEN = "open";
  private static final String CANCELLED = "cancelled";
  private static final String TOPIC = "tasks/";

  private static final long CONNECT_MILLIS_MAX = 60_000;
  private static final long CONVERGE_MILLIS_MAX = 180_000;

  /**
   * Time to wait for a healed bridge, which retries every second and then forwards the few messages
   * immediately.
   */
  private static final long BRIDGE_MILLIS = 6_000;

  private static final long QUIET_MILLIS = 1_000;

  /** Two brokers and the proxy through which the right one bridges to the left one. */
  private static final class Brokers implements AutoCloseable {
    private final FieldBroker left;
    private final TcpProxy proxy;
    private final FieldBroker right;

    Brokers(FieldBroker left, TcpProxy proxy, FieldBroker right) {
      this.left = left;
      this.proxy = proxy;
      this.right = right;
    }

    static Brokers start(Path folder) throws IOException, InterruptedException {
      Path leftFolder = Files.createDirectories(folder.resolve("left"));
      Path rightFolder = Files.createDirectories(folder.resolve("right"));
      List<AutoCloseable> started = new ArrayList<>();
      boolean allStarted = false;
      try {
        FieldBroker left = FieldBroker.mosquitto(leftFolder);
        started.add(0, left);
        TcpProxy proxy = TcpProxy.to(left.port());
        started.add(0, proxy);
        FieldBroker right = FieldBroker.startBridged(rightFolder, proxy.port());
        allStarted = true;
        return new Brokers(left, proxy, right);
      } finally {
        if (!allStarted) {
          for (AutoCloseable resource : started) {
            closeQuietly(resource);
          }
        }
      }
    }

    @Override
    public void close() throws IOException {
      right.close();
      proxy.close();
      left.close();
    }
  }

  private static void closeQuietly(AutoCloseable resource) throws IOException {
    try {
      resource.close();
    } catch (Exception e) {
      throw new IOException("cannot stop a broker or proxy: " + e.getMessage(), e);
    }
  }

  private BridgeHeal() {}

  /** Counts the stale tasks when each task is one retained message, with QoS 1 on the bridge. */
  static long staleInMap(Path folder, int tasks) throws IOException, InterruptedException {
    try (Brokers brokers = Brokers.start(folder)) {
      publish(brokers.left.port(), tasks, 0, OPEN);
      publish(brokers.right.port(), tasks, 1, OPEN);
      Wait.until(
          "both brokers have all tasks",
          CONNECT_MILLIS_MAX,
          () ->
              retainedSizes(brokers.left.port()).size() == tasks
                  && retainedSizes(brokers.right.port()).size() == tasks);
      brokers.proxy.cut();
      publish(brokers.left.port(), tasks, 0, CANCELLED);
      publish(brokers.right.port(), tasks, 1, CANCELLED);
      brokers.proxy.heal();
      Thread.sleep(BRIDGE_MILLIS);
      return countStale(retainedSizes(brokers.left.port()))
          + countStale(retainedSizes(brokers.right.port()));
    }
  }

  private static void publish(int port, int tasks, int first, String status) throws IOException {
    try (PlainMqtt client = PlainMqtt.connect(port, "publisher")) {
      for (int task = first; task < tasks; task += 2) {
        client.publishRetained(TOPIC + task, status);
      }
      client.flush();
    }
  }

  /** Returns the length of each retained message. */
  private static SortedMap<String, Integer> retainedSizes(int port) throws IOException {
    SortedMap<String, Integer> sizeByTopic = new TreeMap<>();
    try (PlainMqtt client = PlainMqtt.connect(port, "reader")) {
      client.subscribe(TOPIC + "#");
      long quietSince = System.nanoTime();
      while (System.nanoTime() - quietSince < QUIET_MILLIS * 1_000_000) {
        while (client.hasNext()) {
          PlainMqtt.Message message = client.next();
          sizeByTopic.put(message.topic(), message.payloadBytes());
          quietSince = System.nanoTime();
        }
        Thread.onSpinWait();
      }
    }
    return sizeByTopic;
  }

  private static long countStale(SortedMap<String, Integer> sizeByTopic) {
    return sizeByTopic.values().stream().filter(bytes -> bytes != CANCELLED.length()).count();
  }

  /** Counts the stale tasks when an agent runs on each broker. */
  static long staleInLedgers(Path folder, int tasks) throws IOException, InterruptedException {
    FieldSwarm swarm =
        FieldSwarm.create(Files.createDirectories(folder.resolve("swarm")), List.of("a", "b"));
    try (Brokers brokers = Brokers.start(folder);
        TcpProxy proxyA = TcpProxy.to(brokers.left.port());
        TcpProxy proxyB = TcpProxy.to(brokers.right.port());
        FieldNode a = swarm.start("a", brokers.left, proxyA);
        FieldNode b = swarm.start("b", brokers.right, proxyB)) {
      Wait.until(
          "the nodes reach each other", CONNECT_MILLIS_MAX, () -> a.reaches("b") && b.reaches("a"));
      List<String> ids =
          new ArrayList<>(a.addNotifyTasks(FieldSwarm.ABSENT_MEMBER, texts(tasks, 0)));
      List<String> otherIds = b.addNotifyTasks(FieldSwarm.ABSENT_MEMBER, texts(tasks, 1));
      Wait.until("both have all tasks", CONVERGE_MILLIS_MAX, () -> FieldNode.haveSameEntries(a, b));
      brokers.proxy.cut();
      cancel(a, ids);
      cancel(b, otherIds);
      brokers.proxy.heal();
      Wait.until(
          "the ledgers are equal", CONVERGE_MILLIS_MAX, () -> FieldNode.haveSameEntries(a, b));
      ids.addAll(otherIds);
      return countStale(a, ids) + countStale(b, ids);
    }
  }

  private static List<String> texts(int tasks, int first) {
    List<String> texts = new ArrayList<>();
    for (int task = first; task < tasks; task += 2) {
      texts.add("check pump " + task);
    }
    return texts;
  }

  private static void cancel(FieldNode node, List<String> ids) throws IOException {
    for (String id : ids) {
      node.call("task.cancel", Map.of("id", id));
    }
  }

  private static long countStale(FieldNode node, List<String> ids) throws IOException {
    long stale = 0;
    for (String id : ids) {
      AnswerFields shown = node.call("task.show", Map.of("id", id));
      stale += shown.doc("task").text("status").equals(CANCELLED) ? 0 : 1;
    }
    return stale;
  }
}
