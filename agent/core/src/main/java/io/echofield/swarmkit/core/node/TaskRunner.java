package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.ArrivingFloors;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.core.ledger.Upgrades;
import io.echofield.swarmkit.core.node.claim.ClaimPlanner;
import io.echofield.swarmkit.core.node.claim.LeaseTable;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.node.claim.RestoreGate;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs the due tasks of this node one after the other, and its orders in the same way beside them.
 * Each start is durable before its action.
 *
 * <p>{@link TargetedTasks} decides the next step of a targeted task, {@link ClaimPlanner} that of
 * an any-node task. This class keeps the order and carries the steps out. One thread.
 */
final class TaskRunner {
  /**
   * Most due tasks examined in one event, and most tasks of the ledger searched for due ones; the
   * next event continues.
   */
  static final int LOOKED_AT_MAX = 256;

  /** The same for events other than ticks, as long as more tasks than that are left. */
  private static final int LOOKED_AT_BESIDE_MAX = 4;

  /**
   * Waiting tasks are examined again after this pause, because the gate's answer may depend on the
   * time. Of more than {@value #LOOKED_AT_MAX} due tasks only a sample is, and the others of a kind
   * once the answer for its first one has changed.
   */
  static final long LOOK_AGAIN_MILLIS = 1_000;

  /** The reasons that {@code BacklogGate} gives. */
  private static final List<WaitCode> BACKLOG =
      List.of(
          WaitCode.WAIT_AT_LIMIT,
          WaitCode.WAIT_CATCH_UP,
          WaitCode.WAIT_GATEWAY,
          WaitCode.WAIT_REST_OF_FILE,
          WaitCode.WAIT_FIRST_SYNC,
          WaitCode.WAIT_LINK_BACK);

  /** A task that stands for its kind, and why it waited. */
  private record Sampled(String kind, Optional<Reason> reason) {}

  /** Writes the entries that the runner decides on. */
  interface Steps {
    void write(TaskView task, Body body);
  }

  // fixed
  private final NodeContext node;
  private final TargetedTasks bound;
  private final ClaimPlanner claims;
  private final RestoreGate restore;
  private final OrphanedTasks orphans;
  private final LeaseTable leases;
  private final RepairRecorder repairs;
  private final Steps steps;
  // durable: the keys
  private final DueTasks due;
  // while the process runs
  private final SortedMap<TaskKey, Reason> waiting = new TreeMap<>();
  private Reason lastReason = WaitCode.WAIT_BUSY.reason();
  private final Approvals approvals = new Approvals();
  private final OpenTransfers transfers = new OpenTransfers();
  private final RunningActions running;
  private final SortedMap<TaskKey, Sampled> sample = new TreeMap<>();
  private boolean adopted;
  private boolean seeking;
  private boolean backlog;
  private Optional<TaskKey> soughtTo = Optional.empty();
  private long lookAgainMono = Long.MIN_VALUE;

  TaskRunner(NodeContext node, RepairRecorder repairs, Steps steps, List<TaskKey> due) {
    this.node = node;
    ExecutionGate gate =
        (asked, self, roster, wallMillis) ->
            node.parts.gate().judge(approvals.with(asked), self, roster, wallMillis);
    this.leases = new LeaseTable(node.settings.leaseMillis());
    this.claims = new ClaimPlanner(node, gate, leases);
    this.bound = new TargetedTasks(node, gate, repairs, claims.backlog());
    this.restore = new RestoreGate(node, claims.backlog());
    this.orphans = new OrphanedTasks(node, claims.backlog(), steps);
    this.repairs = repairs;
    this.steps = steps;
    this.due = new DueTasks(due);
    this.running = new RunningActions(node, this.due);
  }

