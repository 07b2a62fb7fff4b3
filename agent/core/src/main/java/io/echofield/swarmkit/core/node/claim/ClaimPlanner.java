package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskSteps;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.ExecutionGate;
import io.echofield.swarmkit.core.node.context.NextStep;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.engine.CatchUp;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides the next step of an any-node task: wait for this node's turn, claim the task, wait to see
 * whether another claim wins, and start. While another node's lease is valid, the task is left to
 * it.
 *
 * <p>After a restart, the node releases a claim from an earlier session. If that claim was started,
 * the attempt ends as FAILED with an unknown outcome. Not thread-safe.
 */
public final class ClaimPlanner {
  /**
   * Duration of one candidate's turn on a LAN, and the minimum time that a claim waits for
   * competing claims.
   */
  static final long SLOT_MILLIS = 500;

  /**
   * How long a holder that is present keeps its task although its lease renewals do not reach this
   * node.
   */
  static final long PRESENT_HOLDER_TIMEOUT_MILLIS = 86_400_000;

  /**
   * How long a holder keeps its task if it may be at a site behind a radio link, from which no
   * reports are relayed.
   */
  static final long RADIO_HOLDER_TIMEOUT_MILLIS = 3 * LeaseTable.RADIO_LEASE_MILLIS;

  /**
   * Polling interval for waiting claims, because no task event signals that a peer has appeared or
   * left.
   */
  private static final long RECHECK_INTERVAL_MILLIS = 1_000;

  /**
   * Maximum number of unstarted claims of this node. Their leases and that of the running task fit
   * in one beacon.
   */
  static final int CLAIMS_MAX = 8;

  /**
   * Extra starts beyond the attempt limit after a holder disappears. The bound stops a task that
   * crashes its node from crashing every node in turn.
   */
  static final int TAKEOVERS_MAX = 2;

  /**
   * Extra delay before claiming a task found at startup or after a roster change. It allows links
   * to come up and deliver existing claims of other nodes.
   */
  static final long INITIAL_CLAIM_DELAY_MILLIS = 10 * SLOT_MILLIS;

  private static final long NOT_CLAIMABLE = -1;

  /**
   * A task's state when it was last examined.
   *
   * @param renewedMono when the task entered this state, or when its holder last renewed the lease
   * @param claimableSinceMono since when the task has been free and this node able to claim it.
   *     Turns start at this time; otherwise all previously busy nodes would claim the same tasks
   *     together.
   * @param isInitial whether the task has been in this state since this process first saw it
   */
  private record Observation(
      int gen,
      int term,
      TaskStatus status,
      Optional<Author> holder,
      long renewedMono,
      long claimableSinceMono,
      boolean isInitial) {
    static Observation of(TaskView task, long mono) {
      return new Observation(
          task.gen(), task.term(), task.status(), task.holder(), mono, NOT_CLAIMABLE, false);
    }

    Observation asInitial() {
      return new Observation(gen, term, status, holder, renewedMono, claimableSinceMono, true);
    }

    boolean hasSameState(Observation other) {
      return gen == other.gen
          && term == other.term
          && status == other.status
          && holder.equals(other.holder);
    }

    Observation withRenewal(long mono) {
      return new Observation(gen, term, status, holder, mono, NOT_CLAIMABLE, isInitial);
    }

    Observation withClaimableSince(long mono) {
      return new Observation(gen, term, status, holder, renewedMono, mono, isInitial);
    }
  }

  // Set at construction.
  private final NodeContext node;
  private final ExecutionGate gate;
  private final Labels labels;
  private final Distances distances;
  private final Candidates candidates;
  private final BacklogGate backlog;
  private final ClaimSettling claimSettling;
  private final LeaseTable leases;
  private final EarlierClaims earlierClaims;
  // In-memory state.
  private final SortedMap<TaskKey, Observation> observationByTask = new TreeMap<>();

  public ClaimPlanner(NodeContext node, ExecutionGate gate, LeaseTable leases) {
    this.node = node;
    this.gate = gate;
    this.labels = new Labels(node.settings.labels());
    this.distances = new Distances(node);
    this.candidates = new Candidates(node, distances);
    this.backlog = new BacklogGate(node, distances);
    this.claimSettling = new ClaimSettling(node, distances, candidates, backlog);
    this.leases = leases;
    this.earlierClaims = new EarlierClaims(node.self, node.ledger, node.ledger.arrivals());
  }

