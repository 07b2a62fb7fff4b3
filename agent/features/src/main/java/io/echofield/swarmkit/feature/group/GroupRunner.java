package io.echofield.swarmkit.feature.group;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the tasks of this node's groups: all at once, or batch by batch. It finds its work in the
 * ledger after a restart, and has no thread and no timer while no group is unfinished. Must not be
 * called on the driver thread.
 */
final class GroupRunner implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(GroupRunner.class);

  // Bounds of the poll interval, which doubles while nothing changes. Polling is needed because
  // head signatures and silence create no entry.
  private static final long POLL_MILLIS_MIN = 200;
  private static final long POLL_MILLIS_MAX = 5_000;

  /**
   * Maximum time to wait for a rejected result to be confirmed. The beacons that confirm a result
   * may arrive after the result.
   */
  private static final long OBJECTION_MILLIS_MAX = 60_000;

  /** An unfinished group. */
  private static final class ActiveGroup {
    final GroupReader group;

    /**
     * The {@link System#nanoTime} at which each machine in {@link Roll#missingMembers} went
     * missing.
     */
    final Map<Author, Long> missingSinceByMachine = new TreeMap<>();

    Optional<Roll> lastRoll = Optional.empty();

    ActiveGroup(GroupReader group) {
      this.group = group;
    }
  }

  // Set at construction.
  private final FeatureContext context;
  private final NodeClient client;
  private final GroupHooks hooks;
  private final GroupWriter writer;
  private final RollTexts texts;
  private final long silentAfterMillis;
  private final Worker timer = new Worker("groups", this::run);

  // Modified only while holding this object's monitor.
  private final Map<TaskKey, ActiveGroup> unfinished = new ConcurrentSkipListMap<>();
  private volatile boolean recovered;
  private volatile List<Reason> problems = List.of();

  @GuardedBy("this")
  private int unchangedPolls;

  /** Creates a runner. A machine that is missing for {@code silentAfterMillis} stops a roll. */
  GroupRunner(
      FeatureContext context,
      NodeClient client,
      GroupHooks hooks,
      RollTexts texts,
      long silentAfterMillis) {
    this.context = context;
    this.client = client;
    this.hooks = hooks;
    this.writer = new GroupWriter(client);
    this.texts = texts;
    this.silentAfterMillis = silentAfterMillis;
  }

  void start() {
    context.driver().addHook(timer.onEntries(POLL_MILLIS_MIN, () -> !unfinished.isEmpty()));
    timer.schedule(0);
  }

  /** Returns a problem for each stopped roll. */
  List<Reason> problems() {
    return problems;
  }

  /** Returns the head tasks of the unfinished groups found so far. */
  List<TaskKey> unfinished() {
    return List.copyOf(unfinished.keySet());
  }

  /** Starts a new group, or advances an existing group if its request was repeated. */
  synchronized void begin(GroupReader group) {
    ActiveGroup active = unfinished.computeIfAbsent(group.key(), key -> new ActiveGroup(group));
    if (context.isLive()) {
      unchangedPolls = 0;
      timer.schedule(POLL_MILLIS_MIN);
    }
    step(active);
  }

  /** Runs a change to a group between two steps, so that no step acts on stale data. */
  synchronized <T> T runBetweenSteps(Supplier<T> change) {
    return change.get();
  }

  /**
   * Loads the groups that earlier sessions left unfinished, and marks finished ones so that they
   * are not scanned again.
   */
  void recover() {
    if (recovered) {
      return;
    }
    List<TaskKey> own = new ArrayList<>();
    client.repeatUntilIndexed(node -> node.ledger().index().advanceAll());
    client.forEachRecord(
        GroupPlan.TYPE.action(),
        (node, head) -> head.creator().equals(node.self()) && own.add(head.id().key()));
    own.forEach(this::recover);
    recovered = true;
  }

  private synchronized void recover(TaskKey key) {
    GroupReader.of(client, hooks, key)
        .filter(group -> !group.isFinished())
        .ifPresentOrElse(
            group -> unfinished.putIfAbsent(key, new ActiveGroup(group)), () -> forget(key));
  }

  private void forget(TaskKey key) {
    unfinished.remove(key);
    client.run(node -> {
      // Update the index first, or the group's latest note would list it as a record again.
      var _ = node.ledger().index().advanceRecent();
      node.ledger().index().markOutdated(key);
    });
  }

  private void run() {
    recover();
    synchronized (this) {
      unchangedPolls++;
      for (ActiveGroup active : unfinished.values()) {
        step(active);
      }
      problems =
          unfinished.values().stream().flatMap(active -> problem(active.group).stream()).toList();
      if (!unfinished.isEmpty()) {
        timer.schedule(Backoff.delayMillis(unchangedPolls + 1, POLL_MILLIS_MIN, POLL_MILLIS_MAX));
      }
    }
  }

  private static Optional<Reason> problem(GroupReader group) {
    return group
        .notes()
        .stopReason()
        .map(cause ->
            GroupProblem.ROLL_STOPPED
                .reason()
                .with("task", group.key().brief())
                .with("group", group.key().brief())
                .with("retry", group.plan().isExpired() ? "" : group.key().brief())
                .with("action", group.plan().action().text())
                .with("duration", group.rollbackWait().orElse(""))
                .with("cause", cause));
  }

  @GuardedBy("this")
  private void step(ActiveGroup active) {
    GroupReader group = active.group;
    GroupNotes notes = group.notes();
    group.readNotes();
    if (group.isFinished()) {
      forget(group.key());
      return;
    } else if ((notes.stopReason().isPresent()
            && stopStillApplies(notes.stopReason().get(), group.read()))
        || !client.query(node -> node.ledger().mayWrite(node.self()))) {
      active.missingSinceByMachine.clear();
      active.lastRoll = Optional.empty();
      return;
    }
    Roll roll = group.read();
    if (!active.lastRoll.equals(Optional.of(roll))) {
      unchangedPolls = 0;
    }
    if (group.checksResults()) {
      followResults(active, roll);
    }
    active.lastRoll = Optional.of(roll);
    Optional<String> cause =
        roll.isDone()
            ? Optional.empty()
            : findStopCause(active, roll).or(() -> texts.checkNextBatch(group, roll.nextBatch()));
    if (notes.cancelReason().isPresent()) {
      // The node that cancelled the group may not have known the newest tasks.
      var _ = writer.cancel(group, roll.members(), notes.cancelReason().get());
      writer.addNote(group, GroupNote.Mark.ENDED);
    } else if (cause.isPresent()) {
      stop(group, roll, cause.get());
    } else if (roll.isComplete()) {
      writer.addNote(group, GroupNote.Mark.ENDED);
    } else if (notes.stopReason().isEmpty()) {
      if (notes.isApproved()) {
        var _ =
            writer.approve(
                group, roll.members().stream().filter(GroupMember::isInProgress).toList());
      }
      if (group.plan().isRoll() && !notes.hasScriptsNote() && !roll.nextBatch().isEmpty()) {
        writer.addNote(group, texts.initialNote(group, roll.nextBatch()));
      }
      writer.add(group, roll.nextBatch());
    }
    group.readNotes();
  }

  /** Restarts the timeout of each new result, and records the results that passed their check. */
  private void followResults(ActiveGroup active, Roll roll) {
    active.lastRoll.stream()
        .flatMap(lastRoll -> lastRoll.membersIn(GroupMember.State.RUNNING).stream())
        .filter(member -> roll.members().get(member.index()).state() != member.state())
        .forEach(member -> active.missingSinceByMachine.remove(member.machine()));
    // Record passed checks now, because a machine's state may change while the roll waits for other
    // machines.
    GroupNotes notes = active.group.notes();
    roll.membersIn(GroupMember.State.DONE).stream()
        .filter(member -> !notes.hasUnverified() && !notes.isChecked(member.index()))
        .forEach(member -> writer.addNote(active.group, new GroupNote.Checked(member.index())));
  }

  /**
   * Whether the recorded stop reason still applies. A failure supersedes a silence, which it often
   * explains.
   */
  private static boolean stopStillApplies(String stop, Roll roll) {
    return !roll.isDone()
        && (!RollStop.Cause.SILENT.matches(stop)
            || roll.membersIn(GroupMember.State.FAILED).isEmpty());
  }

  /** Returns why the group must stop now; empty if it need not. */
  private Optional<String> findStopCause(ActiveGroup active, Roll roll) {
    List<GroupMember> missing = roll.missingMembers();
    long now = System.nanoTime();
    active
        .missingSinceByMachine
        .keySet()
        .retainAll(missing.stream().map(GroupMember::machine).collect(Collectors.toSet()));
    missing.forEach(member -> active.missingSinceByMachine.putIfAbsent(member.machine(), now));
    return client.query(node -> {
      if (!active.group.notes().hasEpoch(node.epoch()) && !roll.isComplete()) {
        // Machines may have tasks that the restored ledger lacks, and would run the order
        // twice.
        return Optional.of("the data of " + context.name() + " was restored or copied");
      } else if (node.links().stream().noneMatch(LinkView::up)) {
        // All local links are down, so the silence says nothing about the other machines.
        active.missingSinceByMachine.replaceAll((machine, since) -> now);
      }
      List<GroupMember> overdue =
          missing.stream()
              .filter(member ->
                  TimeUnit.NANOSECONDS.toMillis(
                          now - active.missingSinceByMachine.get(member.machine()))
                      >= timeoutMillis(node, active.group, member))
              .toList();
      return roll.firstFailure()
          .map(member -> describeFailure(node, active.group, member))
          .or(() -> describeSilence(node, active.group, overdue));
    });
  }

  /**
   * Returns how long a machine may be missing before the roll stops. Over a radio link, a head
   * signature may take a long time.
   */
  private long timeoutMillis(SwarmNode node, GroupReader group, GroupMember member) {
    if (member.isReachable() && group.objection(node, member.index()).isPresent()) {
      return Math.min(silentAfterMillis, OBJECTION_MILLIS_MAX);
    }
    if (!member.isReachable()) {
      return silentAfterMillis;
    }
    return node.links().stream()
        .mapToLong(link -> node.silenceTimeoutMillis(link.name(), silentAfterMillis))
        .max()
        .orElse(silentAfterMillis);
  }

  private static String describeFailure(SwarmNode node, GroupReader group, GroupMember member) {
    String name = node.nameOf(member.machine());
    return switch (member.state()) {
      case FAILED -> RollStop.Cause.FAILED.of(name);
      case CONTRADICTED, UNCONFIRMED ->
          name + " " + group.objection(node, member.index()).orElse(group.hook().missingProof());
      case REMOVED -> name + " was removed";
      case EXPIRED ->
          member.hasTask() ? "the task of " + name + " expired" : RollStop.Cause.EXPIRED.of(name);
      default -> "the task of " + name + " was " + member.state().status().word();
    };
  }

  private static Optional<String> describeSilence(
      SwarmNode node, GroupReader group, List<GroupMember> overdue) {
    if (overdue.isEmpty()) {
      return Optional.empty();
    }
    String names =
        MessageCatalog.joinNames(
            overdue.stream().map(member -> node.nameOf(member.machine())).toList());
    if (overdue.stream().noneMatch(GroupMember::isReachable)) {
      return Optional.of(RollStop.Cause.SILENT.of(names));
    } else if (group.objection(node, overdue.getFirst().index()).isPresent()) {
      return Optional.of(describeFailure(node, group, overdue.getFirst()));
    }
    return Optional.of(names + " " + group.hook().missingProof());
  }

  private void stop(GroupReader group, Roll roll, String cause) {
    if (group.notes().stopReason().filter(earlier -> stopStillApplies(earlier, roll)).isPresent()) {
      return;
    }
    String id = group.key().brief();
    LOG.warn("roll={} state=stopped reason=\"{}\"", id, cause);
    // Send no alert if a user cancelled the task or removed the machine. The alert is written
    // before the note, so a crash may repeat it but cannot lose it.
    if (roll.firstFailure()
        .filter(member ->
            member.state() == GroupMember.State.CANCELLED
                || member.state() == GroupMember.State.REMOVED)
        .isEmpty()) {
      String text =
          "the roll of "
              + group.plan().action()
              + " stopped: "
              + cause
              + ". See: echofield task show "
              + id;
      client.write(new RuleNotification(text, "roll").toCommand());
    }
    writer.stop(group, cause);
  }

  @Override
  public void close() {
    timer.close();
  }
}
