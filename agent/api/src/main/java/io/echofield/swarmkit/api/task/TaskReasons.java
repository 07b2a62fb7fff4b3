package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.api.problem.MissingConsent;
import io.echofield.swarmkit.api.problem.PeerPauses;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.BlockingJobs;
import io.echofield.swarmkit.core.node.Cancelling;
import io.echofield.swarmkit.core.node.ClockNotes;
import io.echofield.swarmkit.core.node.RepairNote;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.claim.LeaseView;
import io.echofield.swarmkit.core.node.context.NodeSettings;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.core.text.FailureText;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemedyMode;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Finds why a task has its status, for lists and for {@code why task}. Called on the driver thread,
 * for one answer.
 */
final class TaskReasons {
  /**
   * Prefix of the label that names a task's target if that node was unknown when the task was
   * added.
   */
  static final String NODE_LABEL = "node=";

  private final SwarmNode node;
  private final NodeNames names;
  private final long nowMillis;
  private final TaskOrder order;
  private final BlockingJobs jobs;
  private final List<PeerView> peers;
  private final AlertIndex alertIndex;
  private final PeerPauses pauses;
  private final boolean isLinked;

  TaskReasons(SwarmNode node, AlertIndex alertIndex, NodeNames names, long nowMillis) {
    this.alertIndex = alertIndex;
    this.pauses = new PeerPauses(alertIndex);
    this.node = node;
    this.names = names;
    this.jobs = new BlockingJobs(node, nowMillis);
    this.nowMillis = nowMillis;
    this.order = new TaskOrder(node, nowMillis);
    this.peers = node.board().views(nowMillis);
    this.isLinked = node.links().stream().anyMatch(LinkView::up);
  }

  Reason of(TaskView task) {
    if (task.collision()) {
      return TaskCode.TASK_SAME_ID.reason();
    } else if (!task.accepted()) {
      return TaskCode.TASK_OF_STRANGER.reason().with("creator", names.of(task.creator()));
    } else if (task.status() == TaskStatus.CANCELLED) {
      return explainCancelled(task).with("text", task.reason());
    } else if (task.status() == TaskStatus.DONE) {
      return explainDone(task).with("node", task.holder().map(names::of).orElse("A node"));
    } else if (task.isSettled()) {
      return explainFailed(task, TaskCode.TASK_GIVEN_UP)
          .with("cause", classifyFailure(task, task.reason()));
    } else if (order.isExpired(task)) {
      return withTaskFields(task, TaskCode.TASK_EXPIRED)
          .with("expires", Documents.time(task.spec().expiresMillis()));
    } else if (!TaskOrder.awaitsStart(task)) {
      return explainClaimed(task, task.holder().orElseThrow());
    }
    Reason waits = explainDependency(task).orElseGet(() -> explainWaiting(task));
    if (task.status() != TaskStatus.FAILED) {
      return waits;
    }
    Reason retries = explainFailed(task, TaskCode.TASK_RETRIES).with("waits", waits);
    Reason cause = classifyFailure(task, task.reason());
    return cause.is(StoredFailure.FAILED_NO_SERVICE) ? retries.with("cause", cause) : retries;
  }

  private Reason withTaskFields(TaskView task, TaskCode code) {
    return withTaskFields(task, code.reason());
  }

  /** Adds fields for the task's ID, its node, and the node on which it can be changed. */
  private Reason withTaskFields(TaskView task, Reason reason) {
    return reason
        .with("task", task.id().key().brief())
        .with("node", task.target().or(task::holder).map(names::of).orElse(""))
        .with("type_on", nodeToChangeOn(task));
  }

  /** Returns the task's creator if this node may not change it; otherwise an empty string. */
  private String nodeToChangeOn(TaskView task) {
    return node.ledger().mayManage(node.self(), task) ? "" : names.of(task.creator());
  }

