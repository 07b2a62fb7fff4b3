package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.sync.Distance;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.Message.Beacon.Trait;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.core.sync.engine.CatchUp;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Decides when a claim of this node has settled: every preceding candidate has seen it, and this
 * node has everything that they wrote before (C-17). A direct peer on a fast link shows this with a
 * receipt; for other peers the node waits for a round trip. Not thread-safe. Times are monotonic
 * milliseconds.
 */
final class ClaimSettling {
  /** The end of a claim's waiting time, and the peer that determines it. */
  record Wait(long untilMono, Optional<Author> peer) {
    Wait extendTo(long mono, Author other) {
      return mono > untilMono ? new Wait(mono, Optional.of(other)) : this;
    }
  }

  /** A claim that a peer did not confirm, and the peer's session at that time. */
  private record Unconfirmed(StoredEntry claim, Optional<Long> session) {}

  // Set at construction.
  private final NodeContext node;
  private final Distances distances;
  private final Candidates candidates;
  private final BacklogGate backlog;

  /**
   * Direct peers that did not confirm a claim in time, with that claim. They are not awaited again
   * until they confirm it or restart, because a peer with a full disk sends beacons but stores
   * nothing.
   */
  private final SortedMap<Author, Unconfirmed> unconfirmedClaimByPeer = new TreeMap<>();

  /**
   * For each direct peer that is catching up, the time after which claims no longer wait for it.
   */
  private final SortedMap<Author, Long> skipStartMonoByPeer = new TreeMap<>();

  /**
   * When each peer finished catching up. For a while afterwards it needs receipts from all nodes.
   */
  private final SortedMap<Author, Long> caughtUpMonoByPeer = new TreeMap<>();

  /** When a radio last had entries that it could not send yet. */
  private long unsentMono = Long.MIN_VALUE;

  ClaimSettling(NodeContext node, Distances distances, Candidates candidates, BacklogGate backlog) {
    this.node = node;
    this.distances = distances;
    this.candidates = candidates;
    this.backlog = backlog;
  }

  /** Handles a peer's newest live beacon. */
  void onBeacon(ClaimLink link, Author peer, Message.Beacon beacon) {
    if (beacon.linkUsage().has(Trait.CATCHING_UP)) {
      // A claim that the peer sent earlier may still be in transit.
      skipStartMonoByPeer.putIfAbsent(peer, node.now.monoMillis() + link.delayMillis());
    } else if (distances.fastLinkTo(peer).filter(link::equals).isPresent()
        && skipStartMonoByPeer.remove(peer) != null) {
      caughtUpMonoByPeer.put(peer, node.now.monoMillis());
    }
  }

  /**
   * Returns how long a claim waits if no further receipt arrives.
   *
   * @param sentMono when the claim was handed to the links
   */
  Wait computeWait(TaskView task, StoredEntry claim, long sentMono) {
    if (!backlog.hasCompetitors()) {
      return new Wait(sentMono, Optional.empty());
    }
    unconfirmedClaimByPeer
        .entrySet()
        .removeIf(late -> isAwaitedAgain(late.getKey(), late.getValue()));
    Predicate<Author> precedes = candidates.precedes(task);
    long timeoutMono = sentMono + node.settings.leaseMillis();
    Wait wait = new Wait(unknownPeersDeadlineMono(task, sentMono), Optional.empty());
    // A task may arrive before the first beacon of its creator, which does not yet know any peers
    // to wait for.
    if (!candidates.presentPeers().contains(task.creator())
        && node.engine.reachability().isReachable(task.creator(), node.now.monoMillis())) {
      wait = wait.extendTo(sentMono + node.settings.leaseMillis() / 4, task.creator());
    }
    List<Author> neighbours = new ArrayList<>();
    boolean hasAnyReceipt = false;
    for (Author peer : candidates.presentPeers()) {
      Optional<ClaimLink> fast = distances.fastLinkTo(peer);
      if (hasReceived(peer, claim)) {
        hasAnyReceipt |= fast.isPresent();
      } else if (fast.isEmpty()) {
        // A peer that has not yet noticed that the line is slow does not wait long enough.
        boolean awaited =
            precedes.test(peer)
                || (distances.slowLineTo(peer).isPresent() && !candidates.isAtCreatorSite(task))
                || (distances.isLocal(peer) && mayBeUnawareOfThisNode(peer, sentMono));
        if (awaited && candidates.mayRun(peer, task)) {
          wait = wait.extendTo(drainedMono(peer, claim, sentMono), peer);
          wait = wait.extendTo(roundTripMono(distances.distanceTo(peer), sentMono), peer);
        }
      } else if (expectsReceipt(fast.get(), peer, sentMono)) {
        neighbours.add(peer);
      }
    }
    if (!hasAnyReceipt && neighbours.isEmpty()) {
      wait = extendForUnroutedPeers(task, wait);
    }
    for (Author site : distances.sitesBehindRadio()) {
      if (!candidates.isAtCreatorSite(task) && !hasReceived(site, claim)) {
        if (candidates.mayRun(site, task)) {
          wait = wait.extendTo(drainedMono(site, claim, sentMono), site);
        }
        wait = wait.extendTo(roundTripMono(distances.distanceTo(site), sentMono), site);
      }
    }
    for (Author peer : neighbours) {
      boolean skips =
          distances.fastLinkTo(peer).filter(link -> backlog.wasSkipped(link, sentMono)).isPresent();
      boolean competes = candidates.mayRun(peer, task);
      // Any receipt also proves that this node's own inbox does not lag.
      if (!hasAnyReceipt || (competes && (skips || precedes.test(peer)))) {
        wait = wait.extendTo(timeoutMono, peer);
        if (node.now.monoMillis() >= timeoutMono) {
          unconfirmedClaimByPeer.put(peer, new Unconfirmed(claim, sessionOf(peer)));
        }
      } else if (competes && mayBeUnawareOfThisNode(peer, sentMono)) {
        wait = wait.extendTo(roundTripMono(distances.distanceTo(peer), sentMono), peer);
      }
    }
    return wait;
  }

