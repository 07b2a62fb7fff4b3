package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.feature.GroupHook;
import io.echofield.swarmkit.feature.group.GroupMember.Contact;
import io.echofield.swarmkit.feature.group.GroupMember.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Computes the state of one group from the ledger, in small steps. Later reads recompute only what
 * can still change. Use from one thread at a time, and not from the driver thread.
 */
final class GroupReader {
  /**
   * Maximum number of a task's entries that are searched for its DONE entry; enough for 255
   * attempts.
   */
  private static final int HISTORY_MAX = 1_024;

  private final NodeClient client;
  private final GroupHooks hooks;
  private final TaskEntries entries;
  private final TaskView head;
  private final GroupPlan plan;
  private final GroupHook hook;
  private final GroupNotes notes;
  private final CarriedMachines carried;
  private final Map<Author, Integer> indexByMachine = new HashMap<>();
  private List<GroupMember> members = List.of();
  private Optional<GroupReader> predecessor = Optional.empty();

  private GroupReader(
      NodeClient client, GroupHooks hooks, TaskEntries entries, TaskView head, GroupPlan plan) {
    this.client = client;
    this.hooks = hooks;
    this.entries = entries;
    this.head = head;
    this.plan = plan;
    this.hook = hooks.of(plan.action(), plan.spec(), plan.isRoll());
    this.notes = new GroupNotes(head, plan.machines().size());
    this.carried = new CarriedMachines(plan, hook, notes);
    for (int index = 0; index < plan.machines().size(); index++) {
      indexByMachine.put(plan.machines().get(index), index);
    }
  }

  /**
   * Returns a reader that has read the notes; empty if this is not the head of a complete group.
   */
  static Optional<GroupReader> of(NodeClient client, GroupHooks hooks, TaskKey key) {
    return of(client, hooks, key, new TaskEntries(Map.of()));
  }

  static Optional<GroupReader> of(
      NodeClient client, GroupHooks hooks, TaskKey key, TaskEntries entries) {
    Optional<GroupReader> reader =
        client.query(node ->
            entries
                .task(node, key)
                .flatMap(head ->
                    GroupPlan.of(head, part -> entries.task(node, part))
                        .map(plan -> new GroupReader(client, hooks, entries, head, plan))));
    reader.ifPresent(GroupReader::readNotes);
    return reader;
  }

  TaskView head() {
    return head;
  }

  TaskKey key() {
    return head.id().key();
  }

  TaskEntries entries() {
    return entries;
  }

  GroupPlan plan() {
    return plan;
  }

  GroupHook hook() {
    return hook;
  }

  GroupNotes notes() {
    return notes;
  }

  void readNotes() {
    client.repeatUntilDone(node -> notes.readNextPage(node, entries));
  }

  /** Whether the group's creator has no work left for the group. */
  boolean isFinished() {
    return notes.isEnded() || (!plan.isRoll() && notes.tasks().size() == plan.machines().size());
  }

  /** Returns the head, its parts and the tasks of the machines. */
  List<TaskKey> tasks() {
    List<TaskKey> all = new ArrayList<>(notes.tasks());
    all.addAll(client.query(node -> GroupPlan.tasks(head, part -> entries.task(node, part))));
    return all;
  }

  /** Reads new notes and returns the current state of all machines. */
  Roll read() {
    readNotes();
    if (!isFinished()) {
      predecessor().ifPresent(GroupReader::readNotes);
    }
    List<GroupMember> now = new ArrayList<>();
    long nowMillis = System.currentTimeMillis();
    client.forEachSlice(
        IntStream.range(0, plan.machines().size()).boxed().toList(),
        (node, slice) -> slice.forEach(index -> now.add(member(node, index, nowMillis))));
    members = now;
    Set<Integer> skipped =
        now.stream().map(GroupMember::index).filter(notes::isSkipped).collect(Collectors.toSet());
    return new Roll(plan.batch(), plan.reachableCount(), now, skipped);
  }

  /** Returns a machine's task, once it has arrived here. Call on the driver thread. */
  Optional<TaskView> task(SwarmNode node, int index) {
    return notes
        .task(index)
        .flatMap(key -> entries.task(node, key))
        .filter(task -> task.accepted() && task.creator().equals(head.creator()))
        .filter(task -> task.body().salt().equals(GroupTasks.salt(key(), index)));
  }