  private Reason explainCancelled(TaskView task) {
    Optional<PeerView> peer =
        task.target().or(task::holder).flatMap(machine -> node.board().view(machine, nowMillis));
    if (Cancelling.isInProgress(task, node.roster(), nowMillis)) {
      return withTaskFields(task, TaskCode.TASK_CANCELLING)
          .with(
              "absent",
              peer.filter(view -> !view.state().isReachable()).map(PeerView::label).orElse(""));
    }
    // A peer that has been silent since the cancellation may have received and started the task.
    Optional<PeerView> unaware =
        peer.filter(view ->
                !task.phase().isStarted()
                    && task.updated().wallMillis()
                        > view.peer().map(Peer::lastSeenWallMillis).orElse(Long.MAX_VALUE))
            .filter(view ->
                view.state().isReachable()
                    || view.sinceWallMillis() >= task.create().hlc().wallMillis());
    return TaskCode.TASK_CANCELLED
        .reason()
        .with("unaware", unaware.map(PeerView::label).orElse(""))
        .with(
            "absent",
            unaware.filter(view -> !view.state().isReachable()).map(PeerView::label).orElse(""));
  }

  /** Adds the job that blocks the task's target node, if any, to the reason. */
  private Reason withJobAhead(TaskView task, Reason reason) {
    if (!BlockingJobs.isJob(task)) {
      return reason;
    }
    return task.target()
        .flatMap(jobs::blockingJobOn)
        .map(job ->
            reason.with("job", job.body().action().text()).with("job_task", job.id().key().brief()))
        .orElse(reason);
  }

  private Reason explainDone(TaskView task) {

    return RepairNote.cureText(task)
        .map(seen -> TaskCode.TASK_HELPED.reason().with("seen", seen))
        .or(() ->
            RepairNote.recurrenceText(task)
                .map(seen -> TaskCode.TASK_HELPED_BRIEFLY.reason().with("seen", seen)))
        .or(() ->
            RepairNote.dryRunResult(task).map(would -> explainDryRun(task).with("would", would)))
        .orElseGet(TaskCode.TASK_DONE::reason);
  }

  /**
   * Returns the reason for a dry run. For a rule's task, adds the mode that kept the rule from
   * acting.
   */
  private Reason explainDryRun(TaskView task) {
    Reason reason = TaskCode.TASK_REHEARSED.reason();
    Optional<Reason> mode = node.healer().episodeOf(task.id().key()).flatMap(node::whyPassive);
    return RepairNote.of(task).isEmpty()
        ? reason
        : reason.with("mode", mode.orElseGet(WaitCode.DRY_RUN_OF_NODE::reason));
  }

  private Reason explainFailed(TaskView task, TaskCode code) {
    boolean isUnknown =
        StoredFailure.classify(task.reason(), false).is(StoredFailure.FAILED_UNSUPPORTED);
    return withTaskFields(task, code)
        .with("text", task.reason())
        .with("unknown_action", isUnknown ? task.body().action().text() : "")
        .with("attempts", task.attempts())
        .with("attempts_max", task.spec().attemptsMax());
  }

  /** Returns the kind of a failure, with the command that adds the task again. */
  private Reason classifyFailure(TaskView task, String stored) {

    boolean isExpired = task.spec().isExpired(nowMillis);
    StoredFailure lack =
        FailureText.read(stored).is(FailureText.Kind.NO_ORDERS)
            ? StoredFailure.FAILED_NO_ORDERS
            : StoredFailure.FAILED_NO_SERVICE;
    Reason kind =
        MissingConsent.of(node, task, stored)
            .filter(word -> word.contains("repairs=") && !isExpired)
            .map(word -> lack.reason().with("consent", word))
            .orElseGet(() -> StoredFailure.classify(task.body().action(), stored, isExpired));
    if (kind.is(StoredFailure.FAILED_NO_ORDERS) && kind.text("consent").isEmpty()) {
      kind = kind.with("consent", "orders");
    } else if (kind.is(StoredFailure.FAILED_NO_SERVICE) && kind.text("consent").isEmpty()) {
      kind = StoredFailure.FAILED_OTHERWISE.reason(); // There is no consent to suggest.
    } else if (kind.is(StoredFailure.FAILED_TOO_LATE)
        && !isExpired
        && task.creator().equals(node.self())) {
      kind = StoredFailure.FAILED_CLOCK_AHEAD.reason();
    }
    Reason failure =
        withTaskFields(task, kind)
            .with(
                "add",
                resubmitCommand(
                    task, StoredFailure.needsNewTask(kind) ? kind.text("parameter") : ""));
    return failure.is(StoredFailure.FAILED_NO_OPERATOR)
        ? failure.with("operators", operators())
        : failure;
  }

