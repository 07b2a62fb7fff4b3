package io.echofield.swarmkit.tools.sim;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates a random scenario: a swarm, some hundred events, then everything is healed and all
 * nodes must converge. The same seed and size give the same scenario.
 *
 * <p>Clocks may stay wrong for ever; everything else works again before the ending.
 */
public final class Schedule {
  /**
   * The number of nodes: the seed selects it from {@code min} to {@code max}.
   *
   * @param min 1 or more
   */
  public record Nodes(int min, int max) {
    /** The default range of node counts. */
    public static final Nodes DEFAULT = new Nodes(3, 15);

    public static Nodes exactly(int count) {
      return new Nodes(count, count);
    }
  }

  static final int CELLS_MAX = 4;

  /** Inverse probability that a cell is a radio. */
  private static final int RADIO_ONE_IN = 6;

  /**
   * Inverse probabilities that a LAN is slow, and that it has small frames. Half of the slow LANs
   * are very slow.
   */
  private static final int SLOW_LAN_ONE_IN = 6;

  private static final int SMALL_FRAMES_ONE_IN = 8;

  /** Inverse probability that a schedule has a long quiet period. */
  private static final int QUIET_PERIOD_ONE_IN = 8;

  /** One schedule in this many removes a member; each further removal has the same odds. */
  private static final int REMOVAL_ONE_IN = 3;

  private static final int REMOVALS_MAX = 3;

  /** Number of recent tasks from which a statement picks its task. */
  private static final int RECENT_TASKS = 8;

  /** Inverse probability that a statement targets the duplicate node, if there is one. */
  private static final int DUPLICATE_ONE_IN = 20;

  /** The default number of events. */
  public static final int OPERATIONS = 300;

  private static final String ENDING = "expect equal within 30m";

  private final SplittableRandom random;
  private final int nodes;
  private final int operations;
  private final List<List<String>> cellsByNode = new ArrayList<>();
  private final List<String> cells = new ArrayList<>();

  /** Whether a cell carries the largest frames of a LAN. */
  private final List<Boolean> carriesLargeFrames = new ArrayList<>();

  private final List<String> bridges = new ArrayList<>();
  private final List<String> duplicateNodes = new ArrayList<>();
  private final List<Statement> events = new ArrayList<>();

  /** The creator of each task, from task t1. */
  private final List<String> taskCreators = new ArrayList<>();

  private Schedule(SplittableRandom random, Nodes nodes, int operations) {
    this.random = random;
    this.nodes =
        nodes.min() == nodes.max() ? nodes.min() : random.nextInt(nodes.min(), nodes.max() + 1);
    this.operations = operations;
  }

  /**
   * Returns the schedule of a seed.
   *
   * @param operations the number of events
   */
  public static Scenario of(long seed, Nodes nodes, int operations) {
    return new Schedule(new SplittableRandom(seed), nodes, operations).scenario(seed);
  }

  private Scenario scenario(long seed) {
    List<Statement> setup = createSetup();
    for (int i = 0; i < operations; i++) {
      addRandomEvent();
    }
    if (random.nextInt(QUIET_PERIOD_ONE_IN) == 0) {
      Statement quiet = Statement.of("wait " + random.nextInt(20, 90) + "m");
      events.add(random.nextInt(events.size()), quiet);
    }
    for (int i = 0; nodes > 2 && i < REMOVALS_MAX && random.nextInt(REMOVAL_ONE_IN) == 0; i++) {
      Statement removal = Statement.of("remove n" + random.nextInt(1, nodes));
      events.add(random.nextInt(events.size() + 1), removal);
    }
    List<Statement> ending =
        List.of(
            Statement.of("heal all"),
            Statement.of("wait 5s"),
            Statement.of(ENDING),
            Statement.of("expect silent for 2m"));
    return new Scenario("random", seed, setup, events, ending, List.of());
  }

