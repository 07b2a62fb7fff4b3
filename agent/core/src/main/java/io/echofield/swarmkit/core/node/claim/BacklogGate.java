package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.node.context.ResourceLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Trait;
import io.echofield.swarmkit.core.sync.engine.CatchUp;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.WaitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Holds back the any-node tasks whose results may still be in transit to this node, and announces
 * that to the peers (C-18). Not thread-safe; times are monotonic milliseconds.
 */
public final class BacklogGate {
  /**
   * Time allowed for reading the next bundle on a USB drive, which may contain the tasks' results.
   */
  static final long NEXT_FILE_MILLIS = 5_000;

  private static final long NEVER = Long.MAX_VALUE;

  /** A link failure that made peers unreachable, and its time. */
  private record Outage(LinkName link, long mono) {}

  /** The source of a task, or of the latest entry that a peer wrote for it. */
  enum Kind {
    /** This process created the task. */
    OWN,
    /** The task was open at startup, or a new roster reopened it. */
    FOUND,
    FILE,
    LINK
  }

  /** The source and arrival time of a task. {@code link} is present only for {@link Kind#LINK}. */
  record Origin(Kind kind, Optional<LinkName> link, long mono) {}

  // Set at construction.
  private final NodeContext node;
  private final Distances distances;

  // In-memory state.
  private final SortedMap<TaskKey, Origin> originByTask = new TreeMap<>();
  private final SortedMap<LinkName, List<Trait>> announcedTraitsByLink = new TreeMap<>();

  /** When this node last announced on each link that it is catching up or has caught up. */
  private final SortedMap<LinkName, Long> catchUpAnnouncedMonoByLink = new TreeMap<>();

  /** The time at which each gateway last announced that it is forwarding a backlog. */
  private final SortedMap<Author, Long> forwardingMonoByGateway = new TreeMap<>();

  /**
   * The roster version announced by each member whose last beacon was ahead of this node's roster.
   */
  private final SortedMap<Author, Long> rosterVersionByMember = new TreeMap<>();

  /**
   * The tasks that first arrived after all currently forwarding gateways had started forwarding.
   */
  private final SortedSet<TaskKey> newTasks = new TreeSet<>();

  private Optional<Outage> outage = Optional.empty();
  private long startedMono = NEVER;
  private boolean hasReconciled;
  private long importDeadlineMono = Long.MIN_VALUE;
  private List<Object> state = List.of();

  BacklogGate(NodeContext node, Distances distances) {
    this.node = node;
    this.distances = distances;
  }

  void resume(BacklogGate earlier) {
    originByTask.putAll(earlier.originByTask);
    announcedTraitsByLink.putAll(earlier.announcedTraitsByLink);
    catchUpAnnouncedMonoByLink.putAll(earlier.catchUpAnnouncedMonoByLink);
    forwardingMonoByGateway.putAll(earlier.forwardingMonoByGateway);
    startedMono = earlier.startedMono;
    hasReconciled = earlier.hasReconciled;
    outage = earlier.outage;
    importDeadlineMono = earlier.importDeadlineMono;
  }

  /** Records the source of a new entry for an unsettled any-node task. */
  void recordOrigin(TaskKey key, Kind kind, Optional<LinkName> link) {
    boolean first = originByTask.put(key, new Origin(kind, link, node.now.monoMillis())) == null;
    boolean live =
        kind == Kind.OWN
            || link.flatMap(node.engine::claimLink)
                .filter(over -> !over.catchUp().isInProgress())
                .isPresent();
    if (first && live && !forwardingMonoByGateway.isEmpty()) {
      newTasks.add(key);
    }
  }

  /** Registers a task for which no entry has arrived since startup. */
  void onTaskFound(TaskKey key) {
    originByTask.putIfAbsent(key, new Origin(Kind.FOUND, Optional.empty(), node.now.monoMillis()));
  }

  void drop(TaskKey key) {
    originByTask.remove(key);
    newTasks.remove(key);
  }

  Optional<Origin> origin(TaskKey key) {
    return Optional.ofNullable(originByTask.get(key));
  }

  /**
   * Records that one part of a bundle has been merged.
   *
   * @param heads the exporter's log heads, which come after the entries in a bundle
   */
  public void onBundleMerged(List<Message.Heads> heads) {
    boolean complete =
        !heads.isEmpty()
            && heads.stream()
                .flatMap(part -> part.items().stream())
                .allMatch(item -> node.ledger.log(item.log()).count() >= item.count());
    importDeadlineMono = node.now.monoMillis() + (complete ? NEXT_FILE_MILLIS : giveUpMillis());
  }

