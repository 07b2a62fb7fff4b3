package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.tools.cli.Failure;
import io.echofield.swarmkit.tools.show.Colours;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.TimeText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the steps of a demo and reports them as they happen.
 *
 * <p>All information comes from the agents' own answers. Not thread-safe.
 */
final class DemoStory {
  private static final long POLL_MILLIS = 250;
  private static final String CHART_INDENT = " ".repeat(9);
  private static final String START_SHOP = "start-shop";
  private static final Pattern BROKER = Pattern.compile("\\S*:(\\d{1,5})(?:\\s.*)?");

  // Set at construction.
  private final DemoSwarm swarm;
  private final DemoOptions options;
  private final Screen screen;
  private final Colours colours;
  private final DemoReport report = new DemoReport();
  private final long startNanos = System.nanoTime();

  /** Called after each change of the report. */
  private Runnable changeListener = () -> {};

  private boolean hasExplainedDegraded;

  /** Whether the cut has ended. The report counts only the data from before that. */
  private boolean isHealed;

  DemoStory(DemoSwarm swarm, DemoOptions options, Screen screen, Colours colours) {
    this.swarm = swarm;
    this.options = options;
    this.screen = screen;
    this.colours = colours;
  }

  void onChange(Runnable action) {
    changeListener = action;
  }

  DemoReport report() {
    return report;
  }

  /**
   * Runs all steps. Returns when the swarm has converged.
   *
   * @throws Failure if a process ended or nothing progressed within the limit
   */
  void run() throws InterruptedException {
    start();
    addInitialTasks();
    startDevices();
    repair();
    partition();
    heal();
  }

  /** Updates the table until the thread is interrupted. */
  void watch() throws InterruptedException {
    narrate(
        "The demo continues until Ctrl-C, which removes everything. Try: echofield status -n demo-a");
    while (true) {
      poll();
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private void start() throws InterruptedException {
    int count = swarm.nodes().size();
    String brokers = options.brokerPerNode() ? "each" : "the first and the last";
    narrate("Starting " + count + " nodes on this machine, " + brokers + " with a broker.");
    swarm.createKeys();
    swarm.startFirst();
    List<DemoSnapshot> first =
        await("the broker starts", snapshots -> port(snapshots.getFirst()) > 0);
    report.brokerPort = port(first.getFirst());
    swarm.startOthers(report.brokerPort);
    List<DemoSnapshot> all = await("all nodes are connected", DemoStory::allConnected);
    report.startMillis = elapsedMillis();
    narrate("All " + count + " nodes are connected.");
    narrate("Watch along with standard tools, in another terminal:");
    addDetail(subscribeCommand(report.brokerPort));
    showMilestone(all);
  }

  static String subscribeCommand(int port) {
    return "mosquitto_sub -h 127.0.0.1 -p " + port + " -t '" + DemoSwarm.SWARM + "/health/#' -v";
  }

  private void addInitialTasks() throws InterruptedException {
    List<DemoNode> nodes = swarm.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      DemoNode target = nodes.get((i + 1) % nodes.size());
      add(nodes.get(i), target, "together", "hello from " + nodes.get(i).name());
    }
    narrate("Each node added a task for the next one.");
    List<DemoSnapshot> done = await("the tasks are done", this::hasConverged);
    narrate("All are done, and all ledgers have the hash " + shortHash(done.getFirst()) + ".");
    showMilestone(done);
  }

  /** Kills a service of one node. The first node observes how that node restarts it. */
  private void repair() throws InterruptedException {
    String shopNode = swarm.shopNode().name();
    DemoNode observer = swarm.first();
    long killed = elapsedMillis();
    try {
      swarm.shop().kill();
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "cannot kill the shop: " + e.getMessage(), "", e);
    }
    narrate("Killed the shop service that " + shopNode + " monitors. Its orders pile up.");
    // On a slow machine, the entire outage may fall between two polls.
    Predicate<List<DemoSnapshot>> critical =
        snapshots -> snapshots.getFirst().stateOf(shopNode).equals("critical");
    Predicate<List<DemoSnapshot>> repaired =
        snapshots -> repairTask(snapshots.getFirst()).isPresent();
    if (critical.test(await("the service failure is detected", critical.or(repaired)))) {
      narrate(
          Texts.format(
              "%s sees %s as critical. %d orders are waiting.",
              observer.name(), shopNode, swarm.shop().pendingOrders()));
    }
    List<DemoSnapshot> cured = await("the shop is open again", repaired);
    String id = repairTask(cured.getFirst()).orElseThrow().id();
    report.repairMillis = elapsedMillis() - killed;
    report.tasks.add(new DemoTask(id, START_SHOP, shopNode, shopNode, "repair"));
    narrate(
        "Open again after %s. The task's history on %s:"
            .formatted(TimeText.tenths(report.repairMillis), observer.name()));
    observer.history(id).stream().filter(RepairNote::isAboutReading).forEach(this::addDetail);
    showMilestone(cured);
  }