  private List<Statement> createSetup() {
    List<Statement> setup = new ArrayList<>();
    int count = random.nextInt(1, CELLS_MAX + 1);
    for (int i = 0; i < count; i++) {
      cells.add("c" + i);
      String kind = random.nextInt(RADIO_ONE_IN) == 0 ? radio() : lan();
      carriesLargeFrames.add(!kind.contains("frame"));
      setup.add(Statement.of("cell c" + i + kind));
    }
    for (int i = 0; i < nodes; i++) {
      List<String> on = new ArrayList<>();
      on.add(cells.get(random.nextInt(count)));
      cellsByNode.add(on);
    }
    for (int i = 1; i < count; i++) {
      join(setup, i, random.nextInt(i));
    }
    for (int i = 0; i < nodes; i++) {
      setup.add(
          Statement.of(
              "node n" + i + randomNodeType() + " on " + String.join(" ", cellsByNode.get(i))));
    }
    if (random.nextInt(3) > 0) {
      for (String cell : cells) {
        setup.add(Statement.of("link " + cell + " " + quality()));
      }
    }
    for (int i = 0; i < nodes; i++) {
      if (random.nextBoolean()) {
        setup.add(Statement.of("remedy n" + i + " " + random.nextInt(1, 120) + "s"));
      }
    }
    setup.add(Statement.of("start all"));
    return setup;
  }

  /** Returns a random node type: a third of the nodes are metered. */
  private String randomNodeType() {
    return random.nextInt(6) < 2 ? " metered" : "";
  }

  private String lan() {
    String rate = random.nextInt(SLOW_LAN_ONE_IN) == 0 ? " rate " + lanRate() : "";
    String frame =
        random.nextInt(SMALL_FRAMES_ONE_IN) == 0 ? " frame " + random.nextInt(256, 8_192) : "";
    return (random.nextInt(5) == 0 ? " forgetful" : "") + frame + rate;
  }

  /**
   * Returns a data rate, from little more than the beacons need up to one that never delays
   * anything.
   */
  private int lanRate() {
    return random.nextBoolean()
        ? random.nextInt(20_000, 200_000)
        : random.nextInt(nodes * 500, nodes * 2_000);
  }

  private String radio() {
    int share = random.nextInt(150, 1_500);
    String rate = random.nextBoolean() ? " rate " + share * random.nextInt(nodes, 2 * nodes) : "";
    return " radio frame " + random.nextInt(180, 512) + " share " + share + rate;
  }

  /**
   * Joins two cells by a node on both, or by a bridge if both carry the largest frames of a LAN.
   */
  private void join(List<Statement> setup, int cell, int other) {
    if (carriesLargeFrames.get(cell) && carriesLargeFrames.get(other) && random.nextInt(3) == 0) {
      String name = "b" + bridges.size();
      bridges.add(name);
      setup.add(Statement.of("bridge " + name + " c" + other + " c" + cell));
    } else {
      List<String> on = cellsByNode.get(random.nextInt(nodes));
      for (String name : List.of("c" + other, "c" + cell)) {
        if (!on.contains(name)) {
          on.add(name);
        }
      }
    }
  }

  private String quality() {
    return switch (random.nextInt(4)) {
      case 0 -> "good";
      case 1 -> "bad";
      case 2 -> "loss 0.05 dup 0.02 delay 5ms 200ms";
      default -> "loss 0.3 dup 0.2 delay 1ms 1s";
    };
  }

  private void addRandomEvent() {
    int kind = random.nextInt(100);
    if (kind < 34) {
      addTask();
    } else if (kind < 40) {
      changeTask();
    } else if (kind < 60) {
      addLinkEvent();
    } else if (kind < 76) {
      addProcessEvent();
    } else if (kind < 82) {
      addClockEvent();
    } else if (kind < 90) {
      addBrokerEvent();
    } else if (kind < 95) {
      emit(
          "hostile %s %s",
          randomCell(),
          List.of("junk", "replay", "forge", "foreign", "lie", "lie", "usurp", "will")
              .get(pick(8)));
    } else {
      addDiskEvent();
    }
    long pause = random.nextInt(12) == 0 ? random.nextLong(20_000) : random.nextLong(1_500);
    emit("wait %s", Times.text(pause));
  }

  private void addTask() {
    String action = List.of("noop", "noop", "noop", "broken", "wait", "unheard-of").get(pick(6));
    String target = random.nextInt(4) == 0 ? "any" : randomNode();
    String creator = randomNode();
    String after = random.nextInt(12) == 0 ? " after " + recentTask() : "";
    String exclusive = random.nextInt(12) == 0 ? " exclusive" : "";
    taskCreators.add(creator);
    emit(
        "%s adds %s for %s%s%s as t%d",
        creator, action, target, after, exclusive, taskCreators.size());
  }