  /** Returns the command that adds the same task, without the parameter that was refused. */
  private String resubmitCommand(TaskView task, String refused) {
    if (TransferKind.of(task).isPresent()
        || CommandInput.of(task).isPresent()
        || task.body().action().equals(UpgradeConsent.ACTION)) {
      // The command cannot be rebuilt, because the task does not name the local file.
      return "the same command again";
    }
    String labels =
        task.body().labels().stream()
            .map(label -> " --label " + ShellWord.of(label))
            .collect(Collectors.joining());
    String where =
        task.target()
            .map(target -> " --on " + names.forCommand(target))
            .orElse(labels.isEmpty() ? " --any" : labels);
    return task.spec().parameters().entrySet().stream()
        .filter(parameter -> !parameter.getKey().equals(refused))
        .map(parameter ->
            " --param " + ShellWord.of(parameter.getKey() + "=" + parameter.getValue()))
        .collect(Collectors.joining("", "echofield task add " + task.body().action() + where, ""));
  }

  private String operators() {
    return NodeNames.operators(node)
        .reduce((one, other) -> one + " or " + other)
        .orElse("an operator");
  }

  /** Returns a reason if the task is waiting for an unfinished prerequisite. */
  private Optional<Reason> explainDependency(TaskView task) {
    Optional<TaskId> id = task.prerequisite();
    Optional<TaskStatus> status = order.predecessor(task).map(TaskView::status);
    if (id.isEmpty() || status.equals(Optional.of(TaskStatus.DONE))) {
      return Optional.empty();
    }
    Reason waits =
        withTaskFields(task, status.isEmpty() ? TaskCode.AFTER_UNKNOWN : TaskCode.AFTER_UNFINISHED)
            .with("earlier", id.get().key().brief())
            .with("status", status.map(TaskStatus::word).orElse(""));
    return Optional.of(
        order.blocker(task).map(blocker -> explainBlocked(task, blocker)).orElse(waits));
  }

  /** Returns the reason for a task whose dependency {@code blocker} will never be done. */
  Reason explainBlocked(TaskView task, TaskView blocker) {
    TaskCode code =
        switch (blocker.status()) {
          case CANCELLED -> TaskCode.AFTER_CANCELLED;
          case FAILED -> TaskCode.AFTER_FAILED;
          case OPEN, CLAIMED, RUNNING, DONE -> TaskCode.AFTER_EXPIRED;
        };
    Optional<TaskId> between = task.prerequisite().filter(id -> !id.equals(blocker.id()));
    return withTaskFields(task, code)
        .with("earlier", between.map(id -> id.key().brief()).orElse(""))
        .with("blocker", blocker.id().key().brief())
        .with("blocker_type_on", nodeToChangeOn(blocker));
  }

  private Reason explainWaiting(TaskView task) {
    Optional<Reason> localReason = node.waitReason(task.id().key());
    if (task.target().isEmpty()) {
      return NodeSettings.nodeNamedBy(task.body().labels())
          .flatMap(name -> explainNamedTarget(task, name))
          .orElseGet(() -> explainUnclaimed(task, localReason));
    } else if (!task.target().get().equals(node.self())) {
      return withTaskFields(task, explainPeerTarget(task, task.target().get()));
    } else if (localReason.isEmpty()) {
      return node.hasActiveWork()
          ? withJobAhead(task, withTaskFields(task, TaskCode.TASK_QUEUED))
          : withTaskFields(task, TaskCode.TASK_NEXT);
    }
    return localReason.get().is(WaitCode.WAIT_APPROVAL)
        ? withTaskFields(task, TaskCode.TASK_NEEDS_APPROVAL)
        : withTaskFields(task, TaskCode.TASK_HELD_BACK).with("here", localReason.get());
  }