  /**
   * Extends a wait while a candidate is known only by a retained beacon. It may be a neighbour that
   * has not received the first beacon of this node yet.
   */
  private Wait extendForUnroutedPeers(TaskView task, Wait wait) {
    Optional<Author> unheard =
        candidates.presentPeers().stream()
            .filter(peer -> distances.route(peer).isEmpty() && candidates.mayRun(peer, task))
            .findFirst();
    if (unheard.isEmpty() || task.creator().equals(node.self)) {
      return wait;
    }
    Wait longest = wait;
    for (ClaimLink link : node.engine.claimLinks()) {
      if (link.isUp() && !link.isSlow() && link.peers().count() > 0) {
        longest =
            longest.extendTo(
                link.catchUp().upMono() + node.settings.leaseMillis() / 2, unheard.get());
      }
    }
    return longest;
  }

  /** A peer that had crashed may claim its own new tasks before it has the old claim. */
  private boolean isAwaitedAgain(Author peer, Unconfirmed late) {
    return hasReceived(peer, late.claim()) || !sessionOf(peer).equals(late.session());
  }

  private Optional<Long> sessionOf(Author peer) {
    return node.board.peer(peer).map(Peer::session);
  }

  private boolean hasReceived(Author peer, StoredEntry claim) {
    return node.engine.claimLinks().stream()
        .anyMatch(link ->
            link.peers().receipts(peer).covers(claim, node.ledger, backlog.isSkipped(link)));
  }

  /**
   * Whether a direct peer is expected to send a receipt. A peer that is catching up is skipped,
   * unless it may be skipping this node too.
   */
  private boolean expectsReceipt(ClaimLink link, Author peer, long sentMono) {
    boolean skipped =
        node.now.monoMillis() >= skipStartMonoByPeer.getOrDefault(peer, Long.MAX_VALUE)
            && link.peers().has(peer, Trait.CATCHING_UP)
            && !backlog.wasSkipped(link, sentMono);
    return !skipped
        && !unconfirmedClaimByPeer.containsKey(peer)
        && (link.isSmallGroup() || link.peers().has(peer, Trait.ANSWERS_CLAIMS));
  }

  /** Whether a peer may not yet know that this node is back, and so may not wait for it. */
  private boolean mayBeUnawareOfThisNode(Author peer, long sentMono) {
    return distances
        .route(peer)
        .flatMap(route -> node.engine.claimLink(route.link()))
        .map(ClaimLink::catchUp)
        .filter(up ->
            up.isInProgress()
                || sentMono < up.endedMono() + distances.distanceTo(peer).roundTripMillis())
        .isPresent();
  }

  /** Returns until when to wait for unknown candidates that may be behind slow links. */
  private long unknownPeersDeadlineMono(TaskView task, long sentMono) {
    Optional<LinkName> originLink =
        backlog.origin(task.id().key()).flatMap(BacklogGate.Origin::link);
    long settled = sentMono;
    for (ClaimLink link : node.engine.claimLinks()) {
      if (!link.isUp() || candidates.isAtCreatorSite(task)) {
        continue;
      }
      // Allow one round trip after the link came up for gateways to report other sites and for
      // radio peers to announce themselves.
      long introducedMono = link.catchUp().upMono() + 2 * link.delayMillis();
      if (!link.limits().metered()) {
        settled = Math.max(settled, introducedMono);
      }
      if (link.isSlow()) {
        boolean fromUnknownPeer =
            originLink.filter(link.name()::equals).isPresent() && !isKnown(task.creator());
        if (fromUnknownPeer || hasUnknownPeers(link)) {
          Distance across = new Distance(Distance.Reach.OTHER_SITE, link.delayMillis());
          settled = Math.max(settled, roundTripMono(across, sentMono));
        }
      }
    }
    return settled;
  }

