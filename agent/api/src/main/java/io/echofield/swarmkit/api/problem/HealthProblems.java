package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.heal.Turn;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.ScheduleReading;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.BlockingJobs;
import io.echofield.swarmkit.core.node.DueRepairs;
import io.echofield.swarmkit.core.node.RepairInProgress;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.ScheduleNote;
import io.echofield.swarmkit.core.node.StalledTask;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.IncarnationDetector;
import io.echofield.swarmkit.core.node.context.ResourceLimits;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.remedy.Orders;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the problems of reporting machines: unhealthy readings, repairs, stalled tasks and pauses.
 */
final class HealthProblems {
  private final NodeSnapshot snapshot;
  private final SwarmNode node;
  private final BlockingJobs jobs;
  private final Map<Author, List<RepairInProgress>> repairs;
  private final List<StalledTask> stalledTasks = new ArrayList<>();
  private final List<Problem> problems = new ArrayList<>();

  /** What features know about readings, by the names of machine and reading. */
  private final Map<List<String>, Reason> detailedByReading = new HashMap<>();

  /**
   * Collects repairs and stalled tasks, unless the task index is still out of date after one more
   * step.
   */
  HealthProblems(NodeSnapshot snapshot, List<Reason> detailed) {
    detailed.forEach(reason ->
        detailedByReading.put(List.of(reason.text("node"), reason.text("reading")), reason));
    this.snapshot = snapshot;
    this.node = snapshot.node();
    boolean isIndexed = node.ledger().index().advanceRecent();
    this.repairs = isIndexed ? RepairInProgress.all(node) : Map.of();
    this.jobs = new BlockingJobs(node, snapshot.nowMillis());
    if (isIndexed) {
      stalledTasks.addAll(jobs.stalled(snapshot.info().incidents().silentAfterMillis()));
      stalledTasks.addAll(
          StalledTask.all(node, snapshot.nowMillis() - StalledTask.FAILED_SHOWN_MILLIS));
    }
    // Add any-node tasks that wait for approval on this node; the ledger does not show that.
    for (TaskKey key : node.tasksWaitingFor(WaitCode.WAIT_APPROVAL)) {
      if (stalledTasks.stream().noneMatch(stalled -> stalled.task().equals(key))) {
        node.ledger()
            .task(key)
            .map(task -> StalledTask.awaitingLocalApproval(node, task))
            .ifPresent(stalledTasks::add);
      }
    }
  }

  /** Returns the problem in this node's last health report, if any. */
  Optional<Problem> ownProblem() {
    return node.report()
        .flatMap(report -> healthProblem(snapshot.self(), report, snapshot.nowMillis()));
  }

  List<Problem> findAll(List<PeerView> peers) {
    Optional<Problem> own = ownProblem();
    for (Reason rule : new RuleReasons(node, snapshot.nowMillis()).summary()) {
      own.ifPresentOrElse(
          problem -> problem.addDetail(rule), () -> problems.add(activeRuleProblem(rule)));
    }
    own.ifPresent(problems::add);
    for (PeerView view : peers) {
      Optional<HealthReport> report = view.report();
      if (view.state().isReachable() && report.isPresent()) {
        Problem.Machine machine = snapshot.machine(view);
        healthProblem(machine, report.get(), view.reportedWallMillis()).ifPresent(problems::add);
        view.readings().forEach(reading -> pause(machine, view, reading).ifPresent(problems::add));
      } else if (showsLastReport(view)) {
        long reported = view.reportedWallMillis();
        healthProblem(snapshot.machine(view), report.get(), reported)
            .map(problem ->
                problem.addDetail(
                    Phrase.LAST_REPORT.reason().withSpan("span", snapshot.nowMillis() - reported)))
            .ifPresent(problems::add);
      }
    }
    for (TaskView job : jobs.overdueCancellations()) {
      stalledTasks.removeIf(stalled -> stalled.task().equals(job.id().key()));
      problems.add(jobNotStoppedProblem(job));
    }
    stalledTasks.forEach(stalled -> problems.add(stalledTaskProblem(stalled)));
    return problems;
  }

  /**
   * Returns whether an absent machine's last report still applies. A station sends no other until
   * the next visit. Of other machines that are reachable only at times, a critical one applies.
   */
  private boolean showsLastReport(PeerView view) {
    if (view.report().isEmpty() || view.peer().filter(Peer::isShutDown).isPresent()) {
      return false;
    } else if (view.isCarried()) {
      return true;
    }
    return view.report().get().state() == HealthState.CRITICAL
        && (view.via().isPresent()
            || view.author().filter(snapshot.alertIndex()::isIntermittent).isPresent());
  }

