package io.echofield.swarmkit.feature.retention;

import io.echofield.swarmkit.api.record.RecordTypes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Writes a retention floor when enough finished tasks have accumulated: archives the entries to be
 * deleted, then signs the floor.
 *
 * <p>Only the archive and the floor are persisted, in that order, so after a crash the work simply
 * starts again. Use from one thread, which must not be the driver thread.
 */
public final class FloorWriter {
  /** A floor is due when the task count exceeds the limit by the limit divided by this number. */
  private static final int STEP_DIVISOR = 4;

  /**
   * Maximum number of tasks per floor, which bounds heap use and the size of an archive volume; a
   * longer backlog takes several floors.
   */
  private static final int TASKS_MAX = 40_000;

  /** Minimum number of entries that a floor must delete for each entry that it adds. */
  private static final int DELETION_RATIO_MIN = 2;

  /** The node that has the authority's key. */
  public interface Base {
    <T> T query(Function<SwarmNode, T> question);

    /** Runs the commands, skipping any that are no longer valid. Throws on any other refusal. */
    void write(List<Command> commands);

    /** See {@link RecordTypes#tasksToRetain}. */
    Set<TaskKey> neededTasks();

    /** Returns groups of tasks that must be deleted together or not at all. */
    default List<List<TaskKey>> groups() {
      return List.of();
    }
  }

  /** The result of one run. */
  public enum Result {
    /** Too few tasks can be deleted, or a member has not answered. */
    NOT_DUE,
    /** The work is incomplete; run again soon. */
    UNFINISHED,
    WRITTEN,
    /** The number of old entries to keep exceeds the capacity of a retention floor. */
    TOO_MANY_KEPT
  }

  private record Snapshot(Ledger ledger, Floor floor, long keepLimit, long tasks, long open) {}

  /**
   * The task counts and result after the last run, and the limit and floor for which they are
   * valid.
   */
  private record LastRun(long keepLimit, long floorNumber, long tasks, long open, Result result) {}

  private final Base base;
  private final Signer authority;
  private final Archive archive;

  private LastRun lastRun = new LastRun(0, 0, 0, 0, Result.NOT_DUE);
  private int tasksMax = TASKS_MAX;

  public FloorWriter(Base base, Signer authority, Archive archive) {
    this.base = base;
    this.authority = authority;
    this.archive = archive;
  }

  /**
   * Writes a floor if one is due.
   *
   * @throws IOException if archiving fails, in which case nothing is deleted
   */
  public Result run() throws IOException {
    // A restored base may be missing its own latest retention floors, and would then delete too
    // many tasks.
    if (base.query(
        node ->
            node.awaitsLostEntries() || node.isPruning() || !node.ledger().index().advanceAll())) {
      return Result.UNFINISHED;
    }
    Snapshot snapshot =
        base.query(node ->
            new Snapshot(
                node.ledger(),
                node.ledger().floor(),
                KeepPoll.taskLimit(node),
                node.ledger().index().taskCount(),
                node.ledger().index().openTasks()));
    boolean same =
        lastRun.keepLimit() == snapshot.keepLimit()
            && lastRun.floorNumber() == snapshot.floor().number();
    // Also check the finished tasks alone: open tasks survive one floor, and make the next one due
    // when they end.
    boolean due =
        hasGrown(snapshot, snapshot.tasks(), same ? lastRun.tasks() : 0)
            || hasGrown(
                snapshot,
                snapshot.tasks() - snapshot.open(),
                same ? lastRun.tasks() - lastRun.open() : 0);
    if (snapshot.keepLimit() == KeepPoll.ALL || !due) {
      return same ? lastRun.result() : Result.NOT_DUE;
    }
    try {
      return query(snapshot, node -> mayWrite(node, snapshot)) ? write(snapshot) : Result.NOT_DUE;
    } catch (LedgerChanged e) {
      return Result.UNFINISHED;
    }
  }

  private static boolean hasGrown(Snapshot snapshot, long tasks, long before) {
    long step = Math.max(1, Math.min(snapshot.keepLimit() / STEP_DIVISOR, TASKS_MAX * 3L / 4));
    // A few tasks that must be kept do not raise the threshold. With many, floors are still at
    // least half a step apart.
    return tasks >= Math.max(snapshot.keepLimit() + step, before + (step + 1) / 2);
  }

  /**
   * Whether this node may write a floor. A partially received floor takes precedence, unless it
   * takes so long that its author must be gone.
   */
  private static boolean mayWrite(SwarmNode node, Snapshot snapshot) {
    return node.ledger().mayWrite(node.self())
        && KeepPoll.of(node).membersWithoutAnswer().isEmpty()
        && (node.ledger().floors().awaitedParts().isEmpty()
            || snapshot.tasks() >= 2 * snapshot.keepLimit());
  }