  private boolean hasUnknownPeers(ClaimLink link) {
    boolean justUp = link.catchUp().isInProgress() && !link.catchUp().hasReconciled();
    return (link.limits().radio() && mayHaveMissedStatus(link))
        || (distances.isRemote()
            && (justUp || !candidates.presentPeers().stream().allMatch(this::isKnown)));
  }

  private boolean mayHaveMissedStatus(ClaimLink radio) {
    return distances.hasRecentPeerWithoutRoute()
        || radio.peers().authors().stream()
            .anyMatch(
                peer -> !isKnown(peer) && node.board.peer(peer).filter(Peer::isShutDown).isEmpty());
  }

  private boolean isKnown(Author peer) {
    return distances.route(peer).isPresent() && candidates.presentPeers().contains(peer);
  }

  /**
   * Returns when a slow link is expected to have delivered a peer's queued entries. After a burst,
   * this takes far longer than the link's normal delay. The queue counts as drained once entries
   * stop arriving.
   */
  private long drainedMono(Author peer, StoredEntry claim, long sentMono) {
    if (!distances.isSlowToReach(peer)) {
      return sentMono;
    }
    long latestMono = sentMono + CatchUp.RADIO_MILLIS_MAX;
    boolean unconfirmed =
        distances
            .slowLineTo(peer)
            .filter(link -> link.isUp() && !hasCrossed(link, claim))
            .isPresent();
    boolean unreceived =
        distances
            .slowNeighbourTo(peer)
            .filter(next -> candidates.wasPresent(next) && !hasReceived(next, claim))
            .isPresent();
    if (unconfirmed || unreceived) {
      return latestMono;
    }
    return Math.min(latestMono, distances.lastSlowEntryMono() + SlowLine.DELAY_MILLIS);
  }

  /** A receipt counts too, because an earlier entry may stay unconfirmed until the next beacon. */
  private boolean hasCrossed(ClaimLink line, StoredEntry claim) {
    return line.isConfirmed(claim)
        || line.peers().authors().stream().anyMatch(peer -> hasReceived(peer, claim));
  }

  /**
   * Returns when a claim's round trip should be complete, including the time spent in the queues of
   * a busy radio.
   */
  private long roundTripMono(Distance distance, long sentMono) {
    long settled = sentMono + distance.roundTripMillis();
    if (distance.reach() == Distance.Reach.LOCAL || distance.equals(Distance.UNKNOWN)) {
      return settled;
    }
    long queuedMono = settled;
    for (ClaimLink link : node.engine.claimLinks()) {
      if (link.isUp()
          && link.isSlow()
          && link.mayLackEntriesBefore(sentMono, node.now.monoMillis())) {
        queuedMono = Math.max(queuedMono, settled + CatchUp.giveUpMillis(node.settings.sync()));
      }
      if (link.isUp() && link.limits().radio()) {
        unsentMono = link.hasUnsent() ? node.now.monoMillis() : unsentMono;
        queuedMono = Math.max(queuedMono, unsentMono + distance.roundTripMillis());
        queuedMono = Math.max(queuedMono, link.lastEntryMono() + link.delayMillis());
      }
    }
    return Math.min(queuedMono, settled + CatchUp.RADIO_MILLIS_MAX);
  }

  /** Sends a receipt for a direct peer's claim if that peer is waiting for one from this node. */
  void sendReceiptIfAwaited(TaskView task, Author claimer, ClaimLink link) {
    if (link.isSlow() || distances.fastLinkTo(claimer).filter(link::equals).isEmpty()) {
      return;
    }
    boolean competes =
        new Labels(node.settings.labels()).firstMissing(task).isEmpty()
            || node.settings.profile().filter(profile -> !profile.partial()).isEmpty();
    boolean awaited =
        candidates.outranks(task, claimer).test(node.self)
            || node.now.monoMillis()
                < caughtUpMonoByPeer.getOrDefault(claimer, Long.MIN_VALUE)
                    + 2 * node.settings.leaseMillis()
            || skipStartMonoByPeer.containsKey(claimer);
    if ((competes && awaited) || isWitness(task, claimer)) {
      link.sendReceipt(node.now.monoMillis());
    }
  }

  /** Whether this node has the highest rank among the claimer's neighbours, as far as it knows. */
  private boolean isWitness(TaskView task, Author claimer) {
    return candidates.presentPeers().stream()
        .filter(other ->
            !other.equals(claimer)
                && distances.fastLinkTo(other).equals(distances.fastLinkTo(claimer)))
        .noneMatch(candidates.outranks(task, node.self));
  }
}