  /** Records an import from a file that does not list its exporter's log heads. */
  public void onImported() {
    importDeadlineMono = Math.max(importDeadlineMono, node.now.monoMillis() + NEXT_FILE_MILLIS);
  }

  /** Handles a peer's newest live beacon. */
  void onBeacon(Author sender, Message.Beacon beacon) {
    if (beacon.linkUsage().has(Trait.FORWARDS_BACKLOG) && !beacon.goodbye()) {
      if (forwardingMonoByGateway.put(sender, node.now.monoMillis()) == null) {
        newTasks.clear();
      }
    } else {
      forwardingMonoByGateway.remove(sender);
    }
    if (beacon.rosterVersion() > node.roster.version() && node.roster.member(sender).isPresent()) {
      rosterVersionByMember.put(sender, beacon.rosterVersion());
    } else {
      rosterVersionByMember.remove(sender);
    }
  }

  /** Whether a member has announced a roster that has not arrived here. */
  public boolean hasNewerRoster(Author member) {
    return rosterVersionByMember.getOrDefault(member, 0L) > node.roster.version();
  }

  /** Returns why this node may not claim or start a task yet. */
  Optional<Reason> waitReason(TaskView task) {
    Origin origin = originByTask.get(task.id().key());
    if (origin == null || origin.kind() == Kind.OWN || !hasCompetitors()) {
      return Optional.empty();
    } else if (yieldsAtLimit()) {
      return Optional.of(WaitCode.WAIT_AT_LIMIT.reason());
    } else if (origin.kind() == Kind.FILE && isImporting()) {
      return Optional.of(WaitCode.WAIT_REST_OF_FILE.reason());
    }
    for (ClaimLink link : node.engine.claimLinks()) {
      if (mayDeliverResult(link, origin)) {
        return Optional.of(WaitCode.WAIT_CATCH_UP.reason().with("link", link.name().text()));
      }
    }
    if (!forwardingMonoByGateway.isEmpty()
        && !cameFromCreator(task, origin)
        && !isNewAtThisSite(task)) {
      String gateway =
          node.board.peer(forwardingMonoByGateway.firstKey()).map(Peer::name).orElse("a gateway");
      return Optional.of(WaitCode.WAIT_GATEWAY.reason().with("node", gateway));
    }
    return origin.kind() == Kind.FOUND && awaitsFirstSync()
        ? Optional.of(WaitCode.WAIT_FIRST_SYNC.reason().withSpan("limit", giveUpMillis()))
        : Optional.empty();
  }

  /** Whether the result of any task may still be in transit to this node. */
  public boolean mayHaveResultsInTransit() {
    return isImporting()
        || !forwardingMonoByGateway.isEmpty()
        || (hasCompetitors() && awaitsFirstSync())
        || node.engine.claimLinks().stream().anyMatch(link -> link.catchUp().isBehind());
  }

  /** Handles a link failure that has made peers unreachable. */
  public void onLinkBroken(LinkName link) {
    long mono = node.now.monoMillis();
    // Ignore outages in quick succession, so that a flapping link cannot block all work.
    if (outage.filter(last -> mono < last.mono() + 2 * outageMillis()).isEmpty()) {
      outage = Optional.of(new Outage(link, mono));
    }
  }

  /**
   * Returns a wait reason if a link has just failed and the task predates the failure. Claims are
   * delayed so that a broker restart is not mistaken for a partition.
   */
  Optional<Reason> outageWaitReason(TaskView task) {
    return currentOutage()
        .filter(now ->
            hasCompetitors()
                && origin(task.id().key()).filter(origin -> origin.mono() < now.mono()).isPresent())
        .map(now ->
            WaitCode.WAIT_LINK_BACK
                .reason()
                .with("link", now.link().text())
                .withSpan("limit", outageMillis()));
  }

  /** Whether a recent link failure is delaying claims; see {@link #outageWaitReason}. */
  boolean hasOutage() {
    return currentOutage().isPresent();
  }

  private Optional<Outage> currentOutage() {
    return outage
        .filter(last -> node.now.monoMillis() < last.mono() + outageMillis())
        .filter(last ->
            node.engine
                .claimLink(last.link())
                .filter(link -> !link.catchUp().hasReconciled() || !link.isUp())
                .isPresent());
  }