  /** Returns the task that restarted the service, once it is done. */
  private static Optional<TaskRow> repairTask(DemoSnapshot snapshot) {
    return snapshot.tasks().stream()
        .filter(task -> task.action().equals(START_SHOP))
        .filter(task -> task.status() == ReportedStatus.DONE)
        .findFirst();
  }

  /** Switches the station's devices on. */
  private void startDevices() throws InterruptedException {
    DemoNode node = swarm.last();
    // A message that is published before the node has subscribed is not collected.
    List<DemoSnapshot> ready =
        awaitData(
            node.name() + " has subscribed", all -> port(last(all)) > 0 && isSubscribed(node));
    String password =
        retry(
            node.name() + " accepts an account",
            () -> node.addAccount(DemoStation.ACCOUNT, DemoStation.TOPIC));
    swarm.station().start(port(last(ready)), password);
    narrate(
        "On %s, a sensor publishes a tank's level and a camera takes pictures. %s collects both."
            .formatted(node.name(), swarm.first().name()));
  }

  private static boolean isSubscribed(DemoNode node) {
    return node.sources().stream()
        .anyMatch(row -> row.waitingMessages().isPresent() && row.waits().isEmpty());
  }

  private static DemoSnapshot last(List<DemoSnapshot> snapshots) {
    return snapshots.getLast();
  }

  /** Like {@link #await}, but also returns if the data is held up, as on a nearly full disk. */
  private List<DemoSnapshot> awaitData(String what, Predicate<List<DemoSnapshot>> condition)
      throws InterruptedException {
    return await(what, condition.or(snapshots -> dataProblem().isPresent()));
  }

  private Optional<SourceRow> dataProblem() {
    return swarm.last().sources().stream().filter(row -> !row.problems().isEmpty()).findFirst();
  }

  /** Narrates how much of the station's data the base has, and draws the chart. */
  private void showData(String remark) {
    narrate(report.describeData(swarm.first().name()) + " " + remark);
    report
        .chart()
        .ifPresent(chart ->
            screen.narrate(columns ->
                chart.lines(columns - CHART_INDENT.length()).stream()
                    .map(line -> (CHART_INDENT + line).stripTrailing())
                    .toList()));
  }

  private void partition() throws InterruptedException {
    awaitData("the first picture arrives", all -> report.collected.pictures() > 0);
    String name = swarm.last().name();
    long endMillis = elapsedMillis() + options.cutMillis();
    swarm.partition();
    narrate(
        "Disconnected %s. It reconnects in %s."
            .formatted(name, TimeText.tenths(options.cutMillis())));
    add(swarm.last(), swarm.last(), "cut-off", "runs on the disconnected node");
    add(swarm.last(), swarm.first(), "cut-off", "queued by the disconnected node");
    add(swarm.first(), swarm.last(), "rest", "queued for the disconnected node");
    add(swarm.nodes().get(1), swarm.first(), "rest", "runs on a connected node");
    narrate("Added 2 tasks on " + name + " and 2 on the others.");
    await(
        "the sides differ",
        snapshots ->
            allAnswered(snapshots)
                && !linkUp(snapshots, name)
                && countDistinctHashes(snapshots) > 1);
    report.ledgersDiffered = true;
    List<DemoSnapshot> split = await("the cut ends", snapshots -> elapsedMillis() >= endMillis);
    report.ledgersDiffered = countDistinctHashes(split) > 1;
    DemoSnapshot near = split.getFirst();
    DemoSnapshot far = last(split);
    narrate(
        "The ledgers differ: %s here, %s on %s; %s sees %s as %s."
            .formatted(
                shortHash(near), shortHash(far), name, near.node(), name, near.stateOf(name)));
    showMilestone(split);
    showData("The rest waits on " + name + ", and leaves a gap in the tank's chart.");
  }

  private void heal() throws InterruptedException {
    swarm.heal();
    isHealed = true;
    report.cutMillis = options.cutMillis();
    long healed = elapsedMillis();
    narrate("Restored the connection.");
    List<DemoSnapshot> same = await("the ledgers are equal", this::hasConverged);
    report.convergeMillis = elapsedMillis() - healed;
    narrate(
        Texts.format(
            "Converged %s after reconnecting: %d nodes with one ledger, %s, and all %d tasks"
                + " are done.",
            TimeText.tenths(report.convergeMillis),
            same.size(),
            shortHash(same.getFirst()),
            report.tasks.size()));
    showMilestone(same);
    List<DemoSnapshot> end = awaitData("the backlog is home", snapshots -> isBacklogHome());
    report.update(end, true, elapsedMillis());
    if (isBacklogHome()) {
      report.backlogMillis = elapsedMillis() - healed;
      showData("The backlog is home, and has filled the gap.");
    } else {
      showData(dataProblem().map(row -> "The rest waits: " + row.text() + ".").orElse(""));
    }
  }

  private boolean isBacklogHome() {
    return report.collected.counts().covers(report.produced);
  }