  /**
   * Call once for a task that was due when an earlier process ended, or that a new roster made due.
   */
  public void onTaskFound(TaskView task, Now now) {
    Observation observation = Observation.of(task, now.monoMillis()).asInitial();
    observationByTask.put(
        task.id().key(),
        observation.withClaimableSince(now.monoMillis() + INITIAL_CLAIM_DELAY_MILLIS));
    if (task.target().isEmpty()) {
      backlog.onTaskFound(task.id().key());
    }
  }

  /** Takes over the peer and backlog state of the instance that this one replaces. */
  public void resume(ClaimPlanner previous) {
    distances.resume(previous.distances);
    backlog.resume(previous.backlog);
  }

  public Distances distances() {
    return distances;
  }

  public BacklogGate backlog() {
    return backlog;
  }

  /** Handles a peer's newest live beacon. */
  public void onBeacon(ClaimLink link, Author sender, Message.Beacon beacon) {
    if (distances.route(sender).isEmpty() || !candidates.wasPresent(sender)) {
      candidates.invalidateCache();
    }
    distances.onBeacon(link, sender, beacon);
    backlog.onBeacon(sender, beacon);
    claimSettling.onBeacon(link, sender, beacon);
  }

  /**
   * Handles a new entry for an unsettled any-node task. {@code from} is empty if it did not arrive
   * on a link.
   */
  public void onMerged(TaskView task, Entry entry, Optional<LinkName> from, boolean foreign) {
    TaskKey key = task.id().key();
    if (foreign) {
      backlog.recordOrigin(
          key, from.isPresent() ? BacklogGate.Kind.LINK : BacklogGate.Kind.FILE, from);
    } else if (backlog.origin(key).isEmpty()) {
      backlog.recordOrigin(key, BacklogGate.Kind.OWN, from);
    }
    if (entry.body() instanceof Body.Life life && life.phase() == Phase.CLAIMED) {
      from.flatMap(node.engine::claimLink)
          .ifPresent(link -> claimSettling.sendReceiptIfAwaited(task, entry.author(), link));
    }
  }

  /** Whether a further claim is allowed. */
  public boolean canClaimMore() {
    // Double the limit during a link outage, so that stalled claims do not block new tasks.
    return leases.unstartedTasks().size() < (backlog.hasOutage() ? 2 : 1) * CLAIMS_MAX;
  }

  /**
   * Decides the next step of a task that is unsettled, accepted and waits for no other task.
   *
   * @param slotFree whether no action runs here
   * @param isRunning whether this task's action runs here
   */
  public NextStep nextStep(TaskView task, boolean slotFree, boolean isRunning, Now now) {
    TaskKey key = task.id().key();
    Observation observation = observe(key, task, now);
    if (isRunning) {
      return new NextStep.Idle();
    }
    boolean heldInOwnName = task.holder().filter(node.self::equals).isPresent();
    Optional<LeaseTable.OwnClaim> held =
        leases
            .claimOf(key)
            .filter(claim -> heldInOwnName && task.status() == TaskStatus.CLAIMED)
            .filter(claim -> claim.matches(task.gen(), task.term()));
    if (held.isEmpty()) {
      // Another claim won, or the task changed otherwise.
      leases.drop(key);
    }
    // A claim in this node's name that existed when this process first saw the task, or was in its
    // store, is from an earlier session. A later claim is from a duplicate node that runs at the
    // same time, and is respected like that of any other node.
    boolean mine =
        heldInOwnName && (held.isPresent() || observation.isInitial() || earlierClaims.has(task));
    return switch (task.status()) {
      case OPEN, FAILED -> tryClaim(task, observation, slotFree, now);
      case CLAIMED ->
          mine
              ? nextStepForOwnClaim(task, held, slotFree, now)
              : nextStepForPeerClaim(task, observation, slotFree, now);
      case RUNNING ->
          mine
              ? new NextStep.Writes(TaskSteps.interrupted(task))
              : nextStepForPeerClaim(task, observation, slotFree, now);
      case DONE, CANCELLED -> new NextStep.Idle();
    };
  }

  /** Forgets a task that no longer concerns this node. */
  public void drop(TaskKey key) {
    observationByTask.remove(key);
    backlog.drop(key);
    leases.drop(key);
  }

