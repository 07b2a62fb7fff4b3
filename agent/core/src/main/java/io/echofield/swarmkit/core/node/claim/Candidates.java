package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.context.NodeContext;
import io.echofield.swarmkit.core.sync.engine.ClaimLink;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * Orders the candidates for an any-node task, and decides how long this node waits before it claims
 * it (C-3). Nearer nodes go first; among equally near ones the rank decides, as it does between
 * competing claims. Not thread-safe.
 */
final class Candidates {
  /**
   * Maximum position in the claim order. In a larger swarm the last nodes claim together, and their
   * ranks decide.
   */
  static final int TURN_MAX = 63;

  /** Minimum interval between refreshes of the cached list of reachable nodes. */
  static final long CACHE_MILLIS = 1_000;

  /** Ratio of the maximum to the typical delivery delay on fast links. */
  private static final int TYPICAL_DELAY_DIVISOR = 4;

  // Set at construction.
  private final NodeContext node;
  private final Distances distances;
  // In-memory state.
  private List<Author> presentPeers = List.of();
  private long cacheExpiryMono = Long.MIN_VALUE;

  Candidates(NodeContext node, Distances distances) {
    this.node = node;
    this.distances = distances;
  }

  /**
   * Returns the peers that are present (C-15) or starting up. The result is cached for one second.
   */
  List<Author> presentPeers() {
    long mono = node.now.monoMillis();
    if (mono >= cacheExpiryMono) {
      SortedSet<Author> all = new TreeSet<>(node.board.presentPeers(node.now.wallMillis()));
      for (ClaimLink link : node.engine.claimLinks()) {
        if (!link.limits().radio()) {
          all.addAll(
              node.engine.reachability().reachablePeers(link.name(), mono).stream()
                  .filter(this::isStarting)
                  .toList());
        }
      }
      presentPeers = List.copyOf(all);
      cacheExpiryMono = mono + CACHE_MILLIS;
    }
    return presentPeers;
  }

  /**
   * Whether the last call of {@link #presentPeers} returned this peer. Does not refresh the cache.
   */
  boolean wasPresent(Author peer) {
    return Collections.binarySearch(presentPeers, peer) >= 0;
  }

  /** Whether a peer is starting up. Such a peer may claim tasks before its first health report. */
  private boolean isStarting(Author author) {
    return node.board
        .peer(author)
        .filter(
            peer -> !peer.sentShutdownNotice() && (peer.report().isEmpty() || peer.isShutDown()))
        .isPresent();
  }

  /** Invalidates the cached list of peers. Call when a peer has appeared. */
  void invalidateCache() {
    cacheExpiryMono = Long.MIN_VALUE;
  }

  /**
   * Returns how long this node waits for other candidates before claiming a free task.
   *
   * @param expiredHolder a holder that did not renew its lease, and gets no turn
   */
  long turnMillis(TaskView task, Optional<Author> expiredHolder) {
    Predicate<Author> precedes = precedes(task);
    int turn = 0;
    long slowestMillis = ClaimPlanner.SLOT_MILLIS;
    for (Author other : presentPeers()) {
      if (expiredHolder.filter(other::equals).isEmpty()
          && mayRun(other, task)
          && precedes.test(other)) {
        turn = Math.min(turn + 1, TURN_MAX);
        long delay = distances.distanceTo(other).delayMillis();
        slowestMillis =
            Math.max(
                slowestMillis, distances.isLocal(other) ? delay / TYPICAL_DELAY_DIVISOR : delay);
      }
    }
    return turn == 0 ? 0 : (turn - 1) * ClaimPlanner.SLOT_MILLIS + slowestMillis;
  }

  /**
   * Returns a predicate for the peers that precede this node in claiming a task. Of any two nodes,
   * at least one considers the other to precede it, and waits until the other has seen its claim
   * (C-17).
   */
  Predicate<Author> precedes(TaskView task) {
    boolean remote = distances.isRemote();
    boolean atCreatorSite = isAtCreatorSite(task);
    Predicate<Author> outranks = outranks(task, node.self);
    return other -> {
      if (distances.route(other).isEmpty()) {
        return outranks.test(other);
      }
      return switch (distances.distanceTo(other).reach()) {
        case LOCAL -> remote || outranks.test(other);
        case OTHER_SITE -> !atCreatorSite;
        case REMOTE -> remote && outranks.test(other);
      };
    };
  }

  /** Whether this node and the creator of a task are at the same site. */
  boolean isAtCreatorSite(TaskView task) {
    return !distances.isRemote() && distances.isLocal(task.creator());
  }

  /** Returns a predicate for the nodes that outrank the given author for a task (M-6). */
  Predicate<Author> outranks(TaskView task, Author author) {
    SwarmHash hash = node.parts.hash();
    Bytes id = task.id().bytes();
    long rank = hash.rank(id, author);
    return other -> Long.compareUnsigned(hash.rank(id, other), rank) > 0;
  }

  /** Whether a peer may have the labels of a task, as far as its profile shows. */
  boolean mayRun(Author other, TaskView task) {
    return task.body().labels().isEmpty()
        || node.board
            .peer(other)
            .flatMap(Labels::of)
            .flatMap(own -> own.firstMissing(task))
            .isEmpty();
  }
}