  /** Updates the station's data in the report, until its backlog is home. */
  private void readData() {
    if (report.backlogMillis > 0) {
      return;
    }
    try {
      report.collected = CollectedData.read(swarm.stationFolderOnBase());
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "cannot read the collected data: " + e.getMessage(), "", e);
    }
    if (!isHealed) {
      report.produced = swarm.station().produced();
      report.chartUntilMillis = System.currentTimeMillis();
    }
  }

  private void add(DemoNode from, DemoNode target, String side, String text)
      throws InterruptedException {
    String id = retry(from.name() + " accepts a task", () -> from.addNotify(target.name(), text));
    report.tasks.add(new DemoTask(id, "notify", from.name(), target.name(), side));
  }

  /** Repeats a call until its node answers. */
  private String retry(String what, Supplier<Optional<String>> call) throws InterruptedException {
    StepTimeout progress = new StepTimeout(elapsedMillis());
    Optional<String> answer = call.get();
    while (answer.isEmpty()) {
      pause(progress, poll(), what);
      answer = call.get();
    }
    return answer.get();
  }

  /**
   * Returns whether all nodes have the same ledger hash, see their peers as in sync, and show every
   * task as done.
   */
  private boolean hasConverged(List<DemoSnapshot> snapshots) {
    return allAnswered(snapshots)
        && countDistinctHashes(snapshots) == 1
        && snapshots.stream().allMatch(DemoSnapshot::isInSyncWithPeers)
        && snapshots.stream()
            .allMatch(
                snapshot -> report.tasks.stream().allMatch(task -> snapshot.isDone(task.id())));
  }

  private static boolean allAnswered(List<DemoSnapshot> snapshots) {
    return snapshots.stream().allMatch(DemoSnapshot::hasAnswered);
  }

  private static long countDistinctHashes(List<DemoSnapshot> snapshots) {
    return snapshots.stream().map(DemoSnapshot::ledger).distinct().count();
  }

  private static boolean allConnected(List<DemoSnapshot> snapshots) {
    return snapshots.stream()
        .allMatch(snapshot ->
            snapshots.stream()
                .map(DemoSnapshot::node)
                .allMatch(other -> other.equals(snapshot.node()) || snapshot.reaches(other)));
  }

  private static boolean linkUp(List<DemoSnapshot> snapshots, String name) {
    return snapshots.stream()
        .anyMatch(snapshot -> snapshot.node().equals(name) && snapshot.isLinkUp());
  }

  /** Returns the port of a node's broker; 0 if it has not started. */
  private static int port(DemoSnapshot snapshot) {
    Matcher matcher = BROKER.matcher(snapshot.status().broker().orElse(""));
    return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
  }

  private List<DemoSnapshot> await(String what, Predicate<List<DemoSnapshot>> condition)
      throws InterruptedException {
    StepTimeout progress = new StepTimeout(elapsedMillis());
    while (true) {
      List<DemoSnapshot> snapshots = poll();
      if (condition.test(snapshots)) {
        return snapshots;
      }
      pause(progress, snapshots, what);
    }
  }

  private List<DemoSnapshot> poll() {
    List<DemoSnapshot> snapshots = swarm.snapshots();
    report.update(snapshots, isHealed && hasConverged(snapshots), elapsedMillis());
    readData();
    changeListener.run();
    screen.refresh(DemoTable.of(snapshots, colours));
    return snapshots;
  }

  /**
   * Sleeps until the next poll.
   *
   * @throws Failure if nothing progressed within the limit
   */
  private void pause(StepTimeout progress, List<DemoSnapshot> snapshots, String waitingFor)
      throws InterruptedException {
    long limitMillis = options.stallMillisMax();
    if (limitMillis > 0
        && progress.stalledMillis(swarm.progressMarkers(snapshots), elapsedMillis())
            > limitMillis) {
      throw new Failure(
          Exit.DEGRADED,
          "not converged: no progress for %s; waited until %s"
              .formatted(TimeText.tenths(limitMillis), waitingFor),
          "");
    }
    TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
  }

  private void narrate(String sentence) {
    long millis = elapsedMillis();
    report.story.add(new DemoReport.Sentence(millis, sentence, new ArrayList<>()));
    changeListener.run();
    String time = "%7s  ".formatted(TimeText.tenths(millis));
    String indent = " ".repeat(time.length());
    screen.narrate(columns -> Paragraph.wrap(time, indent, sentence, columns));
  }

  /** Adds a detail to the latest sentence. */
  private void addDetail(String text) {
    report.story.getLast().details().add(text);
    screen.narrate(columns -> Paragraph.fit(List.of("    " + text), new Colours(false, columns)));
  }

  /**
   * Shows the table. The first time that a node is degraded, also explains why: all nodes share one
   * machine.
   */
  private void showMilestone(List<DemoSnapshot> snapshots) {
    screen.showMilestone(DemoTable.of(snapshots, colours));
    List<String> why =
        snapshots.stream().flatMap(snapshot -> snapshot.badReadings().stream()).toList();
    if (!why.isEmpty() && !hasExplainedDegraded) {
      hasExplainedDegraded = true;
      narrate("Degraded: " + why.getFirst() + " on this machine. The demo still works.");
    }
  }

  private long elapsedMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  private static String shortHash(DemoSnapshot snapshot) {
    return snapshot.ledger().substring(0, Math.min(8, snapshot.ledger().length()));
  }
}