  private Problem jobNotStoppedProblem(TaskView job) {
    Problem.Machine machine = snapshot.machine(job.holder().orElseThrow());
    Reason reason =
        ProblemCode.JOB_NOT_STOPPED
            .reason()
            .with("action", job.body().action().text())
            .with("task", job.id().key().brief())
            .with("node", machine.name());
    return new Problem(reason, List.of(machine))
        .startedAt(job.updated().wallMillis())
        .subject(Acknowledgement.taskSubject(job.id().key()), HealthState.DEGRADED);
  }

  private Problem activeRuleProblem(Reason rule) {
    return new Problem(
            ProblemCode.RULE_AT_WORK.reason().with("rule", rule), List.of(snapshot.self()))
        .advise(Responsible.NOBODY, rule);
  }

  private Optional<Problem> healthProblem(
      Problem.Machine machine, HealthReport report, long reportedMillis) {
    if (report.state() == HealthState.OK || report.state() == HealthState.OFFLINE) {
      return Optional.empty();
    }
    List<Reading> bad =
        report.readings().stream()
            .filter(reading -> reading.state() != HealthState.OK)
            .filter(reading -> !reading.name().equals(Turn.READING))
            .sorted(
                Comparator.comparing((Reading each) ->
                        snapshot.acknowledgement(machine, each.name(), each.state()).isPresent())
                    .thenComparing(Reading::state, Comparator.reverseOrder())
                    // A duplicate node comes first: the other readings may be from either copy.
                    .thenComparing(each -> !each.equals(IncarnationDetector.DUPLICATE))
                    // Then a wrong clock: temporary load must not hide its advice.
                    .thenComparing(each -> !each.name().equals(PeerClocks.READING))
                    // Then lost files, which also cause the symptoms of a failing disk.
                    .thenComparing(each -> !ReadingReasons.isFileLoss(each))
                    // Then the store: a node that cannot write does no work at all.
                    .thenComparing(each -> !each.name().startsWith("store_")))
            .toList();
    if (!bad.isEmpty()
        && bad.stream().allMatch(each -> ScheduleReading.SKIPPED.schedule(each).isPresent())
        && stalledTasks.stream()
            .anyMatch(each ->
                each.kind() == StalledTask.Kind.BLOCKING && each.machine().equals(machine.id()))) {
      return Optional.empty(); // The blocking job's problem already lists the schedules.
    }
    List<StalledTask> before = List.copyOf(stalledTasks);
    List<Problem> further =
        bad.stream()
            .skip(1)
            .map(each ->
                readingsProblem(machine, report, reportedMillis, List.of(each), each.state()))
            .toList();
    // Only the listed problem may stand for a stalled task.
    stalledTasks.clear();
    stalledTasks.addAll(before);
    return Optional.of(
        readingsProblem(machine, report, reportedMillis, bad, report.state()).include(further));
  }