  /** Call when a task changed. It becomes due if it concerns this node and is not settled. */
  void changed(TaskKey key) {
    if (isHeapFull() && due.restored(key) && toDo(key).isEmpty()) {
      settle(key);
    } else if (due.contains(key)) {
      due.look(key);
    } else {
      toDo(key).ifPresent(this::becomesDue);
    }
    due.lookBehind(key);
    if (runs(key)) {
      running.stopCancelled();
    }
  }

  /**
   * Call after {@link #changed} with the entry that changed the task.
   *
   * @param from the link over which it came
   * @param foreign whether another process wrote it
   */
  void merged(TaskKey key, Entry entry, Optional<LinkName> from, boolean foreign) {
    if (due.contains(key)) {
      toDo(key)
          .filter(task -> task.target().isEmpty() && !task.settled())
          .ifPresent(task -> claims.merged(task, entry, from, foreign));
    }
  }

  /** Returns what decides about any-node tasks. */
  ClaimPlanner claims() {
    return claims;
  }

  RestoreGate restore() {
    return restore;
  }

  /** Examines the claims that wait to settle: a peer has shown what it holds. */
  void receiptMayHaveCome() {
    leases.notStarted().stream()
        .filter(
            key -> waitingFor(key).filter(why -> why.is(WaitCode.WAIT_OTHER_CLAIMS)).isPresent())
        .forEach(due::look);
  }

  /**
   * Lets a task of another node run here, as this node's owner wishes.
   *
   * @return whether it was not approved before
   */
  boolean approveHere(TaskView task) {
    boolean given = approvals.give(task);
    changed(task.id().key());
    return given;
  }

  /**
   * Returns the task if it concerns this node and is not settled, or this node must report its end.
   */
  private Optional<TaskView> toDo(TaskKey key) {
    return node.ledger
        .task(key)
        .filter(
            task ->
                task.settled()
                    ? Cancelling.lacksEnd(task) && task.holder().equals(Optional.of(node.self))
                    : concerns(task));
  }

  private void becomesDue(TaskView task) {
    if (!hasMany() && node.parts.gate().isOrder(task)) {
      // An earlier order may have got its script since it was last examined.
      waiting(WaitCode.WAIT_MACHINE).forEach(due::look);
    }
    due.put(task);
    node.out.due(task.id().key(), true);
  }

