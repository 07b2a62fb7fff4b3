package io.echofield.swarmkit.core.health;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import java.util.Optional;

/**
 * The stored record of another node. It never expires.
 *
 * @param name the node's name, from the roster or its beacons; if two keys share it, both nodes are
 *     shown
 * @param publicKey 32 bytes, or empty if unknown
 * @param session the session number of its latest beacon
 * @param counter the counter of its latest beacon
 * @param report its newest health report
 * @param lastSeenWallMillis when its newest beacon was sent, by this node's wall clock
 * @param sentShutdownNotice whether its newest beacon was a shutdown notice
 * @param version its software version; empty if unknown
 * @param profile its latest signed profile; empty if there is none
 */
public record Peer(
    Author author,
    String name,
    Bytes publicKey,
    long session,
    long counter,
    Optional<HealthReport> report,
    long lastSeenWallMillis,
    boolean sentShutdownNotice,
    String version,
    Optional<NodeProfile> profile) {
  /** A peer without a version and a profile. */
  public Peer(
      Author author,
      String name,
      Bytes publicKey,
      long session,
      long counter,
      Optional<HealthReport> report,
      long lastSeenWallMillis,
      boolean sentShutdownNotice) {
    this(
        author,
        name,
        publicKey,
        session,
        counter,
        report,
        lastSeenWallMillis,
        sentShutdownNotice,
        "",
        Optional.empty());
  }

  /** Whether the peer reported its shutdown, even if the signature cannot be checked. */
  public boolean isShutDown() {
    return sentShutdownNotice
        || report.filter(last -> last.state() == HealthState.OFFLINE).isPresent();
  }

  /**
   * Returns the peer's profile after an update. The old profile is dropped if the version changed.
   * A new session drops its start time, because the machine may have rebooted.
   */
  Optional<NodeProfile> profileAfter(Peer update) {
    boolean sameProgram = update.version().isEmpty() || update.version().equals(version);
    Optional<NodeProfile> kept =
        update.session() == session
            ? profile
            : profile.map(old -> old.withMachine(old.machine().withoutStart()));
    return update.profile().or(() -> sameProgram ? kept : Optional.empty());
  }

  /** Returns a copy with the given report. */
  public Peer withReport(Optional<HealthReport> other) {
    return new Peer(
        author,
        name,
        publicKey,
        session,
        counter,
        other,
        lastSeenWallMillis,
        sentShutdownNotice,
        version,
        profile);
  }

  Peer withProfile(Optional<NodeProfile> other) {
    return new Peer(
        author,
        name,
        publicKey,
        session,
        counter,
        report,
        lastSeenWallMillis,
        sentShutdownNotice,
        version,
        other);
  }

  /** Returns a copy with a new last-seen time. */
  Peer withLastSeen(long wallMillis) {
    return new Peer(
        author,
        name,
        publicKey,
        session,
        counter,
        report,
        wallMillis,
        sentShutdownNotice,
        version,
        profile);
  }

  /** Returns the record of a node that never sent anything. */
  static Peer neverSeen(Author author) {
    return new Peer(author, "", Bytes.EMPTY, 0, 0, Optional.empty(), 0, true);
  }

  /**
   * Returns the tombstone of a forgotten node. It keeps the newest stamp, so that older beacons
   * cannot re-add the node.
   */
  Peer tombstone() {
    return new Peer(
        author, "", Bytes.EMPTY, session, counter, Optional.empty(), lastSeenWallMillis, true);
  }

  boolean isTombstone() {
    return equals(tombstone());
  }

  /** Returns how far the peer's clock seems to be behind. Call only if it has a report. */
  public long reportLagMillis() {
    return lastSeenWallMillis - report.orElseThrow().time().wallMillis();
  }

  /** Whether the peer's newest report came from a carrier. */
  public boolean hasCarriedReport() {
    return report.filter(HealthReport::isCarried).isPresent();
  }

  /** Returns a copy whose report is marked as carried. */
  public Peer withCarriedReport() {
    return withReport(report.map(HealthReport::asCarried));
  }

  boolean hasNewerStampThan(Peer other) {
    return session != other.session ? session > other.session : counter > other.counter;
  }

  /** Returns the time of the report by the peer's own clock; 0 if there is none. */
  long reportedMillis() {
    return report.map(last -> last.time().wallMillis()).orElse(0L);
  }
}