  private Reason explainPeerTarget(TaskView task, Author target) {
    if (node.roster().isOpen() && !task.creator().equals(target)) {
      return TaskCode.TARGET_REFUSES.reason();
    } else if (node.roster().revoked().containsKey(target)) {
      return TaskCode.TARGET_REMOVED.reason();
    } else if (!node.roster().isOpen() && node.roster().member(target).isEmpty()) {
      return TaskCode.TARGET_NO_MEMBER.reason();
    } else if (waitsForTime(task, target)) {
      return TaskCode.TARGET_CLOCK.reason().with("creator", names.of(task.creator()));
    } else if (!isLinked) {
      return TaskCode.TARGET_NO_LINK.reason();
    }
    Optional<PeerView> view = node.board().view(target, nowMillis);
    boolean isCarried = view.filter(PeerView::isCarried).isPresent();
    return explainAbsence(view, TaskCode.TARGET_UNSEEN, TaskCode.TARGET_ABSENT)
        .map(absent -> isCarried ? withCarrier(task, absent) : absent)
        .or(() -> view.flatMap(peer -> explainDeferral(task, peer)))
        .orElseGet(() -> withJobAhead(task, TaskCode.TARGET_NOT_STARTED.reason()));
  }

  /** Adds that a task needs a carrier, and its expiry, which may come before the next visit. */
  private static Reason withCarrier(TaskView task, Reason absent) {
    Reason carried = absent.with("carried", "yes");
    return task.spec().notAfterSeconds() == 0
        ? carried
        : carried.with("expires", Documents.time(task.spec().expiresMillis()));
  }

  /**
   * Whether the target node has requested the current time and is probably still waiting for the
   * reply.
   */
  private boolean waitsForTime(TaskView task, Author target) {
    return ClockNotes.awaitsAnswer(task, target)
        || (ClockNotes.hasAsked(task, target)
            && !node.reachability().isReachable(target, node.now().monoMillis())
            && node.board()
                .viewIfReachable(target, nowMillis)
                .flatMap(peer -> explainDeferral(task, peer))
                .isEmpty());
  }

  /**
   * Returns why a reachable peer has not started a task, checking the causes in the same order as
   * the peer.
   */
  private Optional<Reason> explainDeferral(TaskView task, PeerView peer) {
    String mode = peer.author().flatMap(node::profile).map(NodeProfile::remediation).orElse("");
    boolean changes = !ActionCatalog.isHarmless(task.body().action());
    Optional<Reason> pause = pauses.ofMachine(peer);
    if (pause.isPresent()) {
      return Optional.of(new Reason(TaskCode.TARGET_PAUSED, pause.get().fields()));
    } else if (changes && node.roster().isPaused()) {
      String resumeOn = NodeNames.authorities(node);
      return Optional.of(TaskCode.TARGET_SWARM_PAUSED.reason().with("operators", resumeOn));
    } else if (mode.equals(RemedyMode.OFF.word())) {
      return Optional.of(TaskCode.TARGET_OFF.reason());
    }
    boolean mayAsk = changes && mode.equals(RemedyMode.APPROVE.word()) && !task.approved();
    if (mayAsk || RepairNote.awaitsApproval(task)) {
      return Optional.of(TaskCode.TARGET_ASKS.reason());
    }
    return Optional.empty();
  }

  /** Returns a reason if a node was never seen, or is gone. */
  private Optional<Reason> explainAbsence(Optional<PeerView> view, TaskCode unseen, TaskCode gone) {
    return view.isEmpty()
        ? Optional.of(unseen.reason())
        : view.filter(peer -> !peer.state().isReachable())
            .map(peer ->
                gone.reason()
                    .with("state", peer.state().word())
                    .with("since", Documents.time(peer.sinceWallMillis()))
                    .with("text", Presence.reason(peer, alertIndex)));
  }

  /** Returns a reason if the named node is unreachable or is deferring the task. */
  private Optional<Reason> explainNamedTarget(TaskView task, String name) {
    if (name.equals(node.nameOf(node.self()))) {
      return Optional.empty();
    }
    Optional<PeerView> view = peers.stream().filter(peer -> peer.label().equals(name)).findFirst();
    String invite = node.roster().isOpen() || view.isPresent() || !NodeId.isLegal(name) ? "" : name;
    return explainAbsence(view, TaskCode.TARGET_UNSEEN, TaskCode.TARGET_ABSENT)
        .or(() -> view.flatMap(peer -> explainDeferral(task, peer)))
        .map(reason -> withTaskFields(task, reason).with("node", name).with("invite", invite));
  }