  /** Returns the next step for a task that this node claimed, in this session or an earlier one. */
  private NextStep nextStepForOwnClaim(
      TaskView task, Optional<LeaseTable.OwnClaim> held, boolean slotFree, Now now) {
    if (held.isEmpty() || leases.isExpired(held.get(), now)) {
      return release(task);
    }
    LeaseTable.OwnClaim claim = held.get();
    if (!claim.isSettled()) {
      Optional<NextStep> waits = settlingWaitStep(task, claim, now);
      if (waits.isPresent()) {
        return waits.get();
      }
      claim = leases.markSettled(task.id().key(), now.monoMillis());
    }
    long startDeadlineMono =
        Math.min(
            leases.expiryMono(claim),
            claim.settledMono() - SLOT_MILLIS + leases.startTimeoutMillis());
    if (now.monoMillis() >= startDeadlineMono) {
      return release(task);
    }
    Optional<Reason> catchingUp = backlog.waitReason(task);
    if (catchingUp.isPresent()) {
      return new NextStep.WaitsUntil(
          catchingUp.get(),
          Math.min(startDeadlineMono, now.monoMillis() + RECHECK_INTERVAL_MILLIS));
    }
    if (!slotFree) {
      return new NextStep.WaitsForOtherAction(startDeadlineMono);
    }
    ExecutionGate.Verdict verdict =
        gate.judge(ExecutionGate.Request.of(task), node.self, node.roster, now.wallMillis());
    return switch (verdict) {
      case ExecutionGate.Run run ->
          TaskSteps.start(task, node.self)
              .<NextStep>map(life -> new NextStep.Starts(life, task.body().action(), run))
              .orElseGet(NextStep.Idle::new);
      case ExecutionGate.Wait(var reason) -> new NextStep.WaitsUntil(reason, startDeadlineMono);
      case ExecutionGate.Refuse _ -> release(task);
    };
  }

  /** Returns why a claim must still wait for competing claims; empty if it has settled. */
  private Optional<NextStep> settlingWaitStep(TaskView task, LeaseTable.OwnClaim claim, Now now) {
    Reason reason = WaitCode.WAIT_OTHER_CLAIMS.reason();
    long mono = now.monoMillis();
    if (mono < claim.claimedMono() + SLOT_MILLIS) {
      return Optional.of(new NextStep.WaitsUntil(reason, claim.claimedMono() + SLOT_MILLIS));
    } else if (claim.withCreation()) {
      return Optional.empty();
    }
    Optional<Reason> cutOff = backlog.outageWaitReason(task);
    if (cutOff.isPresent()) {
      return Optional.of(new NextStep.WaitsUntil(cutOff.get(), mono + RECHECK_INTERVAL_MILLIS));
    }
    ClaimSettling.Wait wait =
        entryOf(task, claim)
            .map(stored -> claimSettling.computeWait(task, stored, claim.claimedMono()))
            .orElseGet(() ->
                new ClaimSettling.Wait(
                    claim.claimedMono() + node.settings.leaseMillis(), Optional.empty()));
    if (mono >= wait.untilMono()) {
      return backlogWaitStep(task, claim, mono);
    }
    Reason timed = reason.withSpan("left", wait.untilMono() - mono);
    Reason named =
        wait.peer()
            .flatMap(node.board::peer)
            .map(peer -> timed.with("peer", node.board.label(peer)))
            .orElse(timed);
    return Optional.of(
        new NextStep.WaitsUntil(named, Math.min(wait.untilMono(), mono + RECHECK_INTERVAL_MILLIS)));
  }

  /**
   * Keeps a claim on a slow line from settling during a backlog. It could not start and would be
   * released, and the next claim would add to that backlog.
   */
  private Optional<NextStep> backlogWaitStep(TaskView task, LeaseTable.OwnClaim claim, long mono) {
    if (!hasSlowLine() || mono >= claim.claimedMono() + CatchUp.RADIO_MILLIS_MAX) {
      return Optional.empty();
    }
    return backlog
        .waitReason(task)
        .map(reason -> new NextStep.WaitsUntil(reason, mono + RECHECK_INTERVAL_MILLIS));
  }

  /** Returns the entry of a claim; empty if the node has begun another log epoch since. */
  private Optional<StoredEntry> entryOf(TaskView task, LeaseTable.OwnClaim claim) {
    return node.ledger.reader().live(task.id().key()).stream()
        .filter(stored -> stored.entry().log().equals(node.ownLog.id()))
        .filter(stored ->
            stored.entry().body() instanceof Body.Life life
                && claim.matches(life.gen(), life.term()))
        .findFirst();
  }

  private NextStep release(TaskView task) {
    leases.drop(task.id().key());
    return TaskSteps.release(task, node.self)
        .<NextStep>map(NextStep.Writes::new)
        .orElseGet(NextStep.Idle::new);
  }

