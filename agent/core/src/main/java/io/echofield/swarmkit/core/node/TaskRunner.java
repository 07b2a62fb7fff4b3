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
  static final int TASKS_PER_EVENT_MAX = 256;

  /**
   * Maximum number of due tasks examined in an event other than a tick while there is a backlog.
   */
  private static final int TASKS_PER_NON_TICK_MAX = 4;

  /**
   * Interval at which waiting tasks are re-examined, because the gate's verdict may depend on the
   * time. With more than {@value #TASKS_PER_EVENT_MAX} due tasks only a sample is examined; the
   * rest of a wait group follows when the verdict for its first task changes.
   */
  static final long RECHECK_INTERVAL_MILLIS = 1_000;

  /** The wait codes produced by {@code BacklogGate}. */
  private static final List<WaitCode> BACKLOG_WAIT_CODES =
      List.of(
          WaitCode.WAIT_AT_LIMIT,
          WaitCode.WAIT_CATCH_UP,
          WaitCode.WAIT_GATEWAY,
          WaitCode.WAIT_REST_OF_FILE,
          WaitCode.WAIT_FIRST_SYNC,
          WaitCode.WAIT_LINK_BACK);

  /** Writes the entries that the runner decides on. */
  interface StepWriter {
    void write(TaskView task, Body body);
  }

  // Set at construction.
  private final NodeContext node;
  private final ClaimPlanner claims;
  private final OrphanedTasks orphans;
  private final LeaseTable leases;
  private final RepairRecorder repairs;
  private final StepWriter stepWriter;
  private final CreatorClocks clocks;
  private final ClockAnswers clockAnswers;
  // Only the task keys are persisted.
  private final DueTasks dueTasks;
  // In-memory state.
  private final WaitingTasks waitingTasks;
  private final NextSteps nextSteps;
  private final Approvals approvals = new Approvals();
  private final RunningActions runningActions;
  private boolean jobsAdopted;
  private boolean scanInProgress;
  private boolean hasBacklog;
  private Optional<TaskKey> scanCursor = Optional.empty();

  TaskRunner(
      NodeContext node, RepairRecorder repairs, StepWriter stepWriter, List<TaskKey> dueTasks) {
    this.node = node;
    this.dueTasks = new DueTasks(dueTasks);
    this.clocks = new CreatorClocks(node, this.dueTasks);
    this.clockAnswers = new ClockAnswers(node);
    ExecutionGate gate =
        (asked, self, roster, wallMillis) -> clocks.judge(approvals.applyTo(asked));
    this.leases = new LeaseTable(node.settings.leaseMillis());
    this.claims = new ClaimPlanner(node, gate, leases);
    this.orphans = new OrphanedTasks(node, claims.backlog(), stepWriter);
    this.repairs = repairs;
    this.stepWriter = stepWriter;
    this.runningActions = new RunningActions(node, this.dueTasks);
    this.waitingTasks = new WaitingTasks(node, this.dueTasks);
    this.nextSteps = new NextSteps(node, gate, claims, repairs, this.dueTasks, runningActions);
  }

  /** Call when a task changed. It becomes due if it concerns this node and is not settled. */
  void onTaskChanged(TaskKey key) {
    if (isHeapFull() && dueTasks.isUnloaded(key) && findActionable(key).isEmpty()) {
      settle(key);
    } else if (dueTasks.contains(key)) {
      dueTasks.enqueue(key);
    } else {
      findActionable(key).ifPresent(this::markDue);
    }
    dueTasks.enqueueDependents(key);
    if (isRunning(key)) {
      runningActions.stopCancelled();
    }
  }

  /**
   * Call after {@link #onTaskChanged} with the entry that changed the task.
   *
   * @param from the link on which the entry arrived
   * @param foreign whether another process wrote the entry
   */
  void onMerged(TaskKey key, Entry entry, Optional<LinkName> from, boolean foreign) {
    if (from.isPresent()) {
      claims.distances().onEntryArrived(entry.author());
    }
    if (foreign) {
      clockAnswers.onMerged(key, entry);
    }
    if (dueTasks.contains(key)) {
      findActionable(key)
          .filter(task -> task.target().isEmpty() && !task.isSettled())
          .ifPresent(task -> claims.onMerged(task, entry, from, foreign));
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

  WaitingTasks waitingTasks() {
    return waitingTasks;
  }

  LeaseTable leases() {
    return leases;
  }

  /** Periodically re-examines waiting tasks and stops cancelled scripts. */
  void onTick(Now now) {
    if (waitingTasks.recheckIfDue(now)) {
      runningActions.stopCancelled();
    }
  }

  /**
   * Re-examines the claims that are waiting to settle, after a peer has reported which entries it
   * holds.
   */
  void recheckSettlingClaims() {
    leases.unstartedTasks().stream()
        .filter(key ->
            waitingTasks
                .waitReason(key)
                .filter(why -> why.is(WaitCode.WAIT_OTHER_CLAIMS))
                .isPresent())
        .forEach(dueTasks::enqueue);
  }

  /**
   * Approves another node's task for execution on this node only.
   *
   * @return whether the task was not already approved
   */
  boolean approveLocally(TaskView task) {
    boolean given = approvals.approve(task);
    onTaskChanged(task.id().key());
    return given;
  }

  /**
   * Returns the task if this node must act on it: it is relevant and unsettled, or its end has yet
   * to be reported.
   */
  private Optional<TaskView> findActionable(TaskKey key) {
    return node.ledger
        .task(key)
        .filter(task ->
            task.isSettled()
                ? Cancelling.awaitsEndReport(task) && task.holder().equals(Optional.of(node.self))
                : isRelevant(task));
  }

  private void markDue(TaskView task) {
    if (!waitingTasks.usesSampling() && node.parts.gate().isOrder(task)) {
      // The script that an earlier order is waiting for may have been installed since it was last
      // examined.
      waitingTasks.tasksWaitingFor(WaitCode.WAIT_MACHINE).forEach(dueTasks::enqueue);
    }
    dueTasks.put(task);
    node.out.due(task.id().key(), true);
  }

  /**
   * Examines all due tasks after the roster changed.
   *
   * @param reopens whether other entries are accepted now, so that a settled task may be open again
   *     and all tasks must be searched
   */
  void onRosterChanged(boolean reopens) {
    waitingTasks.recheckAll();
    if (reopens) {
      // A restart must repeat an unfinished scan, even if the roster's version has not changed.
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, 0);
      scanInProgress = true;
      scanCursor = Optional.empty();
    } else if (!scanInProgress) {
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /** Searches the next part of the ledger for due tasks. */
  private void scanNextPage(Now now) {
    if (!node.ledger.isSmall()
        && !node.ledger.index().advanceAll()
        && !node.ledger.index().isOutOfSpace()) {
      return;
    }
    List<TaskKey> page = node.ledger.index().unsettledCandidates(scanCursor, tasksPerTick());
    for (TaskKey key : page) {
      if (!dueTasks.contains(key)) {
        findActionable(key).ifPresent(task -> onTaskFound(task, now));
      } else if (waitingTasks.usesSampling() && node.ledger.isSmall()) {
        dueTasks.enqueue(key);
      }
    }
    if (page.size() == tasksPerTick()) {
      scanCursor = Optional.of(page.getLast());
    } else {
      scanInProgress = false;
      if (waitingTasks.usesSampling() && !node.ledger.isSmall()) {
        // Re-examine all due tasks, because the scan skipped any that have become settled.
        dueTasks.enqueueAll();
      }
      node.out.counter(Write.Counter.Name.ROSTER_VERSION, node.roster.version());
    }
  }

  /**
   * Makes due a task that the ledger scan found. It is not claimed immediately, because peers may
   * have claimed it long ago.
   */
  private void onTaskFound(TaskView task, Now now) {
    claims.onTaskFound(task, now);
    markDue(task);
  }

  /**
   * Returns how many tasks to read per tick. The limit is lower for a large ledger, which is read
   * from disk.
   */
  private int tasksPerTick() {
    return node.ledger.isSmall() ? TASKS_PER_EVENT_MAX : TASKS_PER_EVENT_MAX / 2;
  }

  /** Call before each event. Gives up claims whose lease has ended, even if a clock steps back. */
  void expireClaims(Now now) {
    for (TaskKey key : leases.unstartedTasks()) {
      if (!dueTasks.contains(key)) {
        // A failed commit rolled the task back, and it may never become due again.
        claims.drop(key);
      } else if (leases.claimOf(key).filter(claim -> leases.isExpired(claim, now)).isPresent()) {
        leases.expire(key);
        dueTasks.enqueue(key);
      }
    }
  }

  /** Returns which node holds an any-node task; empty if none does. */
  Optional<LeaseView> lease(TaskKey key, Now now) {
    return node.ledger.task(key).flatMap(task -> claims.lease(task, isRunning(key), now));
  }

  int dueCount() {
    return dueTasks.size();
  }

  /** Returns the due tasks that may have this action, in key order. */
  List<TaskKey> dueTasks(ActionName action) {
    return dueTasks.keys(action, !isHeapFull());
  }

  /** Takes over from an earlier core of this process, with the jobs that still run. */
  void resume(TaskRunner earlier, List<Job.RunAction> jobs) {
    // A failed commit may have rolled back the adoption of resumed jobs.
    jobsAdopted = earlier.jobsAdopted && earlier.runningActions.isAnyRunning() == !jobs.isEmpty();
    jobs.forEach(runningActions::adopt);
    leases.resume(earlier.leases, jobs.stream().map(job -> job.task().key()).toList());
    claims.resume(earlier.claims);
    nextSteps.restoreGate().resume(earlier.nextSteps.restoreGate());
  }

  /** Call when a job ended. Returns its run, if it was running. */
  Optional<RunningActions.Run> onJobFinished(TaskKey job, int gen, int term) {
    Optional<RunningActions.Run> run = runningActions.end(job, gen, term);
    run.flatMap(RunningActions.Run::task)
        .ifPresent(key -> {
          leases.drop(key);
          dueTasks.enqueue(key);
          if (!dueTasks.contains(key)) {
            claims.drop(key);
          }
        });
    return run;
  }

  RunningActions runningActions() {
    return runningActions;
  }

  /** Whether an action runs or may start immediately. */
  boolean isBusy() {
    return runningActions.isAnyRunning() || hasImmediateWork() || claims.hasUnstartedClaims();
  }

  /** Whether {@link #pump} has work to do immediately. */
  private boolean hasImmediateWork() {
    return scanInProgress
        || clocks.hasQueuedRequests()
        || canLoadMore()
        || dueTasks.hasQueuedTasks()
        || (dueTasks.hasWaitingOrder() && runningActions.isSlotFree(true))
        || (dueTasks.hasReadyTask(claims.canClaimMore()) && runningActions.isSlotFree(false));
  }

  /** Returns when {@link #pump} must run next. */
  long wakeMono(long nowMono) {
    long gates =
        Math.min(claims.backlog().wakeMono(nowMono), nextSteps.restoreGate().wakeMono(nowMono));
    return hasImmediateWork() ? nowMono : Math.min(dueTasks.nextTimerMono(), gates);
  }

  /** Starts the next task if one may run, and takes all other steps that are due. */
  void pump(Now now, boolean tick) {
    if (!jobsAdopted) {
      jobsAdopted = true;
      node.parts.gate().resumableJobs().forEach(job -> adopt(job, now));
      runningActions.stopCancelled();
    }
    clockAnswers.write(stepWriter);
    clocks.writeRequests(stepWriter);
    dueTasks.fireTimers(now.monoMillis());
    if (claims.backlog().update()) {
      BACKLOG_WAIT_CODES.forEach(code -> dueTasks.enqueueGroups(code.name() + " "));
    }
    if (nextSteps.restoreGate().update()) {
      dueTasks.enqueueGroups(WaitCode.WAIT_RESTORED.name() + " ");
    }
    // Work through a large backlog only on ticks, so that it does not slow down each of hundreds of
    // queued events.
    boolean fullBatch = tick || !hasBacklog || node.ledger.isSmall();
    if (scanInProgress && fullBatch) {
      scanNextPage(now);
    }
    for (int examined = 0;
        examined < (fullBatch ? tasksPerTick() : TASKS_PER_NON_TICK_MAX);
        examined++) {
      Optional<TaskKey> next = next();
      if (next.isEmpty()) {
        hasBacklog = scanInProgress;
        return;
      }
      waitingTasks.examine(next.get(), () -> examine(next.get(), now));
    }
    hasBacklog = true;
  }

  /**
   * Adopts an action that outlived an earlier session, before any other action can start. A rule's
   * action is not adopted; the rule's condition decides its outcome.
   */
  private void adopt(Job.RunAction job, Now now) {
    TaskKey key = job.task().key();
    if (runningActions.findRun(key).isPresent()) {
      return;
    } else if (job.term() == Job.RunAction.NO_TASK_TERM) {
      runningActions.start(job);
      return;
    }
    Optional<TaskView> task =
        nextSteps
            .findTask(job.task())
            .filter(one -> one.status() == TaskStatus.RUNNING || Cancelling.awaitsEndReport(one))
            .filter(one -> repairs.episode(one).isEmpty())
            .filter(one -> one.gen() == job.gen() && one.term() == job.term())
            .filter(one -> one.target().or(one::holder).equals(Optional.of(node.self)));
    if (task.isEmpty()) {
      return;
    }
    if (task.get().target().isEmpty()) {
      leases.addClaim(key, job.gen(), job.term(), claims.hasRadio(), false, now);
      leases.started(key);
    }
    runningActions.start(job);
  }

  private boolean isHeapFull() {
    return node.limits.isFull(Resource.HEAP);
  }

  /**
   * Whether restored tasks remain to be loaded and the heap allows it. A loaded task needs four
   * times as much heap.
   */
  private boolean canLoadMore() {
    return !dueTasks.isFullyLoaded() && !isHeapFull();
  }

  /**
   * Returns a restored repair task that is not loaded yet. Repairs are loaded even if the heap is
   * full.
   */
  private Optional<TaskKey> unloadedRepair() {
    return repairs.healer().episodes().stream()
        .flatMap(episode -> episode.task().stream())
        .filter(dueTasks::isUnloaded)
        .findFirst();
  }

  private Optional<TaskKey> next() {
    // Load all tasks first, so that they start in order. If the heap may be too small for all,
    // examine each task as it is loaded, because examining needs further heap.
    boolean scarce = node.limits.highUsage(Resource.HEAP).isPresent();
    if (canLoadMore() && !(scarce && dueTasks.hasQueuedTasks())) {
      return dueTasks.pollUnloaded();
    } else if (dueTasks.hasQueuedTasks()) {
      return dueTasks.next();
    } else if (!dueTasks.isFullyLoaded() && unloadedRepair().isPresent()) {
      return unloadedRepair();
    } else if (dueTasks.hasWaitingOrder() && runningActions.isSlotFree(true)) {
      return dueTasks.nextOrder();
    }
    return runningActions.isSlotFree(false)
        ? dueTasks.nextReady(claims.canClaimMore())
        : Optional.empty();
  }

  private void examine(TaskKey key, Now now) {
    Optional<TaskView> task = findActionable(key);
    if (task.isEmpty()) {
      settle(key);
    } else if (dueTasks.hasStaleSortKey(task.get())) {
      if (dueTasks.isUnloaded(key)) {
        claims.onTaskFound(task.get(), now);
      }
      dueTasks.put(task.get());
    } else {
      boolean order =
          node.parts.gate().isOrder(task.get()) && repairs.episode(task.get()).isEmpty();
      applyStep(
          key,
          task.get(),
          order,
          orphans.nextStep(task.get(), nextSteps.nextStep(task.get(), order, now)));
    }
  }

  private void settle(TaskKey key) {
    orphans.drop(key);
    clocks.drop(key);
    nextSteps.transfers().remove(key);
    if (dueTasks.drop(key)) {
      node.out.due(key, false);
    }
    // Keep the lease while the task's action is still running.
    if (!isRunning(key)) {
      claims.drop(key);
    }
  }

  /** Carries out a task's next step. */
  private void applyStep(TaskKey key, TaskView task, boolean order, NextStep step) {
    switch (step) {
      case NextStep.Idle _ -> {}
      case NextStep.Waits(var reason) -> {
        waitingTasks.put(key, reason);
        dueTasks.wakeAt(key, clocks.timeoutMono(key));
      }
      case NextStep.WaitsForApproval(var reason, var action) -> {
        waitingTasks.put(key, reason);
        if (!RepairNote.lastApprovalRequest(task).equals(Optional.of(action.text()))) {
          // Write the approval request to the ledger, so that every node can display it.
          stepWriter.write(task, new Body.Note(RepairNote.approvalRequestNote(action)));
        }
      }
      case NextStep.WaitsUntil(var reason, var mono) -> {
        waitingTasks.put(key, reason);
        dueTasks.wakeAt(key, mono);
      }
      case NextStep.WaitsForPrerequisite(var reason, var prerequisite) -> {
        waitingTasks.put(key, reason);
        dueTasks.addDependency(key, prerequisite);
        if (clocks.hasExchange(prerequisite.key())
            && task.target().equals(Optional.of(node.self))) {
          // Queues this task's time request now, so that both answers come with one visit.
          var _ = nextSteps.judge(task, node.now);
        }
      }
      case NextStep.WaitsForOtherAction(var mono) -> {
        dueTasks.await(
            key, order ? DueTasks.WaitReason.ORDER_SLOT : DueTasks.WaitReason.ACTION_SLOT);
        dueTasks.wakeAt(key, mono);
      }
      case NextStep.WaitsForClaimLimit(var reason) -> {
        waitingTasks.put(key, reason);
        dueTasks.await(
            key,
            order && !runningActions.isSlotFree(true)
                ? DueTasks.WaitReason.ORDER_SLOT
                : DueTasks.WaitReason.CLAIM_SLOT);
      }
      case NextStep.Writes(var life) -> stepWriter.write(task, life);
      case NextStep.Starts starts -> begin(task, starts);
    }
    waitGroupKind(key, task, step).ifPresent(kind -> dueTasks.awaitChange(key, kind));
  }

  /**
   * Returns the key of a task's wait group, shared by tasks that would be unblocked together; empty
   * if an event or a timer will wake the task. Each repair task has its own group.
   */
  private Optional<String> waitGroupKind(TaskKey key, TaskView task, NextStep step) {
    String code = waitingTasks.waitReason(key).map(reason -> reason.code().name()).orElse("");
    if (step instanceof NextStep.Idle || repairs.episode(task).isPresent()) {
      return Optional.of(code + " " + key);
    }
    return step instanceof NextStep.Waits || step instanceof NextStep.WaitsForApproval
        ? Optional.of(code + " " + task.body().action() + " " + task.creator())
        : Optional.empty();
  }

  private void begin(TaskView task, NextStep.Starts starts) {
    Body.Life life = starts.life();
    boolean order = starts.run().order();
    boolean parallel =
        order && (RemoteCommands.isRemoteCommand(task) || node.parts.gate().isEndless(task));
    if (!parallel && !runningActions.isSlotFree(order)) {
      // The task's script was added or removed between two calls to the gate.
      dueTasks.await(
          task.id().key(),
          order ? DueTasks.WaitReason.ORDER_SLOT : DueTasks.WaitReason.ACTION_SLOT);
      return;
    }

    leases.started(task.id().key());
    stepWriter.write(task, life);
    runningActions.start(
        new Job.RunAction(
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
   * Starts a run without a task if {@link NextSteps#judgeWithoutTask} allows it; returns whether it
   * did.
   */
  boolean startWithoutTask(Command.StartRun start) {
    if (!(nextSteps.judgeWithoutTask(start.action(), start.parameters(), start.parallel())
        instanceof ExecutionGate.Run run)) {
      return false;
    }
    int term = Job.RunAction.NO_TASK_TERM;

    runningActions.start(
        new Job.RunAction(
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
  void releaseUnstartedClaims() {
    for (TaskKey key : leases.unstartedTasks()) {
      leases.drop(key);
      node.ledger
          .task(key)
          .ifPresent(task ->
              TaskSteps.release(task, node.self).ifPresent(life -> stepWriter.write(task, life)));
    }
  }

  private boolean isRunning(TaskKey key) {
    return runningActions.isRunning(key);
  }

  private boolean isRelevant(TaskView task) {
    return nextSteps.involvesThisNode(task) || orphans.shouldWatch(task);
  }
}