  /**
   * Examines all due tasks after the roster changed.
   *
   * @param reopens whether other entries are accepted now, so that a settled task may be open again
   *     and all tasks must be searched
   */
  void rosterChanged(boolean reopens) {
    lookAgain();
    if (reopens) {
      seeking = true;
      soughtTo = Optional.empty();
    } else if (!seeking) {
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /** Searches the next part of the ledger for due tasks. */
  private void seek(Now now) {
    if (!node.ledger.isSmall() && !node.ledger.listNext() && !node.ledger.lacksRoom()) {
      return;
    }
    List<TaskKey> page = node.ledger.mayBeUnsettled(soughtTo, tickTasks());
    for (TaskKey key : page) {
      if (!due.contains(key)) {
        toDo(key).ifPresent(task -> found(task, now));
      } else if (hasMany() && node.ledger.isSmall()) {
        due.look(key);
      }
    }
    if (page.size() == tickTasks()) {
      soughtTo = Optional.of(page.get(page.size() - 1));
    } else {
      seeking = false;
      if (hasMany() && !node.ledger.isSmall()) {
        // The search has left out due tasks that are settled now.
        due.lookAtAll();
      }
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /**
   * Other nodes may have claimed a task that was due for long, so it is not claimed immediately.
   */
  private void found(TaskView task, Now now) {
    claims.found(task, now);
    becomesDue(task);
  }

  /**
   * Examines all due tasks again, because something changed that the gate considers, or because a
   * new key verifies more entries. New keys appear only in an open swarm, where no tasks of others
   * run, so settled tasks are not affected.
   */
  void lookAgain() {
    if (hasMany()) {
      lookAtSample();
    } else {
      due.lookAtAll();
    }
  }

  private void lookAtSample() {
    due.lookAtSample().forEach((key, kind) -> sample.put(key, new Sampled(kind, waitingFor(key))));
  }

  /** Returns how many tasks a tick reads: those of a large ledger come from the disk. */
  private int tickTasks() {
    return node.ledger.isSmall() ? LOOKED_AT_MAX : LOOKED_AT_MAX / 2;
  }

  private boolean hasMany() {
    return due.size() > LOOKED_AT_MAX;
  }

  /** Examines the waiting tasks again from time to time. */
  void timePassed(Now now) {
    if (now.monoMillis() < lookAgainMono) {
      return;
    }
    lookAgainMono = now.monoMillis() + LOOK_AGAIN_MILLIS * (1 + due.kinds() / LOOKED_AT_MAX);
    running.stopCancelled();
    if (hasMany()) {
      lookAtSample();
    } else {
      waiting.keySet().forEach(due::look);
    }
  }

  /** Call before each event. Gives up claims whose lease has ended, even if a clock steps back. */
  void at(Now now) {
    for (TaskKey key : leases.notStarted()) {
      if (!due.contains(key)) {
        claims.drop(key); // a failed commit took the task back, and it may never be due again
      } else if (leases.held(key).filter(claim -> leases.lost(claim, now)).isPresent()) {
        leases.expire(key);
        due.look(key);
      }
    }
  }

  /** Returns why a due task does not run; empty if it is not waiting. */
  Optional<Reason> waitingFor(TaskKey key) {
    return isHeapFull() && due.restored(key)
        ? Optional.of(WaitCode.WAIT_AT_LIMIT.reason())
        : Optional.ofNullable(waiting.get(key));
  }

  /** Returns tasks that wait for this reason, at most {@value #LOOKED_AT_MAX}. */
  List<TaskKey> waiting(WaitCode code) {
    return (hasMany() ? due.ofKinds(code.name() + " ") : waiting.keySet().stream())
        .filter(key -> waitingFor(key).filter(reason -> reason.is(code)).isPresent())
        .limit(LOOKED_AT_MAX)
        .toList();
  }

  /** Returns which node holds an any-node task; empty if none does. */
  Optional<LeaseView> lease(TaskKey key, Now now) {
    return node.ledger.task(key).flatMap(task -> claims.lease(task, runs(task), now));
  }

  List<TaskView> transfers() {
    return transfers.list();
  }

  /** Returns whether a task of this node may run now. */
  ExecutionGate.Verdict judge(TaskView task, Now now) {
    ExecutionGate.Asked asked = approvals.with(ExecutionGate.Asked.of(task));
    return node.parts.gate().judge(asked, node.self, node.roster, now.wallMillis());
  }

  int dueCount() {
    return due.size();
  }

  /** Returns the due tasks that may have this action, in the order of keys. */
  List<TaskKey> dueTasks(ActionName action) {
    return due.keys(action, !isHeapFull());
  }

  /** Takes over from an earlier core of this process, with the jobs that still run. */
  void resume(TaskRunner earlier, List<Job.RunRemedy> jobs) {
    // A failed commit may have taken the resumed jobs back.
    adopted = earlier.adopted && earlier.running.any() == !jobs.isEmpty();
    jobs.forEach(running::keep);
    leases.resume(earlier.leases, jobs.stream().map(job -> job.task().key()).toList());
    claims.resume(earlier.claims);
    restore.resume(earlier.restore);
  }

  /** Call when a job ended. Returns its run, if it was running. */
  Optional<RunningActions.Run> ended(TaskKey job, int gen, int term) {
    Optional<RunningActions.Run> run = running.end(job, gen, term);
    run.flatMap(RunningActions.Run::task)
        .ifPresent(
            key -> {
              leases.drop(key);
              due.look(key);
              if (!due.contains(key)) {
                claims.drop(key);
              }
            });
    return run;
  }

  RunningActions running() {
    return running;
  }

  /** Whether an action runs or may start immediately. */
  boolean busy() {
    return running.any() || wantsPump() || claims.busy();
  }

  /** Whether {@link #pump} has something to do immediately. */
  private boolean wantsPump() {
    return seeking
        || mayPlace()
        || due.anyToLook()
        || (due.anyOrder() && running.isFree(true))
        || (due.anyReady(claims.room()) && running.isFree(false));
  }

  /** Returns when {@link #pump} has something to do next. */
  long wakeMono(long nowMono) {
    long gates = Math.min(claims.backlog().wakeMono(nowMono), restore.wakeMono(nowMono));
    return wantsPump() ? nowMono : Math.min(due.ringsMono(), gates);
  }

  /** Starts the next task if one may run, and takes all other steps that are due. */
  void pump(Now now, boolean tick) {
    if (!adopted) {
      adopted = true;
      node.parts.gate().resumable().forEach(job -> adopt(job, now));
      running.stopCancelled();
    }
    due.ring(now.monoMillis());
    if (claims.backlog().update()) {
      BACKLOG.forEach(code -> due.lookAtKinds(code.name() + " "));
    }
    if (restore.update()) {
      due.lookAtKinds(WaitCode.WAIT_RESTORED.name() + " ");
    }
    // Else each of the hundreds of events that wait for the node would work on the backlog.
    boolean whole = tick || !backlog || node.ledger.isSmall();
    if (seeking && whole) {
      seek(now);
    }
    for (int looked = 0; looked < (whole ? tickTasks() : LOOKED_AT_BESIDE_MAX); looked++) {
      Optional<TaskKey> next = next();
      if (next.isEmpty()) {
        backlog = seeking;
        return;
      }
      lookAt(next.get(), now);
    }
    backlog = true;
  }

  /**
   * Awaits an action that outlived an earlier session, before any other can start. That of a rule
   * is judged by the rule's condition instead.
   */
  private void adopt(Job.RunRemedy job, Now now) {
    TaskKey key = job.task().key();
    if (running.of(key).isPresent()) {
      return;
    } else if (job.term() == Job.RunRemedy.NO_TASK) {
      running.start(job);
      return;
    }
    Optional<TaskView> task =
        other(job.task())
            .filter(one -> one.status() == TaskStatus.RUNNING || Cancelling.lacksEnd(one))
            .filter(one -> repairs.episode(one).isEmpty())
            .filter(one -> one.gen() == job.gen() && one.term() == job.term())
            .filter(one -> one.target().or(one::holder).equals(Optional.of(node.self)));
    if (task.isEmpty()) {
      return;
    }
    if (task.get().target().isEmpty()) {
      leases.claimed(key, job.gen(), job.term(), claims.hasRadio(), false, now);
      leases.started(key);
    }
    running.start(job);
  }

  private boolean isHeapFull() {
    return node.limits.isFull(Resource.HEAP);
  }

  /**
   * A restored task needs a quarter of its heap until it has a place, so a full heap gives none.
   */
  private boolean mayPlace() {
    return !due.allPlaced() && !isHeapFull();
  }

  /** Returns a task of this node's rules that has no place yet; it does not wait for the heap. */
  private Optional<TaskKey> unplacedRepair() {
    return repairs.healer().episodes().stream()
        .flatMap(episode -> episode.task().stream())
        .filter(due::restored)
        .findFirst();
  }

  private Optional<TaskKey> next() {
    // All tasks get their places first, so that they start in order. On a heap that may be too
    // small for all, each is examined at once, because that takes further heap.
    boolean scarce = node.limits.high(Resource.HEAP).isPresent();
    if (mayPlace() && !(scarce && due.anyToLook())) {
      return due.unplaced();
    } else if (due.anyToLook()) {
      return due.next();
    } else if (!due.allPlaced() && unplacedRepair().isPresent()) {
      return unplacedRepair();
    } else if (due.anyOrder() && running.isFree(true)) {
      return due.nextOrder();
    }
    return running.isFree(false) ? due.nextReady(claims.room()) : Optional.empty();
  }

  private void lookAt(TaskKey key, Now now) {
    waiting.remove(key);
    examine(key, now);
    // While another action runs, the gate was not asked.
    if (sample.containsKey(key) && !due.awaitsHands(key)) {
      Sampled before = sample.remove(key);
      if (!before.reason().equals(waitingFor(key))) {
        due.lookAtAll(before.kind());
      }
    }
  }

  private void examine(TaskKey key, Now now) {
    Optional<TaskView> task = toDo(key);
    if (task.isEmpty()) {
      settle(key);
    } else if (due.misplaced(task.get())) {
      if (due.restored(key)) {
        claims.found(task.get(), now);
      }
      due.put(task.get());
    } else {
      boolean order =
          node.parts.gate().isOrder(task.get()) && repairs.episode(task.get()).isEmpty();
      follow(key, task.get(), order, orphans.look(task.get(), look(task.get(), order, now)));
    }
  }

  private void settle(TaskKey key) {
    orphans.drop(key);
    transfers.remove(key);
    if (due.drop(key)) {
      node.out.due(key, false);
    }
    // While its action still runs, the lease is kept.
    if (!runs(key)) {
      claims.drop(key);
    }
  }

  private NextStep look(TaskView task, boolean order, Now now) {
    if (!task.counts() || task.collision()) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(
          (task.collision() ? WaitCode.WAIT_SAME_ID : WaitCode.WAIT_UNVERIFIED).reason());
    }
    if (!node.ledger.mayWrite(node.self)) {
      return new NextStep.Waits(WaitCode.WAIT_NO_MEMBER.reason());
    }
    if (!runs(task) && awaitsFloor(task)) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(WaitCode.WAIT_FLOOR.reason());
    }
    if (task.settled()) {
      return cancelled(task, now);
    }
    if (!takesPart(task)) {
      return undone(task)
          .<NextStep>map(first -> new NextStep.Behind(behind(first), first))
          .orElseGet(NextStep.Rests::new);
    }
    Optional<Reason> restored =
        restore
            .holds(task)
            .filter(
                any -> task.target().isPresent() && !runs(task) && repairs.episode(task).isEmpty());
    if (restored.isPresent()) {
      transfers.remove(task.id().key());
      return new NextStep.Waits(restored.get());
    }
    boolean isTransfer = TransferKind.of(task).isPresent();
    if (isTransfer) {
      transfers.put(task);
      if (!task.target().equals(Optional.of(node.self))) {
        undone(task).ifPresent(first -> due.behind(task.id().key(), first));
        return new NextStep.Rests();
      }
    }
    Optional<TaskId> earlier = undone(task).or(() -> arrivingPackage(task));
    boolean begun = task.status() == TaskStatus.CLAIMED || task.status() == TaskStatus.RUNNING;
    if (earlier.isPresent() && !begun) {
      return new NextStep.Behind(behind(earlier.get()), earlier.get());
    }
    if (isTransfer) {
      // It is no job: the shell finds it among the open transfers, and ends it by a command.
      NextStep step = bound.look(task, true, true, now);
      return step instanceof NextStep.Starts starts ? new NextStep.Writes(starts.life()) : step;
    }
    return task.target().isPresent()
        ? bound.look(task, running.isFree(order), runs(task), now)
        : claims.look(task, running.isFree(order), runs(task), now);
  }

  /**
   * Reports the end of a cancelled attempt that an earlier process started. Only an agent knows
   * that it has ended.
   */
  private NextStep cancelled(TaskView task, Now now) {
    boolean mayRun =
        runs(task)
            || (judge(task, now) instanceof ExecutionGate.Wait wait
                && wait.reason().is(WaitCode.WAIT_NO_AGENT));
    return mayRun
        ? new NextStep.Rests()
        : new NextStep.Writes(TaskSteps.failed(task.gen(), task.term(), TaskSteps.INTERRUPTED));
  }

  /** Whether a floor has closed a task, or may have (O-6). */
  private boolean awaitsFloor(TaskView task) {
    Entry create = task.create();
    ArrivingFloors floors = node.ledger.floors();
    boolean own = node.own.wroteSinceStart(create) || repairs.episode(task).isPresent();
    return node.ledger.floor().forgets(create)
        || (!own && (floors.sum().forgets(create) || floors.mayCover(create)));
  }

  /** Returns the task that must be done before this one, if it is not done yet. */
  private Optional<TaskId> undone(TaskView task) {
    return task.after()
        .filter(id -> other(id).filter(t -> t.status() == TaskStatus.DONE).isEmpty());
  }

  /** Returns a put that an upgrade waits for, so that other orders can run meanwhile (G-7). */
  private Optional<TaskId> arrivingPackage(TaskView task) {
    return !task.body().action().equals(Upgrades.ACTION)
        ? Optional.empty()
        : transfers.list().stream()
            .filter(put -> Upgrades.bringsPackage(put, node.self) && undone(put).isEmpty())
            .map(TaskView::id)
            .filter(id -> other(id).filter(put -> !put.settled()).isPresent())
            .findFirst();
  }

  private Reason behind(TaskId earlier) {
    return other(earlier)
        .map(task -> WaitCode.WAIT_EARLIER.reason().with("status", task.status().word()))
        .orElseGet(WaitCode.WAIT_EARLIER_UNKNOWN::reason)
        .with("earlier", earlier.key().brief());
  }

  private Optional<TaskView> other(TaskId id) {
    return node.ledger.task(id.key()).filter(task -> task.id().equals(id));
  }

  /** Carries out a task's next step. */
  private void follow(TaskKey key, TaskView task, boolean order, NextStep look) {

    if (look instanceof NextStep.Waits waits) {
      waits(key, waits.reason());
    } else if (look instanceof NextStep.Asks asks) {
      waits(key, asks.reason());
      if (!RepairNote.asked(task).equals(Optional.of(asks.action().text()))) {
        // All nodes show it, so that people find it wherever they look.
        steps.write(task, new Body.Note(RepairNote.asks(asks.action())));
      }
    } else if (look instanceof NextStep.WaitsUntil waits) {
      waits(key, waits.reason());
      due.wake(key, waits.mono());
    } else if (look instanceof NextStep.Behind behind) {
      waits(key, behind.reason());
      due.behind(key, behind.earlier());
    } else if (look instanceof NextStep.WaitsForOtherAction needs) {
      due.await(key, order ? DueTasks.For.ORDER : DueTasks.For.HANDS);
      due.wake(key, needs.mono());
    } else if (look instanceof NextStep.WaitsForClaimLimit needs) {
      waits(key, needs.reason());
      due.await(key, order && !running.isFree(true) ? DueTasks.For.ORDER : DueTasks.For.ROOM);
    } else if (look instanceof NextStep.Writes writes) {
      steps.write(task, writes.life());
    } else if (look instanceof NextStep.Starts starts) {
      begin(task, starts);
    }
    kind(key, task, look).ifPresent(kind -> due.awaitChange(key, kind));
  }

  /**
   * Returns what a task has in common with all that would go on at the same time; empty if an event
   * or an alarm tells when to look at it again. The task of a rule is of a kind of its own.
   */
  private Optional<String> kind(TaskKey key, TaskView task, NextStep look) {
    String code = waitingFor(key).map(reason -> reason.code().name()).orElse("");
    if (look instanceof NextStep.Rests || repairs.episode(task).isPresent()) {
      return Optional.of(code + " " + key);
    }
    return look instanceof NextStep.Waits || look instanceof NextStep.Asks
        ? Optional.of(code + " " + task.body().action() + " " + task.creator())
        : Optional.empty();
  }

  /** Thousands of tasks may wait for the same reason, so they share one object. */
  private void waits(TaskKey key, Reason reason) {
    if (!reason.equals(lastReason)) {
      lastReason = reason;
    }
    waiting.put(key, lastReason);
  }

  private void begin(TaskView task, NextStep.Starts starts) {
    Body.Life life = starts.life();
    boolean order = starts.run().order();
    if (!running.isFree(order)) {
      // Its script came or went between two questions to the gate.
      due.await(task.id().key(), order ? DueTasks.For.ORDER : DueTasks.For.HANDS);
      return;
    }

    leases.started(task.id().key());
    steps.write(task, life);
    running.start(
        new Job.RunRemedy(
            task.id(),
            life.gen(),
            life.term(),
            starts.action(),
            starts.run().parameters(),
            starts.run().dryRun(),
            order));
  }

  /** Returns whether an action may start now without a task, as an order of this node would. */
  ExecutionGate.Verdict judgeOwn(
      ActionName action, SortedMap<String, String> parameters, boolean parallel) {
    Optional<ReadOnly> readOnly = node.mode.readOnly();
    if (readOnly.isPresent()) {
      return new ExecutionGate.Wait(
          WaitCode.WAIT_READ_ONLY.reason().with("text", readOnly.get().reason()));
    } else if (!node.ledger.mayWrite(node.self)) {
      return new ExecutionGate.Wait(WaitCode.WAIT_NO_MEMBER.reason());
    }
    ExecutionGate.Verdict verdict =
        node.parts.gate().judgeOwn(action, parameters, parallel, node.self, node.roster);
    return verdict instanceof ExecutionGate.Run run
        ? running
            .ahead(action, run.order(), parallel)
            .<ExecutionGate.Verdict>map(
                other ->
                    new ExecutionGate.Wait(
                        WaitCode.WAIT_OTHER_ACTION.reason().with("action", other.text())))
            .orElse(verdict)
        : verdict;
  }

  /** Starts a run without a task if {@link #judgeOwn} allows it; returns whether it did. */
  boolean startOwn(Command.StartRun start) {
    if (!(judgeOwn(start.action(), start.parameters(), start.parallel())
        instanceof ExecutionGate.Run run)) {
      return false;
    }
    int term = Job.RunRemedy.NO_TASK;

    running.start(
        new Job.RunRemedy(
            start.id(),
            0,
            term,
            start.action(),
            run.parameters(),
            run.dryRun(),
            run.order(),
            false,
            run.order() && start.parallel()));
    return true;
  }

  /** Call when what this wrote is durable and about to be sent. */
  void committed(Now now) {
    leases.sent(now);
  }

  /** Renews this node's leases and returns them for a beacon that is sent now. */
  List<Message.Beacon.Lease> renew(boolean claimsToo, int max, Now now) {
    return leases.renew(claimsToo, max, now);
  }

  /** Whether this node holds a lease that has not ended. */
  boolean holdsLeases(Now now) {
    return leases.holdsAny(now);
  }

  /** Takes the renewals in a live beacon with a valid signature. */
  void renewed(Author sender, List<Message.Beacon.Lease> renewals, Now now) {
    claims.renewed(sender, renewals, now);
  }

  /** Releases the claims that were not started, because the node shuts down. */
  void leave() {
    for (TaskKey key : leases.notStarted()) {
      leases.drop(key);
      node.ledger
          .task(key)
          .ifPresent(
              task ->
                  TaskSteps.release(task, node.self).ifPresent(life -> steps.write(task, life)));
    }
  }

  private boolean runs(TaskView task) {
    return runs(task.id().key());
  }

  private boolean runs(TaskKey key) {
    return running.runs(key);
  }

  private boolean concerns(TaskView task) {
    return takesPart(task) || orphans.watches(task);
  }

  private boolean takesPart(TaskView task) {
    return task.target().isEmpty()
        || task.target().get().equals(node.self)
        || (task.creator().equals(node.self) && TransferKind.of(task).isPresent());
  }
}
