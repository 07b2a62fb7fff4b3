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

  /** Time window within which two documents may have reached the broker in either order. */
  private static final long RACE_WINDOW_MILLIS = 10_000;

  /**
   * What this node knows about the peer.
   *
   * @param document the document that this node would publish
   * @param lastMessageMono when the peer sent its newest known message
   * @param reportedMono when the peer sent its newest known report
   * @param relayed whether another member relayed the report, in which case it may be older
   * @param renewMillis the age at which this node renews its own document about the peer
   * @param silenceTimeoutMillis how long a running node may be silent on any link of this node
   */
  record PeerInfo(
      HealthDocument document,
      long lastMessageMono,
      long reportedMono,
      boolean relayed,
      long renewMillis,
      long silenceTimeoutMillis) {}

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
  private Optional<HealthDocument> overwrittenDocument = Optional.empty();
  private long raceWindowEndMono = LONG_AGO;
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
  boolean isOwnDocument() {
    return current.filter(document -> document.isVia(self)).isPresent();
  }

  /** Handles a document received from the broker. */
  void onReceived(HealthDocument document, boolean wasRetained, long nowMono) {
    if (current.filter(document::equals).isPresent() && !document.offline()) {
      return; // The same document again: an echo, or a bridge has reconnected.
    }
    Optional<HealthDocument> own = isOwnDocument() ? current : overwrittenDocument;
    overwrittenDocument = own.filter(mine -> mustRepublish(mine, document, nowMono));
    // An old document does not show that its writer is alive, unless the writer publishes it a
    // second time.
    boolean old = !document.offline() && document.second() <= newestSecond;
    writerReachableMono = old && !replayed ? nowMono : LONG_AGO;
    replayed |= old;
    replace(document, wasRetained, nowMono);
  }

  /** Records a document that this node has published. */
  void onPublished(HealthDocument document, long nowMono) {
    raceWindowEndMono = overwrittenDocument.isPresent() ? LONG_AGO : nowMono + RACE_WINDOW_MILLIS;
    overwrittenDocument = Optional.empty();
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
   * Whether this node must republish after receiving another writer's document. If two nodes
   * publish concurrently, each sees only the other's document, and both would otherwise yield.
   */
  private boolean mustRepublish(HealthDocument mine, HealthDocument other, long nowMono) {
    boolean crossed = nowMono < raceWindowEndMono && mine.offline() != other.offline();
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
  void setWriterReachable(boolean reachable, long nowMono) {
    writerReachable = reachable;
    if (reachable) {
      writerReachableMono = nowMono;
      replayed = false;
    }
  }

  /** Whether the document is missing, or this node should replace it. */
  boolean isOutdated(PeerInfo peer, long nowMono) {
    if (current.isEmpty()
        || overwrittenDocument
            .filter(mine -> !mine.offline() || !peer.document().offline())
            .isPresent()) {
      return true;
    }
    HealthDocument published = current.get();
    boolean heardSince = peer.lastMessageMono() > sinceMono;
    if (!peer.document().offline()) {
      // Replace another writer's "offline" only after a newer message from the peer. Otherwise this
      // node may just be slower to notice the failure.
      return published.offline()
          ? isOwnDocument() || heardSince
          : needsRenewal(published, peer, nowMono);
    } else if (published.offline()) {
      return peer.document().second() > published.second()
          && (published.via().isPresent() || heardSince);
    }
    return isAbandoned(peer, nowMono)
        || nowMono - sinceMono > Math.max(2 * STALE_MILLIS, peer.silenceTimeoutMillis());
  }

  private boolean needsRenewal(HealthDocument published, PeerInfo peer, long nowMono) {
    HealthDocument wanted = peer.document();
    long ageMillis = nowMono - sinceMono;
    boolean otherState = wanted.state() != published.state();
    // Timestamps alone do not show which report is newer: the peer's clock may be unset or set
    // back.
    boolean reportedSince =
        peer.reportedMono() > sinceMono + RACE_WINDOW_MILLIS
            && (!peer.relayed() || wanted.second() == published.second());
    boolean newer = reportedSince || wanted.second() > published.second();
    boolean otherReport = otherState || newer || wanted.second() != published.second();
    if (isOwnDocument()) {
      return otherState || (otherReport && (retained || ageMillis >= peer.renewMillis()));
    } else if (otherState && newer) {
      return true;
    }
    return otherReport
        && (isAbandoned(peer, nowMono)
            ? peer.lastMessageMono() > Math.max(sinceMono, writerReachableMono)
            : published.via().isPresent() && peer.lastMessageMono() > sinceMono + STALE_MILLIS);
  }

  /**
   * Whether the current document's writer is gone. A writer that has not been seen yet is given
   * time to send a beacon.
   */
  private boolean isAbandoned(PeerInfo peer, long nowMono) {
    long silenceTimeoutMillis =
        retained ? peer.silenceTimeoutMillis() * 2 / 5 : peer.silenceTimeoutMillis();
    return !writerReachable
        && (writerReachableMono != LONG_AGO || nowMono - sinceMono > silenceTimeoutMillis);
  }

  /**
   * Schedules a write unless an earlier write is scheduled, and returns its due time. Receiving a
   * new document cancels the write.
   */
  long scheduleWrite(long atMono) {
    dueMono = Math.min(dueMono, atMono);
    return dueMono;
  }

  void cancel() {
    dueMono = NEVER;
  }
}