  private Reason explainUnclaimed(TaskView task, Optional<Reason> localReason) {
    Reason open =
        withCandidate(
            task,
            withTaskFields(task, TaskCode.TASK_UNCLAIMED).with("labels", task.body().labels()),
            localReason);
    boolean isAlone = peers.stream().noneMatch(peer -> peer.state().isReachable());
    Reason reason = isAlone ? open.with("peers", 0) : open.with("paused", pausedCandidates(task));
    Reason known = localReason.map(why -> reason.with("here", why)).orElse(reason);
    return localReason
        .filter(why -> why.is(WaitCode.WAIT_REFUSED))
        .map(refused -> classifyFailure(task, refused.text("text")))
        .filter(StoredFailure::needsNewTask)
        .map(failure -> known.with("cause", failure))
        .orElse(known);
  }

  private List<PeerView> peersWithLabels(TaskView task) {
    return peers.stream()
        .filter(view -> view.peer().filter(peer -> node.hasLabelsOf(peer, task)).isPresent())
        .toList();
  }

  /** Returns the reachable peers with a task's labels, if all of them are paused. */
  private List<String> pausedCandidates(TaskView task) {
    List<PeerView> reachable =
        peersWithLabels(task).stream().filter(view -> view.state().isReachable()).toList();
    return reachable.stream().allMatch(view -> pauses.ofMachine(view).isPresent())
        ? reachable.stream().map(PeerView::label).toList()
        : List.of();
  }

  /**
   * Extends the reason with a reachable peer that matches the task's labels, or notes that no known
   * node matches.
   */
  private Reason withCandidate(TaskView task, Reason open, Optional<Reason> localReason) {
    if (localReason.filter(why -> why.is(WaitCode.WAIT_LABEL)).isEmpty()) {
      return open;
    }
    List<PeerView> candidates = peersWithLabels(task);
    return candidates.isEmpty()
        ? open.with("unlabelled", task.body().labels())
        : candidates.stream()
            .filter(view -> view.state().isReachable() && pauses.ofMachine(view).isEmpty())
            .findFirst()
            .map(view -> open.with("able", view.label()))
            .orElse(open);
  }

  private Reason explainClaimed(TaskView task, Author holder) {
    TaskCode code =
        task.status() == TaskStatus.CLAIMED ? TaskCode.TASK_CLAIMED : TaskCode.TASK_RUNNING;
    Optional<PeerView> view = node.board().view(holder, nowMillis);
    Reason how =
        holder.equals(node.self())
            ? code.reason()
            : explainAbsence(view, TaskCode.HOLDER_ABSENT, TaskCode.HOLDER_ABSENT)
                .map(absent ->
                    view.filter(PeerView::isCarried).isPresent()
                        ? absent.with("carried", "yes")
                        : absent)
                .orElse(code.reason())
                .with("peer", names.of(holder));
    Reason held = withTaskFields(task, how).with("status", task.status().word());
    return node.lease(task.id().key())
        .map(lease -> held.with("lease", explainLease(task, lease)))
        .orElse(held);
  }

  private Reason explainLease(TaskView task, LeaseView lease) {
    TaskCode ofPeer = task.body().exclusive() ? TaskCode.LEASE_EXCLUSIVE : TaskCode.LEASE_OF_PEER;
    TaskCode activeCode = lease.own() ? TaskCode.LEASE_OWN : ofPeer;
    Reason reason =
        (lease.lost() ? TaskCode.LEASE_LOST : activeCode)
            .reason()
            .with("node", names.of(lease.holder()))
            .with("until", Documents.time(lease.untilWallMillis() / 1_000 * 1_000));
    return node.waitReason(task.id().key())
        .filter(localReason -> !localReason.is(WaitCode.WAIT_OTHER_HOLDER))
        .map(localReason -> reason.with("here", localReason))
        .orElse(reason);
  }
}