  /** Returns one problem for bad readings, of which the first is the worst. */
  private Problem readingsProblem(
      Problem.Machine machine,
      HealthReport report,
      long reportedMillis,
      List<Reading> bad,
      HealthState state) {
    // Consider only a repair of the worst reading; other repairs do not resolve it.
    Optional<RepairInProgress> repair =
        repairs.getOrDefault(machine.id(), List.of()).stream()
            .filter(each -> bad.isEmpty() || each.reading().equals(bad.getFirst().name()))
            .findFirst();
    ProblemCode generalCode =
        repair.isEmpty()
                && report.readings().stream().allMatch(each -> each.state() == HealthState.OK)
            ? ProblemCode.UNWELL
            : ProblemCode.REPAIRING;
    Reason reason =
        bad.isEmpty()
            ? generalCode.reason().with("node", machine.name())
            : withWaitingTasks(reasonOf(machine, bad.getFirst()));
    boolean isSelf = machine.equals(snapshot.self());
    String diagnoseCommand =
        isSelf ? "echofield why health" : "echofield why node " + machine.commandName();
    Problem problem = new Problem(reason, List.of(machine));
    Reason step =
        reason
            .with("run_on", nameIfAccepts(machine, RemoteCommands.ACTION.text()))
            .with("restart_on", nameIfAccepts(machine, Orders.RESTART));
    problem.advise(Responsible.ON_SITE, step.with("look", diagnoseCommand)).state(state.word());
    for (Reading reading : bad) {
      problem.subject(reading.name(), reading.state());
      if (!reading.equals(bad.getFirst())) {
        if (failedRun(machine.id(), reading).isPresent()) {
          continue; // The failed task is reported as a separate problem, which can be retried.
        }
        problem.addDetail(reasonOf(machine, reading));
      }
      if (isSelf) {
        cause(reading).ifPresent(problem::addDetail);
      }
    }
    boolean isDue =
        repair.isEmpty()
            && !bad.isEmpty()
            && DueRepairs.covers(report, bad.getFirst(), snapshot.nowMillis() - reportedMillis);
    if (isDue) {
      problem.addDetail(Phrase.REPAIR_DUE.reason());
    }
    Optional<RepairInProgress> refused = repair.filter(each -> isRefused(each, machine));
    if (refused.isPresent()) {
      String cause = refused.get().failure();
      problem.addDetail(
          Phrase.REPAIR_REFUSED
              .reason()
              .with("action", refused.get().action())
              .with("cause", cause));
      MissingConsent.forUncoveredService(cause)
          .ifPresent(word -> addConsentAdvice(problem, word, machine));
    } else if (repair
        .map(each -> each.maySelfHeal(snapshot.nowMillis()))
        .orElse(isDue || reason.is(ProblemCode.REPAIRING))) {
      problem.assignTo(Responsible.NOBODY).state("running");
    } else if (reason.is(ProblemCode.SCHEDULE_LATE)
        || reason.is(ProblemCode.COLLECT_QUOTA)
        || reason.is(ProblemCode.COLLECT_LATE)
        || reason.is(ProblemCode.DUPLICATE_NODE)) {
      problem.assignTo(Responsible.YOU);
    } else if (reason.is(ProblemCode.DISK_LOW)) {
      cleaningAdvice(machine).ifPresent(clean -> problem.advise(Responsible.YOU, clean));
    } else if (reason.is(ProblemCode.SERVICE_DOWN)) {
      MissingConsent.forSharedSettings(node, machine.id(), "repairs=")
          .ifPresent(words -> addConsentAdvice(problem, words, machine));
    }
    bad.stream()
        .findFirst()
        .flatMap(worst -> failedRun(machine.id(), worst))
        .ifPresent(task -> mergeFailedRun(problem, task));
    takeStalledRepair(machine.id(), bad.stream().findFirst())
        .filter(stalled -> refused.isEmpty() || stalled.kind() == StalledTask.Kind.APPROVAL)
        .ifPresentOrElse(
            stalled -> mergeStalledTask(problem, stalled, machine),
            // Only for peers: this node describes its own rules in more detail.
            () -> {
              if (!isSelf && refused.isEmpty()) {
                repair.map(HealthProblems::describeRepair).ifPresent(problem::addDetail);
              }
            });
    bad.stream()
        .findFirst()
        .flatMap(worst -> snapshot.history().of(machine.id(), worst))
        .or(() -> snapshot.history().of(machine.id()))
        .ifPresent(period -> setStart(problem, period));
    return problem;
  }

  private Reason reasonOf(Problem.Machine machine, Reading reading) {
    return detailedByReading.getOrDefault(
        List.of(machine.name(), reading.name()), ReadingReasons.of(machine.name(), reading));
  }

  /** Whether a repair was refused for lack of consent, and that consent is still missing. */
  private boolean isRefused(RepairInProgress repair, Problem.Machine machine) {
    return FailureText.read(repair.failure()).is(FailureText.Kind.NOT_COVERED)
        && MissingConsent.forUncoveredService(repair.failure())
            .filter(word -> MissingConsent.isGranted(node, machine.id(), word, repair.failure()))
            .isEmpty();
  }

  private static void setStart(Problem problem, FleetHistory.StatePeriod period) {
    problem.startedAt(period.sinceMillis());
    if (!period.startObserved() && problem.needsAttention()) {
      problem.addDetail(Phrase.START_UNKNOWN.reason());
    }
  }

  /**
   * Adds the number of waiting tasks to a heap problem. Every node stores every task, so this
   * node's count also applies to a peer.
   */
  private Reason withWaitingTasks(Reason reason) {
    return reason.is(ProblemCode.HEAP_HIGH) || reason.is(ProblemCode.HEAP_FULL)
        ? ResourceLimits.tasksWorthCancelling(node.ledger())
            .map(tasks -> reason.with("waiting", tasks))
            .orElse(reason)
        : reason;
  }