  /**
   * Returns how long to wait for a broken link. It is short enough for a claim to survive without
   * renewal.
   */
  private long outageMillis() {
    return node.settings.leaseMillis() / 2;
  }

  /** Whether a task's result may be in the backlog that is arriving on a link. */
  private boolean mayDeliverResult(ClaimLink link, Origin origin) {
    CatchUp catchUp = link.catchUp();
    if (origin.link().filter(link.name()::equals).isPresent()) {
      return catchUp.isBehind();
    } else if (link.limits().radio() && !distances.isRemote()) {
      return false; // A radio backlog never delays a task from a fast link.
    }
    return origin.kind() == Kind.FOUND
        ? catchUp.isBehind() || (catchUp.isInProgress() && !hasReconciled)
        : catchUp.isBehind() && origin.mono() < catchUp.startMono();
  }

  /**
   * Whether a directly connected peer created the task while the gateways were already forwarding.
   */
  private boolean cameFromCreator(TaskView task, Origin origin) {
    return origin.kind() == Kind.LINK
        && task.term() == 0
        && !forwardingMonoByGateway.containsKey(task.creator())
        && distances.fastLinkTo(task.creator()).isPresent();
  }

  /**
   * Whether a task was created at this site after the backlogs began, and all forwarding gateways
   * are elsewhere and thus give this site precedence.
   */
  private boolean isNewAtThisSite(TaskView task) {
    return newTasks.contains(task.id().key())
        && !distances.isRemote()
        && distances.isLocal(task.creator())
        && forwardingMonoByGateway.keySet().stream().noneMatch(distances::isLocal);
  }

  /**
   * Whether this node is at a resource limit while some peer is not. Such a node requests no
   * entries, so it may have missed a task's result. If all nodes are at their limits they keep
   * working, because only finished tasks free heap.
   */
  private boolean yieldsAtLimit() {
    return node.limits.full().isPresent()
        && node.board.presentPeers(node.now.wallMillis()).stream()
            .flatMap(author -> node.board.peer(author).flatMap(Peer::report).stream())
            .anyMatch(report -> !ResourceLimits.reportsFull(report));
  }

  boolean isImporting() {
    return node.now.monoMillis() < importDeadlineMono;
  }

  long importDeadlineMono() {
    return importDeadlineMono;
  }

  private boolean awaitsFirstSync() {
    return !hasReconciled && node.now.monoMillis() < firstSyncDeadlineMono();
  }

  /** Whether other members could claim tasks. In an open swarm only the creator runs a task. */
  boolean hasCompetitors() {
    return !node.roster.isOpen() && node.roster.members().size() > 1;
  }

  /** Returns the deadline for the first reconciliation. A node without links does not wait. */
  private long firstSyncDeadlineMono() {
    return node.settings.links().isEmpty() ? Long.MIN_VALUE : startedMono + giveUpMillis();
  }

  private long giveUpMillis() {
    return CatchUp.giveUpMillis(node.settings.sync());
  }

  /**
   * Updates the gate from the state of the links, and announces changed traits.
   *
   * @return whether the reasons for holding tasks back may have changed
   */
  public boolean update() {
    long mono = node.now.monoMillis();
    startedMono = Math.min(startedMono, mono);
    forwardingMonoByGateway
        .values()
        .removeIf(announcedMono -> mono - announcedMono >= giveUpMillis());
    List<ClaimLink> links = node.engine.claimLinks();
    for (ClaimLink link : links) {
      hasReconciled |= link.catchUp().hasReconciled();
      if (link.isUp() && needsAnnouncement(link)) {
        recordAnnouncement(link, urgentTraits(link));
        link.announceTraits(mono);
      }
    }
    if (originByTask.isEmpty()) {
      return false;
    }
    List<Object> before = state;
    state =
        List.of(
            links.stream()
                .map(link -> List.of(link.catchUp().isBehind(), link.catchUp().isInProgress()))
                .toList(),
            forwardingMonoByGateway.isEmpty(),
            isImporting(),
            yieldsAtLimit(),
            hasOutage(),
            awaitsFirstSync());
    return !state.equals(before);
  }

  private void recordAnnouncement(ClaimLink link, List<Trait> traits) {
    if (isSkipped(link) || traits.contains(Trait.CATCHING_UP)) {
      catchUpAnnouncedMonoByLink.put(link.name(), node.now.monoMillis());
    }
    announcedTraitsByLink.put(link.name(), traits);
  }

