package io.echofield.swarmkit.core.node;

import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.claim.ClaimPlanner;
import io.echofield.swarmkit.core.node.claim.LeaseTable;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;

/**
 * Runs this node's due tasks in two sequential lanes, one for orders and one for other actions. The
 * start of a task is committed before its action runs.
 *
 * <p>{@link NextSteps} decides what each task needs. This class keeps the order and carries the
 * steps out. Not thread-safe.
 */
final class TaskRunner {
  /**
   * Maximum number of due tasks examined, and of ledger tasks scanned, per event. The next event
   * continues the work.
   */
  static final int LOOKED_AT_MAX = 256;

  /**
   * Maximum number of due tasks examined in an event other than a tick while there is a backlog.
   */
  private static final int LOOKED_AT_BESIDE_MAX = 4;

  /**
   * Interval at which waiting tasks are re-examined, because the gate's verdict may depend on the
   * time. With more than {@value #LOOKED_AT_MAX} due tasks only a sample is examined; the rest of a
   * wait group follows when the verdict for its first task changes.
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

  /** Writes the entries that the runner decides on. */
  interface Steps {
    void write(TaskView task, Body body);
  }

  // Set at construction.
  private final NodeContext node;
  private final ClaimPlanner claims;
  private final OrphanedTasks orphans;
  private final LeaseTable leases;
  private final RepairRecorder repairs;
  private final Steps steps;
  private final CreatorClocks clocks;
  private final ClockAnswers answers;
  // Only the task keys are persisted.
  private final DueTasks due;
  // In-memory state.
  private final WaitingTasks waiting;
  private final NextSteps nextSteps;
  private final Approvals approvals = new Approvals();
  private final RunningActions running;
  private boolean adopted;
  private boolean seeking;
  private boolean backlog;
  private Optional<TaskKey> soughtTo = Optional.empty();

