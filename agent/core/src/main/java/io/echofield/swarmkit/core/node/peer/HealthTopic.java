package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import java.util.Optional;

/**
 * Tracks the health topic of one peer during one connection, and decides whether this node has to
 * write it.
 *
 * <p>The writer of the current document is responsible for it. Other nodes step in only if that
 * writer is gone or they have newer evidence, so nodes that disagree do not keep overwriting each
 * other. Not thread-safe; times are monotonic milliseconds.
 */
final class HealthTopic {
  static final long NEVER = Long.MAX_VALUE;
  private static final long LONG_AGO = Long.MIN_VALUE / 2;

  /**
   * Age of a gateway's document after which another gateway replaces it: two radio status
   * intervals.
   */
  private static final long STALE_MILLIS = 1_900_000;

  /** Two documents within this time may have reached the broker in either order. */
  private static final long CROSSING_MILLIS = 10_000;

  /**
   * What this node knows about the peer.
   *
   * @param document the document that this node would publish
   * @param heardMono when the peer sent its newest known message
   * @param reportedMono when the peer sent its newest known report
   * @param relayed whether another member relayed the report, in which case it may be older
   * @param renewMillis the age at which this node renews its own document about the peer
   * @param patienceMillis how long a running node may be silent on any link of this node
   */
  record Knowledge(
      HealthDocument document,
      long heardMono,
      long reportedMono,
      boolean relayed,
      long renewMillis,
      long patienceMillis) {}

  // Set at construction.
  private final NodeId self;

  // State of the current document.
  private Optional<HealthDocument> current = Optional.empty();
  private long sinceMono = LONG_AGO;
  private boolean retained;
  private boolean writerReachable;
  private long writerReachableMono = LONG_AGO;

  // History of earlier documents.
  private long newestSecond = Long.MIN_VALUE;
  private boolean replayed;
  private boolean stored;

  // State of this node's own writes.
  private Optional<HealthDocument> disputed = Optional.empty();
  private long crossingUntilMono = LONG_AGO;
  private long dueMono = NEVER;

  HealthTopic(NodeId self) {
    this.self = self;
  }

  Optional<HealthDocument> current() {
    return current;
  }

  /** Whether the broker is known to retain a document. An MQTT last will need not be retained. */
  boolean isStored() {
    return stored;
  }

  /** Whether this node wrote the current document, perhaps before a restart. */
  boolean isMine() {
    return current.filter(document -> document.isVia(self)).isPresent();
  }

  /** Handles a document received from the broker. */
  void seen(HealthDocument document, boolean wasRetained, long nowMono) {
    if (current.filter(document::equals).isPresent() && !document.offline()) {
      return; // The same document again: an echo, or a bridge has reconnected.
    }
    Optional<HealthDocument> own = isMine() ? current : disputed;
    disputed = own.filter(mine -> disputes(mine, document, nowMono));
    // An old document does not show that its writer is alive, unless the writer publishes it a
    // second time.
    boolean old = !document.offline() && document.second() <= newestSecond;
    writerReachableMono = old && !replayed ? nowMono : LONG_AGO;
    replayed |= old;
    replace(document, wasRetained, nowMono);
  }

  /** Records a document that this node has published. */
  void wrote(HealthDocument document, long nowMono) {
    crossingUntilMono = disputed.isPresent() ? LONG_AGO : nowMono + CROSSING_MILLIS;
    disputed = Optional.empty();
    writerReachableMono = nowMono;
    replace(document, false, nowMono);
  }

  private void replace(HealthDocument document, boolean wasRetained, long nowMono) {
    if (!document.offline() && document.second() > newestSecond) {
      newestSecond = document.second();
      replayed = false;
    }
    current = Optional.of(document);
    sinceMono = nowMono;
    retained = wasRetained;
    stored |= wasRetained || !document.offline() || document.via().isPresent();
    dueMono = NEVER;
  }

  /**
   * Whether this node must write again after another document has followed its own. If two
   * documents cross, each writer sees only that of the other, and both would give way.
   */
  private boolean disputes(HealthDocument mine, HealthDocument other, long nowMono) {
    boolean crossed = nowMono < crossingUntilMono && mine.offline() != other.offline();
    if (other.via().isEmpty()) {
      return crossed;
    } else if (mine.offline() || other.isVia(self)) {
      return false;
    }
    boolean winsTie = other.offline() || self.compareTo(other.via().get()) < 0;
    return crossed
        || mine.second() > other.second()
        || (mine.second() == other.second() && winsTie);
  }

  /** Records whether the source of the current document is reachable. */
  void writerReachable(boolean reachable, long nowMono) {
    writerReachable = reachable;
    if (reachable) {
      writerReachableMono = nowMono;
      replayed = false;
    }
  }

  /** Whether the document is missing, or this node should replace it. */
  boolean isOutdated(Knowledge known, long nowMono) {
    if (current.isEmpty()
        || disputed.filter(mine -> !mine.offline() || !known.document().offline()).isPresent()) {
      return true;
    }
    HealthDocument shown = current.get();
    boolean heardSince = known.heardMono() > sinceMono;
    if (!known.document().offline()) {
      // Replace another writer's "offline" only after a newer message from the peer. Otherwise this
      // node may just be slower to notice the failure.
      return shown.offline() ? isMine() || heardSince : needsRenewal(shown, known, nowMono);
    } else if (shown.offline()) {
      return known.document().second() > shown.second() && (shown.via().isPresent() || heardSince);
    }
    return isAbandoned(known, nowMono)
        || nowMono - sinceMono > Math.max(2 * STALE_MILLIS, known.patienceMillis());
  }

  private boolean needsRenewal(HealthDocument shown, Knowledge known, long nowMono) {
    HealthDocument wanted = known.document();
    long ageMillis = nowMono - sinceMono;
    boolean otherState = wanted.state() != shown.state();
    // Timestamps alone do not show which report is newer: the peer's clock may be unset or set
    // back.
    boolean reportedSince =
        known.reportedMono() > sinceMono + CROSSING_MILLIS
            && (!known.relayed() || wanted.second() == shown.second());
    boolean newer = reportedSince || wanted.second() > shown.second();
    boolean otherReport = otherState || newer || wanted.second() != shown.second();
    if (isMine()) {
      return otherState || (otherReport && (retained || ageMillis >= known.renewMillis()));
    } else if (otherState && newer) {
      return true;
    }
    return otherReport
        && (isAbandoned(known, nowMono)
            ? known.heardMono() > Math.max(sinceMono, writerReachableMono)
            : shown.via().isPresent() && known.heardMono() > sinceMono + STALE_MILLIS);
  }

  /**
   * Whether the current document's writer is gone. A writer that has not been seen yet is given
   * time to send a beacon.
   */
  private boolean isAbandoned(Knowledge known, long nowMono) {
    long patienceMillis = retained ? known.patienceMillis() * 2 / 5 : known.patienceMillis();
    return !writerReachable
        && (writerReachableMono != LONG_AGO || nowMono - sinceMono > patienceMillis);
  }

  /**
   * Plans a write, unless an earlier one is planned; returns its time. A new document cancels it.
   */
  long plan(long atMono) {
    dueMono = Math.min(dueMono, atMono);
    return dueMono;
  }

  void cancel() {
    dueMono = NEVER;
  }
}