  private boolean needsAnnouncement(ClaimLink link) {
    List<Trait> current = urgentTraits(link);
    List<Trait> before = announcedTraitsByLink.getOrDefault(link.name(), current);
    // On a slow link, announce only added traits. A node that lost its fast link waits for all
    // peers, whatever they assume.
    return link.isSlow() ? !before.containsAll(current) : !before.equals(current);
  }

  /** Returns the current traits whose change triggers a beacon. */
  private List<Trait> urgentTraits(ClaimLink link) {
    if (link.isSlow()) {
      return distances.isRemote() ? List.of() : List.of(Trait.HAS_FAST_LINK);
    } else if (originByTask.isEmpty()) {
      return List.of();
    }
    List<Trait> traits = new ArrayList<>();
    if (link.catchUp().isFarBehind()) {
      traits.add(Trait.CATCHING_UP);
    }
    if (isImporting()
        || node.engine.claimLinks().stream().anyMatch(other -> forwardsBacklog(other, link))) {
      traits.add(Trait.FORWARDS_BACKLOG);
    }
    return List.copyOf(traits);
  }

  /** Whether this node passes an incomplete backlog from one link to another. */
  private boolean forwardsBacklog(ClaimLink from, ClaimLink to) {
    return !from.name().equals(to.name())
        && (from.catchUp().isBehind()
            || from.isBackedUp()
            || forwardingMonoByGateway.keySet().stream()
                .anyMatch(gateway -> forwardsOnlyOn(from, to, gateway)));
  }

  /**
   * Whether a gateway is forwarding a backlog on one link and is unknown on the other. This keeps
   * gateways in a ring from sustaining each other's announcements.
   */
  private boolean forwardsOnlyOn(ClaimLink link, ClaimLink otherLink, Author gateway) {
    return link.peers().has(gateway, Trait.FORWARDS_BACKLOG)
        && !otherLink.peers().wasSeenSince(gateway, Long.MIN_VALUE)
        && node.now.monoMillis() < quietMono(link);
  }

  /**
   * Returns the time at which a link's backlog is considered finished if no further entry arrives.
   */
  private long quietMono(ClaimLink link) {
    boolean slow = link.isSlow() || link.peers().anyOnSlowLine();
    return link.lastEntryMono() + (slow ? giveUpMillis() : CatchUp.QUIET_MILLIS);
  }

  /** Whether the peers on a link were told not to wait for this node. */
  boolean isSkipped(ClaimLink link) {
    return announcedTraitsByLink.getOrDefault(link.name(), List.of()).contains(Trait.CATCHING_UP);
  }

  /**
   * Whether peers on a link may have settled claims without waiting for this node since the given
   * time.
   */
  boolean wasSkipped(ClaimLink link, long sinceMono) {
    long announcedMono = catchUpAnnouncedMonoByLink.getOrDefault(link.name(), Long.MIN_VALUE);
    return isSkipped(link) || sinceMono < announcedMono + node.settings.leaseMillis();
  }

  /** Returns the traits for a beacon that is sent on a link now. */
  public List<Trait> traits(ClaimLink link) {
    List<Trait> traits = new ArrayList<>(urgentTraits(link));
    recordAnnouncement(link, List.copyOf(traits));
    if (!link.isSlow() && link.isNearlyLargeGroup()) {
      traits.add(Trait.ANSWERS_CLAIMS);
    }
    if (link.onSlowLine()) {
      traits.add(Trait.SLOW_LINE);
    }
    if (link.onSlowLine() && !link.limits().paid()) {
      traits.add(Trait.FREE_LINE);
    }
    return traits;
  }

  /** Returns the next timeout at which {@link #update} must run. */
  public long wakeMono(long nowMono) {
    if (originByTask.isEmpty()) {
      return NEVER;
    }
    List<Long> times = new ArrayList<>(List.of(importDeadlineMono));
    outage.ifPresent(last -> times.add(last.mono() + outageMillis()));
    if (!hasReconciled) {
      times.add(firstSyncDeadlineMono());
    }
    forwardingMonoByGateway
        .values()
        .forEach(announcedMono -> times.add(announcedMono + giveUpMillis()));
    if (!forwardingMonoByGateway.isEmpty()) {
      node.engine.claimLinks().forEach(link -> times.add(quietMono(link)));
    }
    return times.stream().filter(mono -> mono > nowMono).min(Long::compare).orElse(NEVER);
  }
}
