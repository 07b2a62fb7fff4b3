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
  private static final int GAIN_MIN = 2;

  /** The node that has the authority's key. */
  public interface Base {
    <T> T ask(Function<SwarmNode, T> question);

    /** Runs commands; one that is no longer legal is left out, any other refusal throws. */
    void write(List<Command> commands);

    /** See {@link RecordTypes#tasksToRetain}. */
    Set<TaskKey> neededTasks();

    /** Returns lists of tasks that are forgotten together or not at all. */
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
    /** More old entries must stay than a floor can list. */
    TOO_MANY_KEPT
  }

  private record Start(Ledger ledger, Floor floor, long keep, long tasks, long open) {}

  /**
   * The task counts and result after the last run, and the limit and floor for which they are
   * valid.
   */
  private record Rest(long keep, long floorNumber, long tasks, long open, Result result) {}

  private final Base base;
  private final Signer authority;
  private final Archive archive;

  private Rest rest = new Rest(0, 0, 0, 0, Result.NOT_DUE);
  private int tasksMax = TASKS_MAX;

  public FloorWriter(Base base, Signer authority, Archive archive) {
    this.base = base;
    this.authority = authority;
    this.archive = archive;
  }

  /**
   * Writes a floor if one is due.
   *
   * @throws IOException if the archive fails; nothing is forgotten then
   */
  public Result run() throws IOException {
    // A restored base may lack its own later floors, and would forget more than was asked.
    if (base.ask(
        node ->
            node.awaitsLostEntries() || node.isPruning() || !node.ledger().index().advanceAll())) {
      return Result.UNFINISHED;
    }
    Start start =
        base.ask(
            node ->
                new Start(
                    node.ledger(),
                    node.ledger().floor(),
                    KeepPoll.tasks(node),
                    node.ledger().index().taskCount(),
                    node.ledger().index().openTasks()));
    boolean same = rest.keep() == start.keep() && rest.floorNumber() == start.floor().number();
    // Also check the finished tasks alone: open tasks survive one floor, and make the next one due
    // when they end.
    boolean due =
        hasGrown(start, start.tasks(), same ? rest.tasks() : 0)
            || hasGrown(start, start.tasks() - start.open(), same ? rest.tasks() - rest.open() : 0);
    if (start.keep() == KeepPoll.ALL || !due) {
      return same ? rest.result() : Result.NOT_DUE;
    }
    try {
      return ask(start, node -> mayWrite(node, start)) ? write(start) : Result.NOT_DUE;
    } catch (LedgerChanged e) {
      return Result.UNFINISHED;
    }
  }

  private static boolean hasGrown(Start start, long tasks, long before) {
    long step = Math.max(1, Math.min(start.keep() / STEP_DIVISOR, TASKS_MAX * 3L / 4));
    // A few tasks that must be kept do not raise the threshold. With many, floors are still at
    // least half a step apart.
    return tasks >= Math.max(start.keep() + step, before + (step + 1) / 2);
  }

  /**
   * Whether this node may write a floor. A partially received floor takes precedence, unless it
   * takes so long that its author must be gone.
   */
  private static boolean mayWrite(SwarmNode node, Start start) {
    return node.ledger().mayWrite(node.self())
        && KeepPoll.of(node).membersWithoutAnswer().isEmpty()
        && (node.ledger().floors().awaitedParts().isEmpty() || start.tasks() >= 2 * start.keep());
  }

  private Result write(Start start) throws IOException {
    FloorSurvey survey = ask(start, node -> new FloorSurvey(node, start.keep(), tasksMax));
    untilTrue(start, survey::nextOld);
    Set<TaskKey> needed = new HashSet<>(base.neededTasks());
    untilTrue(start, node -> node.ledger().index().advanceAll() && survey.nextUnsettled(node));
    needed.addAll(survey.awaited);
    needed.addAll(ask(start, node -> KeepPoll.of(node).questions()));
    needed.addAll(ask(start, FloorWriter::shownFailures));
    Set<TaskKey> forgotten =
        archive.creates(survey.unknown()).stream()
            .filter(start.floor()::forgets)
            .map(create -> TaskKey.of(create.id()))
            .collect(Collectors.toSet());
    survey.behindUnknown.forEach(
        (task, earlier) -> {
          if (forgotten.contains(earlier)) {
            survey.dead.add(
                task, "cannot start: the swarm has forgotten the task before it; add it again");
          }
        });
    FloorDraft draft = ask(start, node -> new FloorDraft(node, survey, needed, forgotten));
    for (List<TaskKey> group : base.groups()) {
      if (group.stream().anyMatch(survey.keys::containsKey)
          && group.stream().anyMatch(key -> ask(start, node -> draft.keeps(node, key)))) {
        draft.keep(group);
      }
    }
    long number = ask(start, node -> node.ledger().floors().newestNumber()) + 1;
    Result result = sign(start, draft, number);
    base.write(survey.dead.cancels());

    boolean written = result == Result.WRITTEN;
    if (survey.isPartial()) {
      // If nothing could be deleted, the oldest tasks may have ended after the cut-off, so widen
      // it.
      tasksMax = written ? TASKS_MAX : 2 * tasksMax;
      return written ? result : Result.UNFINISHED;
    }
    tasksMax = TASKS_MAX;
    rest =
        written
            ? new Rest(
                start.keep(),
                number,
                start.tasks() - draft.goingTasks(),
                start.open(),
                Result.NOT_DUE)
            : new Rest(start.keep(), start.floor().number(), start.tasks(), start.open(), result);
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

  private Result sign(Start start, FloorDraft draft, long number) throws IOException {
    Floor floor;
    try (Archive.Volume volume = archive.begin(number)) {
      while (!draft.isOver()) {
        volume.add(ask(start, draft::next));
      }
      floor = draft.floor(number);
      long gain = floor.forgottenEntries() - start.floor().forgottenEntries();
      if (draft.listsTooMany() || FloorNotes.parts(floor) > FloorNotes.PARTS_MAX) {
        return Result.TOO_MANY_KEPT;
      } else if (draft.goingTasks() == 0 || gain < GAIN_MIN * (FloorNotes.parts(floor) + 1L)) {
        return Result.NOT_DUE;
      }
      volume.finish();
    }
    SwarmHash hash = ask(start, SwarmNode::hash);
    base.write(List.of(new Command.AddFloor(FloorNotes.write(floor, hash, authority))));
    return Result.WRITTEN;
  }

  private void untilTrue(Start start, Function<SwarmNode, Boolean> step) {
    boolean done = false;
    while (!done) {
      done = ask(start, step);
    }
  }

  private <T> T ask(Start start, Function<SwarmNode, T> question) {
    return base.ask(
        node -> {
          if (!node.ledger().equals(start.ledger())
              || node.isPruning()
              || node.ledger().index().isOutOfSpace()
              || !node.ledger().floor().equals(start.floor())) {
            throw new LedgerChanged();
          }
          return question.apply(node);
        });
  }
}
