package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskRow;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.text.Texts;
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
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Runs the steps of a demo and reports them as they happen.
 *
 * <p>All information comes from the agents' own answers. Not thread-safe.
 */
final class DemoStory {
  private static final long LOOK_EVERY_MILLIS = 250;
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
  private Runnable changed = () -> {};

  private boolean explained;

  DemoStory(DemoSwarm swarm, DemoOptions options, Screen screen, Colours colours) {
    this.swarm = swarm;
    this.options = options;
    this.screen = screen;
    this.colours = colours;
  }

  void onChange(Runnable action) {
    changed = action;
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
    addTogether();
    repair();
    cut();
    heal();
  }

  /** Updates the table until the thread is interrupted. */
  void watch() throws InterruptedException {
    say(
        "The demo continues until Ctrl-C, which removes everything. Try: echofield status -n demo-a");
    while (true) {
      look(this::converged);
      TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
    }
  }

  private void start() throws InterruptedException {
    int count = swarm.nodes().size();
    String brokers = options.brokerPerNode() ? "each" : "the first";
    say("Starting " + count + " nodes on this machine, " + brokers + " with a broker.");
    swarm.makeKeys();
    swarm.startFirst();
    List<DemoSnapshot> first = await("the broker starts", photos -> port(photos) > 0);
    report.brokerPort = port(first);
    swarm.startOthers(report.brokerPort);
    List<DemoSnapshot> all = await("all nodes are connected", DemoStory::allConnected);
    report.startMillis = millis();
    say("All " + count + " nodes are connected.");
    say("Watch along with standard tools, in another terminal:");
    sayBelow(watchLine(report.brokerPort));
    keep(all);
  }

  static String watchLine(int port) {
    return "mosquitto_sub -h 127.0.0.1 -p " + port + " -t '" + DemoSwarm.SWARM + "/health/#' -v";
  }