  /** Returns the next step for a task that another node holds. */
  private NextStep nextStepForPeerClaim(
      TaskView task, Observation observation, boolean slotFree, Now now) {
    Optional<Reason> stays = whyNoTakeover(task);
    if (stays.isPresent()) {
      return new NextStep.Waits(stays.get());
    }
    Author holder = observation.holder().orElseThrow();
    long untilMono = peerLeaseEndMono(holder, observation.renewedMono());
    return now.monoMillis() < untilMono
        ? new NextStep.WaitsUntil(WaitCode.WAIT_OTHER_HOLDER.reason(), untilMono)
        : tryClaim(task, observation, slotFree, now);
  }

  /** Returns why a task stays with its holder even after the lease has ended. */
  public static Optional<Reason> whyNoTakeover(TaskView task) {
    if (task.body().exclusive()) {
      return Optional.of(WaitCode.WAIT_EXCLUSIVE.reason());
    }
    return task.attempts() >= task.spec().attemptsMax() + TAKEOVERS_MAX
        ? Optional.of(WaitCode.WAIT_TAKEOVERS_USED.reason().with("attempts", task.attempts()))
        : Optional.empty();
  }

  /**
   * Returns when this node considers a peer's lease expired. The lease of a removed member ends
   * immediately, because its entries are no longer accepted.
   */
  private long peerLeaseEndMono(Author holder, long renewedMono) {
    boolean removed = !node.roster.isOpen() && node.roster.member(holder).isEmpty();
    if (removed) {
      return renewedMono;
    }
    boolean near =
        distances.isLocal(holder)
            && distances.route(holder).filter(route -> route.next().equals(holder)).isPresent();
    long untilMono = leases.peerLeaseEndMono(near, renewedMono);
    if (near || node.now.monoMillis() < untilMono) {
      return untilMono;
    }
    long longestMono = renewedMono + holderTimeoutMillis(holder);
    return Math.max(
        untilMono, Math.min(longestMono, node.now.monoMillis() + node.settings.leaseMillis()));
  }

  /** Returns how long a holder may keep its task if its lease renewals do not reach this node. */
  private long holderTimeoutMillis(Author holder) {
    boolean reported =
        distances.route(holder).filter(route -> !route.next().equals(holder)).isPresent();
    if (candidates.presentPeers().contains(holder)
        || (reported && distances.mayBeBehindRadio(holder))) {
      return PRESENT_HOLDER_TIMEOUT_MILLIS;
    }
    boolean mayBeHidden =
        !holder.equals(node.self)
            && node.board.peer(holder).isEmpty()
            && Stream.concat(
                    candidates.presentPeers().stream(), distances.sitesBehindRadio().stream())
                .anyMatch(peer -> distances.distanceTo(peer).reach() == Distance.Reach.OTHER_SITE);
    return mayBeHidden ? RADIO_HOLDER_TIMEOUT_MILLIS : 0;
  }

  /** Claims a free task when it is this node's turn. */
  private NextStep tryClaim(TaskView task, Observation observation, boolean slotFree, Now now) {
    TaskKey key = task.id().key();
    Optional<String> missingLabel = labels.firstMissing(task);
    if (missingLabel.isPresent()) {
      return new NextStep.Waits(WaitCode.WAIT_LABEL.reason().with("label", missingLabel.get()));
    }
    ExecutionGate.Verdict verdict =
        gate.judge(ExecutionGate.Request.of(task), node.self, node.roster, now.wallMillis());
    if (verdict instanceof ExecutionGate.Refuse refuse) {
      return new NextStep.Waits(WaitCode.WAIT_REFUSED.reason().with("text", refuse.reason()));
    } else if (verdict instanceof ExecutionGate.Wait wait) {
      return new NextStep.Waits(wait.reason());
    }
    Optional<Reason> catchingUp = backlog.waitReason(task).or(() -> backlog.outageWaitReason(task));
    if (catchingUp.isPresent()) {
      observationByTask.put(
          key,
          observation.claimableSinceMono() > now.monoMillis()
              ? observation
              : observation.withClaimableSince(NOT_CLAIMABLE));
      return new NextStep.Waits(catchingUp.get());
    }
    if (!slotFree || !canClaimMore()) {
      observationByTask.put(key, observation.withClaimableSince(NOT_CLAIMABLE));
      return new NextStep.WaitsForClaimLimit(WaitCode.WAIT_BUSY.reason());
    }
    long claimableSince =
        observation.claimableSinceMono() == NOT_CLAIMABLE
            ? now.monoMillis()
            : observation.claimableSinceMono();
    observationByTask.put(key, observation.withClaimableSince(claimableSince));
    boolean immediately = claimsWithCreation(task, now);
    long turnMono = claimableSince + (immediately ? 0 : candidates.turnMillis(task, task.holder()));
    if (now.monoMillis() < turnMono) {
      return new NextStep.WaitsUntil(WaitCode.WAIT_TURN.reason(), turnMono);
    }
    boolean free = task.status() == TaskStatus.OPEN || task.status() == TaskStatus.FAILED;
    Optional<Body.Life> claim = free ? TaskSteps.claim(task) : TaskSteps.takeOver(task);
    claim.ifPresent(
        life -> leases.addClaim(key, life.gen(), life.term(), hasRadio(), immediately, now));
    node.engine.claimLinks().forEach(link -> link.onClaim(now.monoMillis()));
    return claim
        .<NextStep>map(NextStep.Writes::new)
        .orElseGet(() -> new NextStep.Waits(WaitCode.WAIT_TERMS_USED.reason()));
  }