  /** Returns the cause of a local reading's state, if known. */
  private Optional<Reason> cause(Reading reading) {
    return node.readOnly()
        .filter(why -> why.cause().reading().equals(reading.name()))
        .map(why -> why.reason())
        .or(() -> usageDetail(reading))
        .or(() -> Optional.ofNullable(node.findings().reasons().get(reading.name())))
        .filter(cause -> !cause.isEmpty())
        .map(cause ->
            Phrase.READING_CAUSE.reason().with("reading", reading.name()).with("cause", cause));
  }

  private Optional<String> usageDetail(Reading reading) {
    return Resource.of(reading.name())
        .filter(resource -> resource.percentReading().equals(reading.name()))
        .flatMap(node.limits()::highUsage)
        .map(Usage::detail);
  }

  private static Reason describeRepair(RepairInProgress repair) {
    return (repair.isRunning() ? Phrase.REPAIR_RUNS : Phrase.REPAIR_IS_NEXT)
        .reason()
        .with("action", repair.action())
        .with("rule", repair.condition());
  }

  /**
   * Returns the machine's name for use in a command if it accepts this order from this node,
   * otherwise an empty string.
   */
  private String nameIfAccepts(Problem.Machine machine, String order) {
    boolean offered =
        node.profile(machine.id()).stream()
            .flatMap(profile -> profile.actions().stream())
            .anyMatch(action -> action.name().text().equals(order));
    return offered && node.ledger().isOperator(node.self()) ? machine.commandName() : "";
  }

  /** Returns advice to run a cleaning action on the machine, if this node may request one. */
  private Optional<Reason> cleaningAdvice(Problem.Machine machine) {
    boolean mayOrder = machine.id().equals(node.self()) || node.ledger().isOperator(node.self());
    return node.profile(machine.id()).stream()
        .filter(profile -> !node.roster().isOpen() || machine.id().equals(node.self()))
        .filter(profile -> profile.remediation().equals("auto"))
        .flatMap(profile -> profile.actions().stream())
        .filter(action -> !action.operatorsOnly() || mayOrder)
        .filter(
            action -> action.parameters().stream().allMatch(one -> one.defaultValue().isPresent()))
        .map(NodeProfile.Action::name)
        .filter(name -> name.text().startsWith("clean-"))
        .findFirst()
        .map(name ->
            Phrase.CLEAN.reason().with("action", name.text()).with("typed", machine.commandName()));
  }

  /**
   * Removes and returns the stalled repair of a reading, so that it is not reported separately.
   * Repairs of other readings stay separate, so that a problem's suggested command always relates
   * to it.
   */
  private Optional<StalledTask> takeStalledRepair(Author author, Optional<Reading> worst) {
    Optional<String> reading = worst.map(Reading::name);
    Optional<StalledTask> first =
        stalledTasks.stream()
            .filter(stalled -> stalled.machine().equals(author) && stalled.repair().isPresent())
            .filter(stalled -> stalled.repair().map(RepairNote::reading).equals(reading))
            .min(Comparator.comparing(StalledTask::kind));
    first.ifPresent(stalledTasks::remove);
    return first;
  }

  /** Returns the failed task that a schedule's health reading refers to. */
  private Optional<StalledTask> failedRun(Author author, Reading reading) {
    Optional<String> schedule = ScheduleReading.FAILURES.schedule(reading);
    return stalledTasks.stream()
        .filter(stalled -> schedule.isPresent() && stalled.machine().equals(author))
        .filter(stalled -> stalled.kind() == StalledTask.Kind.FAILED)
        .filter(stalled ->
            node.ledger().task(stalled.task()).flatMap(ScheduleNote::schedule).equals(schedule))
        .findFirst();
  }

  /** Merges a failed task into the problem of its schedule instead of reporting it separately. */
  private void mergeFailedRun(Problem problem, StalledTask task) {
    stalledTasks.remove(task);
    Reason reason = reason(Phrase.FIRST_FAILED_RUN, task).with("cause", task.reason());
    problem
        .addDetail(reason)
        .subject(Acknowledgement.taskSubject(task.task()), HealthState.DEGRADED)
        .advise(task.mayApprove() ? Responsible.YOU : Responsible.ON_SITE, reason)
        .blockedKind(task.kind().word());
  }