  private Result write(Snapshot snapshot) throws IOException {
    FloorSurvey survey =
        query(snapshot, node -> new FloorSurvey(node, snapshot.keepLimit(), tasksMax));
    repeatUntilDone(snapshot, survey::scanOldEntries);
    Set<TaskKey> needed = new HashSet<>(base.neededTasks());
    repeatUntilDone(
        snapshot, node -> node.ledger().index().advanceAll() && survey.scanUnsettled(node));
    needed.addAll(survey.prerequisites);
    needed.addAll(query(snapshot, node -> KeepPoll.of(node).questions()));
    needed.addAll(query(snapshot, FloorWriter::shownFailures));
    Set<TaskKey> forgotten =
        archive.findCreateEntries(survey.unknownTasks()).stream()
            .filter(snapshot.floor()::forgets)
            .map(create -> TaskKey.of(create.id()))
            .collect(Collectors.toSet());
    survey.unknownPrerequisiteByTask.forEach((task, earlier) -> {
      if (forgotten.contains(earlier)) {
        survey.deadTasks.add(
            task, "cannot start: the swarm has forgotten the task before it; add it again");
      }
    });
    FloorDraft draft = query(snapshot, node -> new FloorDraft(node, survey, needed, forgotten));
    for (List<TaskKey> group : base.groups()) {
      if (group.stream().anyMatch(survey.hasCreateByTask::containsKey)
          && group.stream().anyMatch(key -> query(snapshot, node -> draft.wouldKeep(node, key)))) {
        draft.keep(group);
      }
    }
    long number = query(snapshot, node -> node.ledger().floors().newestNumber()) + 1;
    Result result = archiveAndSign(snapshot, draft, number);
    base.write(survey.deadTasks.cancelCommands());

    boolean written = result == Result.WRITTEN;
    if (survey.isPartial()) {
      // If nothing could be deleted, the oldest tasks may have ended after the cut-off, so widen
      // it.
      tasksMax = written ? TASKS_MAX : 2 * tasksMax;
      return written ? result : Result.UNFINISHED;
    }
    tasksMax = TASKS_MAX;
    lastRun =
        written
            ? new LastRun(
                snapshot.keepLimit(),
                number,
                snapshot.tasks() - draft.deletedTaskCount(),
                snapshot.open(),
                Result.NOT_DUE)
            : new LastRun(
                snapshot.keepLimit(),
                snapshot.floor().number(),
                snapshot.tasks(),
                snapshot.open(),
                result);
    return result;
  }

  /**
   * Returns the stalled tasks that are still shown to users. There are at most a few dozen, so a
   * wrong clock retains little.
   */
  private static List<TaskKey> shownFailures(SwarmNode node) {
    return StalledTask.all(node, node.now().wallMillis() - StalledTask.FAILED_SHOWN_MILLIS).stream()
        .map(StalledTask::task)
        .toList();
  }

  private Result archiveAndSign(Snapshot snapshot, FloorDraft draft, long number)
      throws IOException {
    Floor floor;
    try (Archive.Volume volume = archive.newVolume(number)) {
      while (!draft.isFinished()) {
        volume.add(query(snapshot, draft::next));
      }
      floor = draft.floor(number);
      long gain = floor.forgottenEntries() - snapshot.floor().forgottenEntries();
      if (draft.exceedsKeptLimit() || FloorNotes.parts(floor) > FloorNotes.PARTS_MAX) {
        return Result.TOO_MANY_KEPT;
      } else if (draft.deletedTaskCount() == 0
          || gain < DELETION_RATIO_MIN * (FloorNotes.parts(floor) + 1L)) {
        return Result.NOT_DUE;
      }
      volume.finish();
    }
    SwarmHash hash = query(snapshot, SwarmNode::hash);
    base.write(List.of(new Command.AddFloor(FloorNotes.write(floor, hash, authority))));
    return Result.WRITTEN;
  }

  private void repeatUntilDone(Snapshot snapshot, Function<SwarmNode, Boolean> step) {
    boolean done = false;
    while (!done) {
      done = query(snapshot, step);
    }
  }

  private <T> T query(Snapshot snapshot, Function<SwarmNode, T> question) {
    return base.query(node -> {
      if (!node.ledger().equals(snapshot.ledger())
          || node.isPruning()
          || node.ledger().index().isOutOfSpace()
          || !node.ledger().floor().equals(snapshot.floor())) {
        throw new LedgerChanged();
      }
      return question.apply(node);
    });
  }
}