  /**
   * Whether to claim a task in the commit that creates it. No peer then ever sees it free, so a
   * node that is catching up, and cannot know the other candidates, need not wait.
   */
  private boolean claimsWithCreation(TaskView task, Now now) {
    // On a slow link, the claim may remain queued for minutes after the task itself was sent.
    return task.term() == 0
        && task.gen() == 0
        && !hasSlowLine()
        && task.creator().equals(node.self)
        && backlog
            .origin(task.id().key())
            .filter(origin ->
                origin.kind() == BacklogGate.Kind.OWN && origin.mono() == now.monoMillis())
            .isPresent()
        && node.engine.claimLinks().stream()
            .anyMatch(link -> !link.limits().radio() && link.catchUp().isInProgress());
  }

  private boolean hasSlowLine() {
    return node.engine.claimLinks().stream().anyMatch(link -> link.isUp() && link.onSlowLine());
  }

  /** Whether a radio is up. */
  public boolean hasRadio() {
    return node.engine.claimLinks().stream().anyMatch(link -> link.isUp() && link.limits().radio());
  }

  private Observation observe(TaskKey key, TaskView task, Now now) {
    Observation seen = Observation.of(task, now.monoMillis());
    Observation known = observationByTask.get(key);
    if (known != null && known.hasSameState(seen)) {
      return known;
    }
    Observation updated = known == null ? seen.asInitial() : seen;
    observationByTask.put(key, updated);
    return updated;
  }

  /**
   * Applies the lease renewals in a peer's beacon, which must be live, signed and its newest. A
   * node can renew only its own claims.
   */
  public void onLeasesRenewed(Author sender, List<Message.Beacon.Lease> renewals, Now now) {
    for (Message.Beacon.Lease renewal : renewals) {
      observationByTask.computeIfPresent(
          TaskKey.of(renewal.task()),
          (key, observation) ->
              observation.term() == renewal.term()
                      && observation.holder().filter(sender::equals).isPresent()
                  ? observation.withRenewal(now.monoMillis())
                  : observation);
    }
  }

  /** Whether this node has claims that have not started. */
  public boolean hasUnstartedClaims() {
    return !leases.unstartedTasks().isEmpty();
  }

  /** Returns which node holds the task, and until when; empty if none does. */
  public Optional<LeaseView> lease(TaskView task, boolean isRunning, Now now) {
    Optional<LeaseTable.OwnClaim> held = leases.claimOf(task.id().key());
    if (isRunning && held.isPresent()) {
      boolean overtaken = task.term() != held.get().term() || task.gen() != held.get().gen();
      boolean lost = overtaken || leases.isExpired(held.get(), now);
      return Optional.of(
          new LeaseView(node.self, true, lost, toWallMillis(leases.expiryMono(held.get()), now)));
    }

    Observation observation = observationByTask.get(task.id().key());
    if (!task.isTaken()
        || task.target().isPresent()
        || observation == null
        || task.holder().isEmpty()) {
      return Optional.empty();
    }
    boolean own = task.holder().get().equals(node.self);
    long endsMono =
        own
            ? held.map(leases::expiryMono).orElse(now.monoMillis())
            : peerLeaseEndMono(task.holder().get(), observation.renewedMono());
    return Optional.of(new LeaseView(task.holder().get(), own, false, toWallMillis(endsMono, now)));
  }

  private static long toWallMillis(long mono, Now now) {
    return now.wallMillis() + mono - now.monoMillis();
  }
}