  boolean includes(Author machine) {
    return indexByMachine.containsKey(machine);
  }

  /** Like {@link #task}, but looks up the task by machine. */
  Optional<TaskView> taskOf(SwarmNode node, Author machine) {
    return Optional.ofNullable(indexByMachine.get(machine)).flatMap(index -> task(node, index));
  }

  /** Returns the group that this group runs after, if any. */
  Optional<GroupReader> predecessor() {
    predecessor = predecessor.or(() -> plan.after().flatMap(id -> of(client, hooks, id.key())));
    return predecessor;
  }

  /**
   * Returns the prerequisite of a machine's task. Call on the driver thread, after {@link #read}.
   */
  Optional<TaskId> prerequisite(SwarmNode node, int index) {
    return task(node, index)
        .map(TaskView::prerequisite)
        .orElseGet(() ->
            predecessor.isEmpty()
                ? plan.after()
                : predecessor.get().taskOf(node, plan.machines().get(index)).map(TaskView::id));
  }

  private GroupMember member(SwarmNode node, int index, long nowMillis) {
    Author machine = plan.machines().get(index);
    boolean wasDone = index < members.size() && members.get(index).state() == State.DONE;
    Contact contact = carried.contact(node, index, nowMillis);
    State state = wasDone ? State.DONE : state(node, index, contact);
    boolean isRemoved =
        (state.isOpen() || state == State.EXPIRED) && node.roster().member(machine).isEmpty();
    return new GroupMember(
        index, machine, isRemoved ? State.REMOVED : state, notes.task(index).isPresent(), contact);
  }

  private State state(SwarmNode node, int index, Contact contact) {
    Optional<TaskView> found = task(node, index);
    if (found.isEmpty()) {
      return notes.cancelReason().isPresent()
          ? State.CANCELLED
          : stateOfWaiting(node, index, contact);
    }
    TaskView task = found.get();
    Optional<Entry> report = hook.report(task);
    if (report.isPresent()) {
      return node.ledger().isVerified(report.get()) ? State.DONE : State.UNCONFIRMED;
    }
    return switch (task.status()) {
      case DONE -> isConfirmed(node, task) ? checked(node, index) : State.UNCONFIRMED;
      case CANCELLED -> stateOfCancelled(task.reason());
      case RUNNING -> State.RUNNING;
      case FAILED -> task.isSettled() ? State.FAILED : stateOfWaiting(node, index, contact);
      case OPEN, CLAIMED -> stateOfWaiting(node, index, contact);
    };
  }

  private State checked(SwarmNode node, int index) {
    if (objection(node, index).isEmpty()) {
      return State.DONE;
    }
    boolean isGivenUp =
        notes.stopReason().isPresent()
            || notes.cancelReason().isPresent()
            || notes.isSkipped(index);
    if (isGivenUp) {
      return State.CONTRADICTED;
    }
    return notes.isEnded() ? State.DONE : State.UNCONFIRMED;
  }

  /** Whether this is a roll whose hook may object to results. */
  boolean checksResults() {
    return plan.isRoll() && hook.proof() == GroupHook.Proof.CHECKED_RESULT;
  }

  /**
   * Returns the hook's reason for rejecting a machine's result, if any. Confined to the driver
   * thread.
   */
  Optional<String> objection(SwarmNode node, int index) {
    if (!checksResults() || notes.isChecked(index)) {
      return Optional.empty();
    }
    return task(node, index)
        .flatMap(GroupDocuments::result)
        .flatMap(result -> hook.objection(node, plan.machines().get(index), result));
  }

  boolean needsInput() {
    return hook.inputName().isPresent();
  }

  boolean isInput(TaskView task, int index) {
    return hook.isInput(task, plan.machines().get(index));
  }

  /**
   * Returns an unfinished transfer of input from this node to the machine, if any. Confined to the
   * driver thread.
   */
  Optional<TaskView> pendingPackage(SwarmNode node, int index) {
    return !needsInput() || notes.task(index).isPresent()
        ? Optional.empty()
        : node.transfers().stream()
            .filter(put -> isInput(put, index))
            .filter(put -> put.body().after().isEmpty() || put.status() == TaskStatus.RUNNING)
            .min(Comparator.comparing((TaskView put) -> put.create().hlc()));
  }