  TaskRunner(NodeContext node, RepairRecorder repairs, Steps steps, List<TaskKey> due) {
    this.node = node;
    this.due = new DueTasks(due);
    this.clocks = new CreatorClocks(node, this.due);
    this.answers = new ClockAnswers(node);
    ExecutionGate gate = (asked, self, roster, wallMillis) -> clocks.judge(approvals.with(asked));
    this.leases = new LeaseTable(node.settings.leaseMillis());
    this.claims = new ClaimPlanner(node, gate, leases);
    this.orphans = new OrphanedTasks(node, claims.backlog(), steps);
    this.repairs = repairs;
    this.steps = steps;
    this.running = new RunningActions(node, this.due);
    this.waiting = new WaitingTasks(node, this.due);
    this.nextSteps = new NextSteps(node, gate, claims, repairs, this.due, running);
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
   * @param from the link on which the entry arrived
   * @param foreign whether another process wrote the entry
   */
  void merged(TaskKey key, Entry entry, Optional<LinkName> from, boolean foreign) {
    if (from.isPresent()) {
      claims.distances().arrived(entry.author());
    }
    if (foreign) {
      answers.merged(key, entry);
    }
    if (due.contains(key)) {
      toDo(key)
          .filter(task -> task.target().isEmpty() && !task.settled())
          .ifPresent(task -> claims.merged(task, entry, from, foreign));
    }
  }

  /** Returns the planner for any-node tasks. */
  ClaimPlanner claims() {
    return claims;
  }

  CreatorClocks clocks() {
    return clocks;
  }

  NextSteps nextSteps() {
    return nextSteps;
  }

  WaitingTasks waiting() {
    return waiting;
  }

  LeaseTable leases() {
    return leases;
  }

  /** Periodically re-examines waiting tasks and stops cancelled scripts. */
  void timePassed(Now now) {
    if (waiting.timePassed(now)) {
      running.stopCancelled();
    }
  }

  /**
   * Re-examines the claims that are waiting to settle, after a peer has reported which entries it
   * holds.
   */
  void receiptMayHaveCome() {
    leases.notStarted().stream()
        .filter(
            key ->
                waiting
                    .waitingFor(key)
                    .filter(why -> why.is(WaitCode.WAIT_OTHER_CLAIMS))
                    .isPresent())
        .forEach(due::look);
  }

  /**
   * Approves another node's task for execution on this node only.
   *
   * @return whether the task was not already approved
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
    if (!waiting.hasMany() && node.parts.gate().isOrder(task)) {
      // The script that an earlier order is waiting for may have been installed since it was last
      // examined.
      waiting.because(WaitCode.WAIT_MACHINE).forEach(due::look);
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
    waiting.lookAgain();
    if (reopens) {
      seeking = true;
      soughtTo = Optional.empty();
    } else if (!seeking) {
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /** Searches the next part of the ledger for due tasks. */
  private void seek(Now now) {
    if (!node.ledger.isSmall()
        && !node.ledger.index().listNext()
        && !node.ledger.index().lacksRoom()) {
      return;
    }
    List<TaskKey> page = node.ledger.index().mayBeUnsettled(soughtTo, tickTasks());
    for (TaskKey key : page) {
      if (!due.contains(key)) {
        toDo(key).ifPresent(task -> found(task, now));
      } else if (waiting.hasMany() && node.ledger.isSmall()) {
        due.look(key);
      }
    }
    if (page.size() == tickTasks()) {
      soughtTo = Optional.of(page.get(page.size() - 1));
    } else {
      seeking = false;
      if (waiting.hasMany() && !node.ledger.isSmall()) {
        // The search has left out due tasks that are settled now.
        due.lookAtAll();
      }
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /**
   * Makes due a task that the ledger scan found. It is not claimed immediately, because peers may
   * have claimed it long ago.
   */
  private void found(TaskView task, Now now) {
    claims.found(task, now);
    becomesDue(task);
  }

  /**
   * Returns how many tasks to read per tick. The limit is lower for a large ledger, which is read
   * from disk.
   */
  private int tickTasks() {
    return node.ledger.isSmall() ? LOOKED_AT_MAX : LOOKED_AT_MAX / 2;
  }

  /** Call before each event. Gives up claims whose lease has ended, even if a clock steps back. */
  void at(Now now) {
    for (TaskKey key : leases.notStarted()) {
      if (!due.contains(key)) {
        // A failed commit rolled the task back, and it may never become due again.
        claims.drop(key);
      } else if (leases.held(key).filter(claim -> leases.lost(claim, now)).isPresent()) {
        leases.expire(key);
        due.look(key);
      }
    }
  }

  /** Returns which node holds an any-node task; empty if none does. */
  Optional<LeaseView> lease(TaskKey key, Now now) {
    return node.ledger.task(key).flatMap(task -> claims.lease(task, runs(key), now));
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
    // A failed commit may have rolled back the adoption of resumed jobs.
    adopted = earlier.adopted && earlier.running.any() == !jobs.isEmpty();
    jobs.forEach(running::keep);
    leases.resume(earlier.leases, jobs.stream().map(job -> job.task().key()).toList());
    claims.resume(earlier.claims);
    nextSteps.restore().resume(earlier.nextSteps.restore());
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
        || clocks.hasQuestions()
        || mayPlace()
        || due.anyToLook()
        || (due.anyOrder() && running.isFree(true))
        || (due.anyReady(claims.room()) && running.isFree(false));
  }

  /** Returns when {@link #pump} has something to do next. */
  long wakeMono(long nowMono) {
    long gates =
        Math.min(claims.backlog().wakeMono(nowMono), nextSteps.restore().wakeMono(nowMono));
    return wantsPump() ? nowMono : Math.min(due.ringsMono(), gates);
  }

  /** Starts the next task if one may run, and takes all other steps that are due. */
  void pump(Now now, boolean tick) {
    if (!adopted) {
      adopted = true;
      node.parts.gate().resumable().forEach(job -> adopt(job, now));
      running.stopCancelled();
    }
    answers.write(steps);
    clocks.ask(steps);
    due.ring(now.monoMillis());
    if (claims.backlog().update()) {
      BACKLOG.forEach(code -> due.lookAtKinds(code.name() + " "));
    }
    if (nextSteps.restore().update()) {
      due.lookAtKinds(WaitCode.WAIT_RESTORED.name() + " ");
    }
    // Work through a large backlog only on ticks, so that it does not slow down each of hundreds of
    // queued events.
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
      waiting.examine(next.get(), () -> examine(next.get(), now));
    }
    backlog = true;
  }

  /**
   * Adopts an action that outlived an earlier session, before any other action can start. A rule's
   * action is not adopted; the rule's condition decides its outcome.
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
        nextSteps
            .other(job.task())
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
   * Whether restored tasks remain to be loaded and the heap allows it. A loaded task needs four
   * times as much heap.
   */
  private boolean mayPlace() {
    return !due.allPlaced() && !isHeapFull();
  }

  /**
   * Returns a restored repair task that is not loaded yet. Repairs are loaded even if the heap is
   * full.
   */
  private Optional<TaskKey> unplacedRepair() {
    return repairs.healer().episodes().stream()
        .flatMap(episode -> episode.task().stream())
        .filter(due::restored)
        .findFirst();
  }

  private Optional<TaskKey> next() {
    // Load all tasks first, so that they start in order. If the heap may be too small for all,
    // examine each task as it is loaded, because examining needs further heap.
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
      follow(
          key, task.get(), order, orphans.look(task.get(), nextSteps.of(task.get(), order, now)));
    }
  }

  private void settle(TaskKey key) {
    orphans.drop(key);
    clocks.drop(key);
    nextSteps.transfers().remove(key);
    if (due.drop(key)) {
      node.out.due(key, false);
    }
    // Keep the lease while the task's action is still running.
    if (!runs(key)) {
      claims.drop(key);
    }
  }

  /** Carries out a task's next step. */
  private void follow(TaskKey key, TaskView task, boolean order, NextStep look) {
    if (look instanceof NextStep.Waits waits) {
      waiting.put(key, waits.reason());
      due.wake(key, clocks.timeoutMono(key));
    } else if (look instanceof NextStep.Asks asks) {
      waiting.put(key, asks.reason());
      if (!RepairNote.asked(task).equals(Optional.of(asks.action().text()))) {
        // Write the approval request to the ledger, so that every node can display it.
        steps.write(task, new Body.Note(RepairNote.asks(asks.action())));
      }
    } else if (look instanceof NextStep.WaitsUntil waits) {
      waiting.put(key, waits.reason());
      due.wake(key, waits.mono());
    } else if (look instanceof NextStep.Behind behind) {
      waiting.put(key, behind.reason());
      due.behind(key, behind.earlier());
    } else if (look instanceof NextStep.WaitsForOtherAction needs) {
      due.await(key, order ? DueTasks.For.ORDER : DueTasks.For.HANDS);
      due.wake(key, needs.mono());
    } else if (look instanceof NextStep.WaitsForClaimLimit needs) {
      waiting.put(key, needs.reason());
      due.await(key, order && !running.isFree(true) ? DueTasks.For.ORDER : DueTasks.For.ROOM);
    } else if (look instanceof NextStep.Writes writes) {
      steps.write(task, writes.life());
    } else if (look instanceof NextStep.Starts starts) {
      begin(task, starts);
    }
    kind(key, task, look).ifPresent(kind -> due.awaitChange(key, kind));
  }

  /**
   * Returns the key of a task's wait group, shared by tasks that would be unblocked together; empty
   * if an event or a timer will wake the task. Each repair task has its own group.
   */
  private Optional<String> kind(TaskKey key, TaskView task, NextStep look) {
    String code = waiting.waitingFor(key).map(reason -> reason.code().name()).orElse("");
    if (look instanceof NextStep.Rests || repairs.episode(task).isPresent()) {
      return Optional.of(code + " " + key);
    }
    return look instanceof NextStep.Waits || look instanceof NextStep.Asks
        ? Optional.of(code + " " + task.body().action() + " " + task.creator())
        : Optional.empty();
  }

  private void begin(TaskView task, NextStep.Starts starts) {
    Body.Life life = starts.life();
    boolean order = starts.run().order();
    boolean parallel = order && (RemoteCommands.is(task) || node.parts.gate().isEndless(task));
    if (!parallel && !running.isFree(order)) {
      // The task's script was added or removed between two calls to the gate.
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
            order,
            false,
            parallel));
  }

  /**
   * Starts a run without a task if {@link NextSteps#judgeOwn} allows it; returns whether it did.
   */
  boolean startOwn(Command.StartRun start) {
    if (!(nextSteps.judgeOwn(start.action(), start.parameters(), start.parallel())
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

  private boolean runs(TaskKey key) {
    return running.runs(key);
  }

  private boolean concerns(TaskView task) {
    return nextSteps.takesPart(task) || orphans.watches(task);
  }
}