  private void mergeStalledTask(Problem problem, StalledTask stalled, Problem.Machine machine) {
    Phrase phrase =
        switch (stalled.kind()) {
          case APPROVAL -> Phrase.REPAIR_ASKS;
          case REPAIR, BLOCKING -> Phrase.REPAIR_IN_VAIN;
          case FAILED -> Phrase.REPAIR_FAILED;
        };
    addTaskAdvice(
        problem.addDetail(reason(phrase, stalled)).blockedKind(stalled.kind().word()),
        stalled,
        machine);
  }

  /** Returns a separate problem for a stalled task that no other problem covers. */
  private Problem stalledTaskProblem(StalledTask stalled) {
    Problem.Machine machine = snapshot.machine(stalled.machine());
    ProblemCode code =
        switch (stalled.kind()) {
          case APPROVAL -> ProblemCode.NEEDS_APPROVAL;
          case BLOCKING -> ProblemCode.JOB_BLOCKED;
          case REPAIR -> ProblemCode.TRIED_IN_VAIN;
          case FAILED -> ProblemCode.TASK_FAILED;
        };
    Reason reason =
        reason(code, stalled)
            .with("node", machine.name())
            .with("cause", stalled.reason())
            .with(
                "group",
                code == ProblemCode.TASK_FAILED
                    ? stalled.group().map(TaskKey::brief).orElse("")
                    : "")
            .with("cancel_on", code == ProblemCode.TASK_FAILED ? nodeToCancelOn(stalled) : "");
    Problem problem = new Problem(reason, List.of(machine));
    addTaskAdvice(problem, stalled, machine);
    return failedAtUnknownTime(stalled) ? problem : problem.startedAt(stalled.sinceMillis());
  }

  private boolean failedAtUnknownTime(StalledTask stalled) {
    return stalled.kind() == StalledTask.Kind.FAILED
        && node.ledger()
            .task(stalled.task())
            .filter(task -> stalled.sinceMillis() == task.updated().wallMillis())
            .filter(task -> TaskDates.statusSinceMillis(node, task, snapshot.nowMillis()).isEmpty())
            .isPresent();
  }

  /** Returns the task's creator if this node may not cancel it; otherwise an empty string. */
  private String nodeToCancelOn(StalledTask stalled) {
    return stalled.mayApprove() ? "" : snapshot.names().of(stalled.creator());
  }

  private static Reason reason(Reason.Code code, StalledTask stalled) {
    return code.reason()
        .with("action", stalled.action())
        .with("task", stalled.task().brief())
        .with("rule", stalled.repair().map(RepairNote::condition).orElse(""));
  }

  private void addTaskAdvice(Problem problem, StalledTask stalled, Problem.Machine machine) {
    problem.subject(Acknowledgement.taskSubject(stalled.task()), HealthState.DEGRADED);
    if (stalled.kind() == StalledTask.Kind.APPROVAL && stalled.mayApprove()) {
      Phrase approve = stalled.repair().isPresent() ? Phrase.APPROVE : Phrase.APPROVE_ORDER;
      problem.advise(Responsible.YOU, reason(approve, stalled));
    } else if (stalled.kind() == StalledTask.Kind.APPROVAL) {
      problem.advise(
          Responsible.ON_SITE,
          reason(Phrase.APPROVE_THERE, stalled).with("type_on", machine.name()));
    } else if (stalled.kind() != StalledTask.Kind.BLOCKING) {
      MissingConsent.of(node, stalled)
          .filter(word -> !MissingConsent.isGranted(node, machine.id(), word, stalled.reason()))
          .ifPresent(word -> addConsentAdvice(problem, word, machine));
    }
  }

  private static void addConsentAdvice(Problem problem, String words, Problem.Machine machine) {
    Reason missing =
        Phrase.CONSENT_MISSING.reason().with("consent", words).with("type_on", machine.name());
    problem.addDetail(missing).advise(Responsible.ON_SITE, missing);
  }

  /**
   * Returns the pause problem for a peer's pause reading. Pauses are reported because users may
   * forget one that has no end.
   */
  private Optional<Problem> pause(Problem.Machine machine, PeerView view, Reading reading) {
    return new PeerPauses(snapshot.alertIndex())
        .of(view, reading)
        .map(reason -> reason.with("node", machine.name()).with("type_on", machine.name()))
        .map(reason -> new Problem(reason, List.of(machine)));
  }
}