  private void addTogether() throws InterruptedException {
    List<DemoNode> nodes = swarm.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      DemoNode on = nodes.get((i + 1) % nodes.size());
      add(nodes.get(i), on, "together", "hello from " + nodes.get(i).name());
    }
    say("Each node added a task for the next one.");
    List<DemoSnapshot> done = await("the tasks are done", this::converged);
    say("All are done, and all ledgers have the hash " + brief(done.get(0)) + ".");
    keep(done);
  }

  /** Kills a service of one node. The first node observes how that node restarts it. */
  private void repair() throws InterruptedException {
    String keeper = swarm.keeper().name();
    DemoNode witness = swarm.first();
    long killed = millis();
    try {
      swarm.shop().kill();
    } catch (IOException e) {
      throw new Failure(Exit.FAILED, "cannot kill the shop: " + e.getMessage(), "", e);
    }
    say("Killed the shop service that " + keeper + " monitors. Its orders pile up.");
    // On a slow machine, the entire outage may fall between two polls.
    Predicate<List<DemoSnapshot>> critical =
        photos -> photos.get(0).stateOf(keeper).equals("critical");
    Predicate<List<DemoSnapshot>> repaired = photos -> rescue(photos.get(0)).isPresent();
    if (critical.test(await("the trouble is seen", critical.or(repaired)))) {
      say(
          Texts.format(
              "%s sees %s as critical. %d orders are waiting.",
              witness.name(), keeper, swarm.shop().waiting()));
    }
    List<DemoSnapshot> cured = await("the shop is open again", repaired);
    String id = rescue(cured.get(0)).orElseThrow().id();
    report.repairMillis = millis() - killed;
    report.tasks.add(new DemoTask(id, START_SHOP, keeper, keeper, "repair"));
    say(
        "Open again after %s. The task's history on %s:"
            .formatted(TimeText.tenths(report.repairMillis), witness.name()));
    witness.history(id).stream().filter(RepairNote::isAboutReading).forEach(this::sayBelow);
    keep(cured);
  }

  /** Returns the task that restarted the service, once it is done. */
  private static Optional<TaskRow> rescue(DemoSnapshot photo) {
    return photo.tasks().stream()
        .filter(task -> task.action().equals(START_SHOP))
        .filter(task -> task.status() == ReportedStatus.DONE)
        .findFirst();
  }

  private void cut() throws InterruptedException {
    String name = swarm.last().name();
    long endMillis = millis() + options.cutMillis();
    swarm.cut();
    say(
        "Disconnected %s. It reconnects in %s."
            .formatted(name, TimeText.tenths(options.cutMillis())));
    add(swarm.last(), swarm.last(), "cut-off", "alone, and still at work");
    add(swarm.last(), swarm.first(), "cut-off", "for later, from the far side");
    add(swarm.first(), swarm.last(), "rest", "for later, from the near side");
    add(swarm.nodes().get(1), swarm.first(), "rest", "the rest goes on");
    say("Added 2 tasks on " + name + " and 2 on the others.");
    await(
        "the sides differ",
        photos -> allAnswered(photos) && !linkUp(photos, name) && hashes(photos) > 1);
    report.ledgersDiffered = true;
    List<DemoSnapshot> split = await("the cut ends", photos -> millis() >= endMillis);
    report.ledgersDiffered = hashes(split) > 1;
    DemoSnapshot near = split.get(0);
    DemoSnapshot far = split.get(split.size() - 1);
    say(
        "The ledgers differ: %s here, %s on %s; %s sees %s as %s."
            .formatted(brief(near), brief(far), name, near.node(), name, near.stateOf(name)));
    keep(split);
  }

  private void heal() throws InterruptedException {
    swarm.heal();
    report.cutMillis = options.cutMillis();
    long healed = millis();
    say("Restored the connection.");
    List<DemoSnapshot> same = await("the ledgers are equal", this::converged);
    report.convergeMillis = millis() - healed;
    report.end(same, true, millis());
    say(
        Texts.format(
            "Converged %s after reconnecting: %d nodes with one ledger, %s, and all %d tasks"
                + " are done.",
            TimeText.tenths(report.convergeMillis),
            same.size(),
            brief(same.get(0)),
            report.tasks.size()));
    keep(same);
  }

  private void add(DemoNode from, DemoNode on, String side, String text)
      throws InterruptedException {
    StepTimeout progress = new StepTimeout(millis());
    Optional<String> id = from.addNotify(on.name(), text);
    while (id.isEmpty()) {
      pause(progress, look(photos -> false), from.name() + " takes a task");
      id = from.addNotify(on.name(), text);
    }
    report.tasks.add(new DemoTask(id.get(), "notify", from.name(), on.name(), side));
  }

  /**
   * Returns whether all nodes have the same hash, know that of their peers, and show each task as
   * done.
   */
  private boolean converged(List<DemoSnapshot> photos) {
    return allAnswered(photos)
        && hashes(photos) == 1
        && photos.stream().allMatch(DemoSnapshot::knowsEqualPeers)
        && photos.stream()
            .allMatch(photo -> report.tasks.stream().allMatch(task -> photo.isDone(task.id())));
  }

  private static boolean allAnswered(List<DemoSnapshot> photos) {
    return photos.stream().allMatch(DemoSnapshot::answered);
  }

  private static long hashes(List<DemoSnapshot> photos) {
    return photos.stream().map(DemoSnapshot::ledger).distinct().count();
  }

  private static boolean allConnected(List<DemoSnapshot> photos) {
    return photos.stream()
        .allMatch(
            photo ->
                photos.stream()
                    .map(DemoSnapshot::node)
                    .allMatch(other -> other.equals(photo.node()) || photo.reaches(other)));
  }

  private static boolean linkUp(List<DemoSnapshot> photos, String name) {
    return photos.stream().anyMatch(photo -> photo.node().equals(name) && photo.linkUp());
  }

  /** Returns the port of the first node's broker; 0 if it has not started. */
  private static int port(List<DemoSnapshot> photos) {
    Matcher matcher = BROKER.matcher(photos.get(0).status().broker().orElse(""));
    return matcher.matches() ? Integer.parseInt(matcher.group(1)) : 0;
  }

  private List<DemoSnapshot> await(String what, Predicate<List<DemoSnapshot>> condition)
      throws InterruptedException {
    StepTimeout progress = new StepTimeout(millis());
    while (true) {
      List<DemoSnapshot> photos = look(any -> false);
      if (condition.test(photos)) {
        return photos;
      }
      pause(progress, photos, what);
    }
  }

  private List<DemoSnapshot> look(Predicate<List<DemoSnapshot>> isConverged) {
    List<DemoSnapshot> photos = swarm.photos();
    report.end(photos, isConverged.test(photos), millis());
    changed.run();
    screen.refresh(DemoTable.of(photos, colours));
    return photos;
  }

  /**
   * Sleeps until the next poll.
   *
   * @throws Failure if nothing progressed within the limit
   */
  private void pause(StepTimeout progress, List<DemoSnapshot> photos, String waitingFor)
      throws InterruptedException {
    long limitMillis = options.stallMillisMax();
    if (limitMillis > 0 && progress.stalledMillis(swarm.facts(photos), millis()) > limitMillis) {
      throw new Failure(
          Exit.DEGRADED,
          "not converged: no progress for %s; waited until %s"
              .formatted(TimeText.tenths(limitMillis), waitingFor),
          "");
    }
    TimeUnit.MILLISECONDS.sleep(LOOK_EVERY_MILLIS);
  }

  private void say(String sentence) {
    long millis = millis();
    report.story.add(new DemoReport.Sentence(millis, sentence, new ArrayList<>()));
    changed.run();
    String time = "%7s  ".formatted(TimeText.tenths(millis));
    String indent = " ".repeat(time.length());
    screen.say(columns -> Paragraph.broken(time, indent, sentence, columns));
  }

  /** Adds a detail to the latest sentence. */
  private void sayBelow(String text) {
    report.story.get(report.story.size() - 1).below().add(text);
    screen.say(columns -> Paragraph.fit(List.of("    " + text), new Colours(false, columns)));
  }

  /**
   * Shows the table. The first time that a node is degraded, also explains why: all nodes share one
   * machine.
   */
  private void keep(List<DemoSnapshot> photos) {
    screen.keep(DemoTable.of(photos, colours));
    List<String> why = photos.stream().flatMap(photo -> photo.weaknesses().stream()).toList();
    if (!why.isEmpty() && !explained) {
      explained = true;
      say("Degraded: " + why.get(0) + " on this machine. The demo still works.");
    }
  }

  private long millis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos);
  }

  private static String brief(DemoSnapshot photo) {
    return photo.ledger().substring(0, Math.min(8, photo.ledger().length()));
  }
}