  private boolean isConfirmed(SwarmNode node, TaskView task) {
    if (!plan.isRoll() || hook.proof() == GroupHook.Proof.REPORT) {
      return !plan.isRoll();
    }
    // Search the history, not the live set, where a forged DONE may displace the real one.
    return entries.history(node, task.id().key(), 0, HISTORY_MAX).stream()
        .map(StoredEntry::entry)
        .filter(entry -> task.target().equals(Optional.of(entry.author())))
        .filter(entry ->
            entry.body() instanceof Body.Life life
                && life.phase() == Phase.DONE
                && life.gen() == task.gen())
        .anyMatch(entry -> node.ledger().isVerified(entry));
  }

  private State stateOfCancelled(String reason) {
    return switch (CancelReason.read(reason)) {
      case EXPIRED -> State.EXPIRED;
      case REMOVED, TARGET_REMOVED -> State.REMOVED;
      case BLOCKED -> plan.after().isPresent() ? State.BLOCKED : State.CANCELLED;
      default -> ReplacedRoll.isFailureReason(reason) ? State.FAILED : State.CANCELLED;
    };
  }

  private State stateOfWaiting(SwarmNode node, int index, Contact contact) {
    Author machine = plan.machines().get(index);
    boolean isCarried = contact == Contact.CARRIED;
    boolean isUnderWay = isCarried && notes.task(index).isPresent();
    if (plan.isExpired() && (!isUnderWay || carried.hasNewsSinceExpiry(node, machine))) {
      return State.EXPIRED;
    } else if (pendingPackage(node, index).isPresent() && !isCarried) {
      return State.RECEIVING;
    } else if (plan.after().isEmpty()) {
      return State.WAITING;
    }
    Optional<TaskId> after = prerequisite(node, index);
    if (after.isEmpty()) {
      boolean isGivenUp =
          predecessor
              .filter(group -> group.notes.cancelReason().isPresent() || group.isFinished())
              .isPresent();
      return isGivenUp ? State.BLOCKED : State.BEHIND;
    }
    return node.ledger()
        .task(after.get().key())
        .filter(first -> first.isSettled() && first.status() != TaskStatus.DONE)
        // A machine whose input transfer failed must still get its task, because only a task can
        // stop the roll.
        .filter(first -> notes.task(index).isPresent() || !isInput(first, index))
        .filter(first -> !isReplaced(node, first, index))
        .map(first -> State.BLOCKED)
        .orElse(State.WAITING);
  }

  /** Returns how long to wait if the roll stopped at a silent machine that may be rolling back. */
  Optional<String> rollbackWait() {
    return notes.stopReason().filter(RollStop.Cause.SILENT::matches).isPresent()
        ? hook.rollbackTime().map(time -> time.toMinutes() + " minutes")
        : Optional.empty();
  }

  /**
   * Whether a later put has replaced an input. A repeated command adds its puts before the roll
   * that replaces this one, which must not stop in between.
   */
  private boolean isReplaced(SwarmNode node, TaskView input, int index) {
    String path = input.spec().parameters().getOrDefault("path", "");
    return input.status() == TaskStatus.CANCELLED
        && isInput(input, index)
        && node.transfers().stream()
            .anyMatch(put ->
                isInput(put, index)
                    && !put.id().equals(input.id())
                    && path.equals(put.spec().parameters().get("path")));
  }

  /**
   * Returns the unfinished transfers of input from this node to the machine. Of several to one
   * path, only the newest matters. Confined to the driver thread.
   */
  Stream<TaskView> openInputs(SwarmNode node, int index) {
    if (!needsInput()) {
      return Stream.empty();
    }
    Map<String, TaskView> newestByPath = new TreeMap<>();
    node.transfers().stream()
        .filter(put -> isInput(put, index))
        .sorted(Comparator.comparing((TaskView put) -> put.create().hlc()))
        .forEachOrdered(
            put -> newestByPath.put(put.spec().parameters().getOrDefault("path", ""), put));
    return newestByPath.values().stream();
  }
}
