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
  /** Length of one turn on a LAN, and the shortest time for which a claim settles. */
  static final long SLOT_MILLIS = 500;

  /**
   * How long a holder that is present keeps its task although its lease renewals do not reach this
   * node.
   */
  static final long PRESENT_MILLIS_MAX = 86_400_000;

  /**
   * How long a holder keeps its task if it may be at a site behind a radio link, from which no
   * reports are relayed.
   */
  static final long BEHIND_RADIO_MILLIS = 3 * LeaseTable.RADIO_MILLIS;

  /**
   * Polling interval for waiting claims, because no task event signals that a peer has appeared or
   * left.
   */
  private static final long LOOK_AGAIN_MILLIS = 1_000;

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
   * Extra pause before a task is claimed that this process found at its start or under a new
   * roster. Other nodes may have claimed it meanwhile, which shows as soon as links are up.
   */
  static final long FOUND_PAUSE_MILLIS = 10 * SLOT_MILLIS;

  private static final long NOT_BIDDING = -1;

  /**
   * A task's state when it was last examined.
   *
   * @param heardMono when the task entered this state, or when its holder last renewed the lease
   * @param biddingMono since when the task has been free and this node able to claim it. Turns
   *     start at this time; otherwise all previously busy nodes would claim the same tasks
   *     together.
   * @param first whether the task has been in this state since this process first saw it
   */
  private record Watch(
      int gen,
      int term,
      TaskStatus status,
      Optional<Author> holder,
      long heardMono,
      long biddingMono,
      boolean first) {
    static Watch of(TaskView task, long mono) {
      return new Watch(
          task.gen(), task.term(), task.status(), task.holder(), mono, NOT_BIDDING, false);
    }

    Watch asFirst() {
      return new Watch(gen, term, status, holder, heardMono, biddingMono, true);
    }

    boolean same(Watch other) {
      return gen == other.gen
          && term == other.term
          && status == other.status
          && holder.equals(other.holder);
    }

    Watch heard(long mono) {
      return new Watch(gen, term, status, holder, mono, NOT_BIDDING, first);
    }

    Watch bidding(long mono) {
      return new Watch(gen, term, status, holder, heardMono, mono, first);
    }
  }

  // Set at construction.
  private final NodeContext node;
  private final ExecutionGate gate;
  private final Labels labels;
  private final Distances distances;
  private final Candidates candidates;
  private final BacklogGate backlog;
  private final ClaimSettling settling;
  private final LeaseTable leases;
  private final EarlierClaims earlier;
  // In-memory state.
  private final SortedMap<TaskKey, Watch> watches = new TreeMap<>();

  public ClaimPlanner(NodeContext node, ExecutionGate gate, LeaseTable leases) {
    this.node = node;
    this.gate = gate;
    this.labels = new Labels(node.settings.labels());
    this.distances = new Distances(node);
    this.candidates = new Candidates(node, distances);
    this.backlog = new BacklogGate(node, distances);
    this.settling = new ClaimSettling(node, distances, candidates, backlog);
    this.leases = leases;
    this.earlier = new EarlierClaims(node.self, node.ledger, node.ledger.arrivals());
  }

  /**
   * Call once for a task that was due when an earlier process ended, or that a new roster made due.
   */
  public void found(TaskView task, Now now) {
    Watch watch = Watch.of(task, now.monoMillis()).asFirst();
    watches.put(task.id().key(), watch.bidding(now.monoMillis() + FOUND_PAUSE_MILLIS));
    if (task.target().isEmpty()) {
      backlog.found(task.id().key());
    }
  }

  /** Takes over the peer and backlog state of the instance that this one replaces. */
  public void resume(ClaimPlanner before) {
    distances.resume(before.distances);
    backlog.resume(before.backlog);
  }

  public Distances distances() {
    return distances;
  }

  public BacklogGate backlog() {
    return backlog;
  }

  /** Handles a peer's newest live beacon. */
  public void heard(ClaimLink link, Author sender, Message.Beacon beacon) {
    if (distances.route(sender).isEmpty() || !candidates.wasPresent(sender)) {
      candidates.refresh();
    }
    distances.heard(link, sender, beacon);
    backlog.heard(sender, beacon);
    settling.heard(link, sender, beacon);
  }

  /**
   * Handles a new entry for an unsettled any-node task. {@code from} is empty if it did not arrive
   * on a link.
   */
  public void merged(TaskView task, Entry entry, Optional<LinkName> from, boolean foreign) {
    TaskKey key = task.id().key();
    if (foreign) {
      backlog.came(key, from.isPresent() ? BacklogGate.Kind.LINK : BacklogGate.Kind.FILE, from);
    } else if (backlog.origin(key).isEmpty()) {
      backlog.came(key, BacklogGate.Kind.OWN, from);
    }
    if (entry.body() instanceof Body.Life life && life.phase() == Phase.CLAIMED) {
      from.flatMap(node.engine::claimLink)
          .ifPresent(link -> settling.answer(task, entry.author(), link));
    }
  }

  /** Whether a further claim is allowed. */
  public boolean room() {
    // Claims that wait for a broken link must leave room for new tasks.
    return leases.notStarted().size() < (backlog.hasOutage() ? 2 : 1) * CLAIMS_MAX;
  }

  /**
   * Decides the next step of a task that is unsettled, accepted and waits for no other task.
   *
   * @param handsFree whether no action runs here
   * @param runs whether this task's action runs here
   */
  public NextStep look(TaskView task, boolean handsFree, boolean runs, Now now) {
    TaskKey key = task.id().key();
    Watch watch = watch(key, task, now);
    if (runs) {
      return new NextStep.Rests();
    }
    boolean bearsMyName = task.holder().filter(node.self::equals).isPresent();
    Optional<LeaseTable.Held> held =
        leases
            .held(key)
            .filter(claim -> bearsMyName && task.status() == TaskStatus.CLAIMED)
            .filter(claim -> claim.is(task.gen(), task.term()));
    if (held.isEmpty()) {
      // Another claim won, or the task changed otherwise.
      leases.drop(key);
    }
    // A claim in this node's name that existed when this process first saw the task, or was in its
    // store, is from an earlier session. A later one is from a duplicate node that runs at the same
    // time, and is respected like that of any other node.
    boolean mine = bearsMyName && (held.isPresent() || watch.first() || earlier.has(task));
    return switch (task.status()) {
      case OPEN, FAILED -> bid(task, watch, handsFree, now);
      case CLAIMED ->
          mine ? claimed(task, held, handsFree, now) : respect(task, watch, handsFree, now);
      case RUNNING ->
          mine
              ? new NextStep.Writes(TaskSteps.interrupted(task))
              : respect(task, watch, handsFree, now);
      case DONE, CANCELLED -> new NextStep.Rests();
    };
  }

  /** Forgets a task that no longer concerns this node. */
  public void drop(TaskKey key) {
    watches.remove(key);
    backlog.drop(key);
    leases.drop(key);
  }

  /** Returns the next step for a task that this node claimed, in this session or an earlier one. */
  private NextStep claimed(
      TaskView task, Optional<LeaseTable.Held> held, boolean handsFree, Now now) {
    if (held.isEmpty() || leases.lost(held.get(), now)) {
      return release(task);
    }
    LeaseTable.Held claim = held.get();
    if (!claim.isSettled()) {
      Optional<NextStep> waits = settles(task, claim, now);
      if (waits.isPresent()) {
        return waits.get();
      }
      claim = leases.settled(task.id().key(), now.monoMillis());
    }
    long patientMono =
        Math.min(
            leases.endsMono(claim), claim.settledMono() - SLOT_MILLIS + leases.patienceMillis());
    if (now.monoMillis() >= patientMono) {
      return release(task);
    }
    Optional<Reason> catchingUp = backlog.holds(task);
    if (catchingUp.isPresent()) {
      return new NextStep.WaitsUntil(
          catchingUp.get(), Math.min(patientMono, now.monoMillis() + LOOK_AGAIN_MILLIS));
    }
    if (!handsFree) {
      return new NextStep.WaitsForOtherAction(patientMono);
    }
    ExecutionGate.Verdict verdict =
        gate.judge(ExecutionGate.Asked.of(task), node.self, node.roster, now.wallMillis());
    if (verdict instanceof ExecutionGate.Run run) {
      return TaskSteps.start(task, node.self)
          .<NextStep>map(life -> new NextStep.Starts(life, task.body().action(), run))
          .orElseGet(NextStep.Rests::new);
    } else if (verdict instanceof ExecutionGate.Wait wait) {
      return new NextStep.WaitsUntil(wait.reason(), patientMono);
    }
    return release(task);
  }

  /** Returns what a claim waits for; empty if it has settled. */
  private Optional<NextStep> settles(TaskView task, LeaseTable.Held claim, Now now) {
    Reason reason = WaitCode.WAIT_OTHER_CLAIMS.reason();
    long mono = now.monoMillis();
    if (mono < claim.claimedMono() + SLOT_MILLIS) {
      return Optional.of(new NextStep.WaitsUntil(reason, claim.claimedMono() + SLOT_MILLIS));
    } else if (claim.withCreation()) {
      return Optional.empty();
    }
    Optional<Reason> cutOff = backlog.awaitsLink(task);
    if (cutOff.isPresent()) {
      return Optional.of(new NextStep.WaitsUntil(cutOff.get(), mono + LOOK_AGAIN_MILLIS));
    }
    ClaimSettling.Wait wait =
        entryOf(task, claim)
            .map(stored -> settling.waitOf(task, stored, claim.claimedMono()))
            .orElseGet(
                () ->
                    new ClaimSettling.Wait(
                        claim.claimedMono() + node.settings.leaseMillis(), Optional.empty()));
    if (mono >= wait.untilMono()) {
      return Optional.empty();
    }
    Reason timed = reason.withSpan("left", wait.untilMono() - mono);
    Reason named =
        wait.peer()
            .flatMap(node.board::peer)
            .map(peer -> timed.with("peer", node.board.label(peer)))
            .orElse(timed);
    return Optional.of(
        new NextStep.WaitsUntil(named, Math.min(wait.untilMono(), mono + LOOK_AGAIN_MILLIS)));
  }

  /** Returns the entry of a claim; empty if the node has begun another log epoch since. */
  private Optional<StoredEntry> entryOf(TaskView task, LeaseTable.Held claim) {
    return node.ledger.reader().live(task.id().key()).stream()
        .filter(stored -> stored.entry().log().equals(node.own.id()))
        .filter(
            stored ->
                stored.entry().body() instanceof Body.Life life
                    && claim.is(life.gen(), life.term()))
        .findFirst();
  }

  private NextStep release(TaskView task) {
    leases.drop(task.id().key());
    return TaskSteps.release(task, node.self)
        .<NextStep>map(NextStep.Writes::new)
        .orElseGet(NextStep.Rests::new);
  }

  /** Returns the next step for a task that another node holds. */
  private NextStep respect(TaskView task, Watch watch, boolean handsFree, Now now) {
    Optional<Reason> stays = whyNoTakeover(task);
    if (stays.isPresent()) {
      return new NextStep.Waits(stays.get());
    }
    Author holder = watch.holder().orElseThrow();
    long untilMono = respectedUntilMono(holder, watch.heardMono());
    return now.monoMillis() < untilMono
        ? new NextStep.WaitsUntil(WaitCode.WAIT_OTHER_HOLDER.reason(), untilMono)
        : bid(task, watch, handsFree, now);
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
  private long respectedUntilMono(Author holder, long heardMono) {
    boolean removed = !node.roster.open() && node.roster.member(holder).isEmpty();
    if (removed) {
      return heardMono;
    }
    boolean near =
        distances.isLocal(holder)
            && distances.route(holder).filter(route -> route.next().equals(holder)).isPresent();
    long untilMono = leases.respectedUntilMono(near, heardMono);
    if (near || node.now.monoMillis() < untilMono) {
      return untilMono;
    }
    long longestMono = heardMono + longestMillis(holder);
    return Math.max(
        untilMono, Math.min(longestMono, node.now.monoMillis() + node.settings.leaseMillis()));
  }

  /** Returns how long a holder may keep its task if its lease renewals do not reach this node. */
  private long longestMillis(Author holder) {
    boolean reported =
        distances.route(holder).filter(route -> !route.next().equals(holder)).isPresent();
    if (candidates.present().contains(holder) || (reported && distances.mayBeOnAir(holder))) {
      return PRESENT_MILLIS_MAX;
    }
    boolean mayBeHidden =
        !holder.equals(node.self)
            && node.board.peer(holder).isEmpty()
            && Stream.concat(candidates.present().stream(), distances.sitesOnAir().stream())
                .anyMatch(peer -> distances.of(peer).reach() == Distance.Reach.OTHER_SITE);
    return mayBeHidden ? BEHIND_RADIO_MILLIS : 0;
  }

  /** Claims a free task when it is this node's turn. */
  private NextStep bid(TaskView task, Watch watch, boolean handsFree, Now now) {
    TaskKey key = task.id().key();
    Optional<String> lacking = labels.lacking(task);
    if (lacking.isPresent()) {
      return new NextStep.Waits(WaitCode.WAIT_LABEL.reason().with("label", lacking.get()));
    }
    ExecutionGate.Verdict verdict =
        gate.judge(ExecutionGate.Asked.of(task), node.self, node.roster, now.wallMillis());
    if (verdict instanceof ExecutionGate.Refuse refuse) {
      return new NextStep.Waits(WaitCode.WAIT_REFUSED.reason().with("text", refuse.reason()));
    } else if (verdict instanceof ExecutionGate.Wait wait) {
      return new NextStep.Waits(wait.reason());
    }
    Optional<Reason> catchingUp = backlog.holds(task).or(() -> backlog.awaitsLink(task));
    if (catchingUp.isPresent()) {
      watches.put(key, watch.biddingMono() > now.monoMillis() ? watch : watch.bidding(NOT_BIDDING));
      return new NextStep.Waits(catchingUp.get());
    }
    if (!handsFree || !room()) {
      watches.put(key, watch.bidding(NOT_BIDDING));
      return new NextStep.WaitsForClaimLimit(WaitCode.WAIT_BUSY.reason());
    }
    long bidding = watch.biddingMono() == NOT_BIDDING ? now.monoMillis() : watch.biddingMono();
    watches.put(key, watch.bidding(bidding));
    boolean immediately = claimsWithCreation(task, now);
    long turnMono = bidding + (immediately ? 0 : candidates.turnMillis(task, task.holder()));
    if (now.monoMillis() < turnMono) {
      return new NextStep.WaitsUntil(WaitCode.WAIT_TURN.reason(), turnMono);
    }
    boolean free = task.status() == TaskStatus.OPEN || task.status() == TaskStatus.FAILED;
    Optional<Body.Life> claim = free ? TaskSteps.claim(task) : TaskSteps.takeOver(task);
    claim.ifPresent(
        life -> leases.claimed(key, life.gen(), life.term(), hasRadio(), immediately, now));
    node.engine.claimLinks().forEach(link -> link.claimed(now.monoMillis()));
    return claim
        .<NextStep>map(NextStep.Writes::new)
        .orElseGet(() -> new NextStep.Waits(WaitCode.WAIT_TERMS_USED.reason()));
  }

  /**
   * Whether to claim a task in the commit that creates it. No peer then ever sees it free, so a
   * node that is catching up, and cannot know the other candidates, need not wait.
   */
  private boolean claimsWithCreation(TaskView task, Now now) {
    // On a slow line, the claim may wait in a queue for minutes after its task has left.
    return task.term() == 0
        && task.gen() == 0
        && node.engine.claimLinks().stream().noneMatch(link -> link.up() && link.onSlowLine())
        && task.creator().equals(node.self)
        && backlog
            .origin(task.id().key())
            .filter(
                origin ->
                    origin.kind() == BacklogGate.Kind.OWN && origin.mono() == now.monoMillis())
            .isPresent()
        && node.engine.claimLinks().stream()
            .anyMatch(link -> !link.limits().radio() && link.catchUp().unsure());
  }

  /** Whether a radio is up. */
  public boolean hasRadio() {
    return node.engine.claimLinks().stream().anyMatch(link -> link.up() && link.limits().radio());
  }

  private Watch watch(TaskKey key, TaskView task, Now now) {
    Watch seen = Watch.of(task, now.monoMillis());
    Watch known = watches.get(key);
    if (known != null && known.same(seen)) {
      return known;
    }
    Watch news = known == null ? seen.asFirst() : seen;
    watches.put(key, news);
    return news;
  }

  /**
   * Applies the lease renewals in a peer's beacon, which must be live, signed and its newest. A
   * node can renew only its own claims.
   */
  public void renewed(Author sender, List<Message.Beacon.Lease> renewals, Now now) {
    for (Message.Beacon.Lease renewal : renewals) {
      watches.computeIfPresent(
          TaskKey.of(renewal.task()),
          (key, watch) ->
              watch.term() == renewal.term() && watch.holder().filter(sender::equals).isPresent()
                  ? watch.heard(now.monoMillis())
                  : watch);
    }
  }

  /** Whether this node has claims that have not started. */
  public boolean busy() {
    return !leases.notStarted().isEmpty();
  }

  /** Returns which node holds the task, and until when; empty if none does. */
  public Optional<LeaseView> lease(TaskView task, boolean runs, Now now) {
    Optional<LeaseTable.Held> held = leases.held(task.id().key());
    if (runs && held.isPresent()) {
      boolean overtaken = task.term() != held.get().term() || task.gen() != held.get().gen();
      boolean lost = overtaken || leases.lost(held.get(), now);
      return Optional.of(
          new LeaseView(node.self, true, lost, wall(leases.endsMono(held.get()), now)));
    }

    Watch watch = watches.get(task.id().key());
    if (!task.isTaken() || task.target().isPresent() || watch == null || task.holder().isEmpty()) {
      return Optional.empty();
    }
    boolean own = task.holder().get().equals(node.self);
    long endsMono =
        own
            ? held.map(leases::endsMono).orElse(now.monoMillis())
            : respectedUntilMono(task.holder().get(), watch.heardMono());
    return Optional.of(new LeaseView(task.holder().get(), own, false, wall(endsMono, now)));
  }

  private static long wall(long mono, Now now) {
    return now.wallMillis() + mono - now.monoMillis();
  }
}