  /** Cancels, reopens or retries a recent task, usually on the node that created it. */
  private void changeTask() {
    String task = recentTask();
    int number = Integer.parseInt(task.substring(1));
    String creator =
        number > 0 && random.nextInt(4) > 0 ? taskCreators.get(number - 1) : randomNode();
    String how =
        List.of("cancels", "cancels", "cancels", "reopens", "reopens", "retries").get(pick(6));
    emit("%s %s %s", creator, how, task);
  }

  /** Returns one of the newest tasks; t0 does not exist. */
  private String recentTask() {
    int newest = taskCreators.size();
    return "t" + Math.max(0, newest - random.nextInt(RECENT_TASKS));
  }

  private void addLinkEvent() {
    int node = random.nextInt(nodes);
    String cell = cellsByNode.get(node).get(random.nextInt(cellsByNode.get(node).size()));
    switch (random.nextInt(12)) {
      case 0, 1, 2 -> emit("cut n%d %s", node, cell);
      case 3, 4, 5 -> emit("heal n%d %s", node, cell);
      case 6 -> emit("mute n%d %s", node, cell);
      case 7 -> emit("unmute n%d %s", node, cell);
      case 8 -> emit("deafen n%d %s", node, cell);
      case 9 -> emit("undeafen n%d %s", node, cell);
      case 10 -> emit("link %s %s", cell, quality());
      default -> {
        if (!bridges.isEmpty()) {
          String bridge = bridges.get(random.nextInt(bridges.size()));
          emit("%s bridge %s", random.nextBoolean() ? "cut" : "heal", bridge);
        }
      }
    }
  }

  private void addProcessEvent() {
    switch (random.nextInt(16)) {
      case 0, 1 -> emit("restart %s", randomNode());
      case 2, 3 -> emit("crash %s before commit", randomNode());
      case 4, 5 -> emit("crash %s after commit", randomNode());
      case 6 -> emit("crash %s before keep", randomNode());
      case 7 -> emit("suspend %s", randomNode());
      case 8, 9 -> emit("resume %s", randomNode());
      case 10 -> emit("leave %s", randomNode());
      case 11 -> emit("return %s%s", randomNode(), random.nextInt(4) == 0 ? " after 90d" : "");
      case 12, 13 -> emit("crash %s at start", randomNode());
      case 14 -> emit("goodbye %s", randomNode());
      default -> {
        int node = random.nextInt(nodes);
        emit("twin n%d as n%d-twin on %s", node, node, String.join(" ", cellsByNode.get(node)));
        duplicateNodes.add("n" + node + "-twin");
      }
    }
  }

  private void addClockEvent() {
    String node = randomNode();
    switch (random.nextInt(6)) {
      case 0 -> emit("clock %s 1970", node);
      case 1 -> emit("clock %s 2099", node);
      case 2 -> emit("clock %s true", node);
      case 3 -> emit("clock %s +%dm", node, random.nextInt(1, 200));
      case 4 -> emit("clock %s -%dm", node, random.nextInt(1, 200));
      default -> emit("drift %s %d", node, random.nextInt(-50_000, 50_000));
    }
  }

  private void addBrokerEvent() {
    switch (random.nextInt(8)) {
      case 0 -> emit("wipe %s", randomCell());
      case 1, 2 -> emit("keep %s", randomCell());
      case 3 -> emit("putback %s", randomCell());
      case 4 -> emit("swap %s %s", randomCell(), randomCell());
      case 5 -> emit("vanish %s", randomCell());
      default -> emit("appear %s", randomCell());
    }
  }

  private void addDiskEvent() {
    switch (random.nextInt(8)) {
      case 0, 1 -> emit("fill %s", randomNode());
      case 2, 3 -> emit("free %s", randomNode());
      case 4, 5, 6 -> emit("backup %s", randomNode());
      default -> emit("restore %s%s", randomNode(), random.nextBoolean() ? " store" : "");
    }
  }

  private String randomNode() {
    return duplicateNodes.isEmpty() || random.nextInt(DUPLICATE_ONE_IN) > 0
        ? "n" + random.nextInt(nodes)
        : duplicateNodes.get(random.nextInt(duplicateNodes.size()));
  }

  private String randomCell() {
    return cells.get(random.nextInt(cells.size()));
  }

  private int pick(int count) {
    return random.nextInt(count);
  }

  @FormatMethod
  private void emit(@FormatString String form, Object... arguments) {
    events.add(Statement.of(Texts.format(form, arguments)));
  }
}
