package io.echofield.swarmkit.core.node.claim;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Keeps the leases of this process, and decides how long those of other nodes are respected.
 *
 * <p>Each node measures a lease on its own monotonic clock. The holder counts from its claim or
 * last renewal and stops a margin early. Peers count from the arrival of the claim or renewal and
 * wait a margin longer. Leases are not stored: a new process holds none. Not thread-safe.
 */
public final class LeaseTable {
  /** Ratio of the lease duration to its safety margin. */
  public static final int MARGIN_DIVISOR = 8;

  /**
   * Number of lease periods after which a holder behind a gateway loses its task. Its renewals do
   * not reach this node.
   */
  static final int RELAYED_LEASE_PERIODS = 10;

  /**
   * Minimum lease on a node with a radio link: four intervals of the status beacon that renews it.
   */
  static final long RADIO_LEASE_MILLIS = 3_600_000;

  private static final long UNSETTLED = Long.MAX_VALUE;

  /**
   * A claim of this process.
   *
   * @param claimedMono when the claim was sent or, until then, when it was written
   * @param renewedAt the time of the claim or of the last renewal
   * @param settledMono when the claim was known to have won
   * @param leaseMillis how long the claim lasts without a renewal
   * @param withCreation whether the claim was committed together with its task, so that no peer saw
   *     the task unclaimed
   * @param started whether the task's action is running
   */
  public record OwnClaim(
      int gen,
      int term,
      long claimedMono,
      long settledMono,
      long leaseMillis,
      Now renewedAt,
      boolean withCreation,
      boolean started) {
    boolean matches(int otherGen, int otherTerm) {
      return gen == otherGen && term == otherTerm;
    }

    boolean isSettled() {
      return settledMono != UNSETTLED;
    }

    private OwnClaim withRenewal(Now now) {
      return new OwnClaim(
          gen, term, claimedMono, settledMono, leaseMillis, now, withCreation, started);
    }

    private OwnClaim withTimes(long claimed, long settled) {
      return new OwnClaim(
          gen, term, claimed, settled, leaseMillis, renewedAt, withCreation, started);
    }

    private OwnClaim withStarted(boolean runs) {
      return new OwnClaim(
          gen, term, claimedMono, settledMono, leaseMillis, renewedAt, withCreation, runs);
    }
  }

  // Set at construction.
  private final long leaseMillis;
  // In-memory state.
  private final SortedMap<TaskKey, OwnClaim> claimByTask = new TreeMap<>();
  private final SortedSet<TaskKey> unsentClaims = new TreeSet<>();

  public LeaseTable(long leaseMillis) {
    this.leaseMillis = leaseMillis;
  }

  /**
   * Records a new claim. {@code byRadio} says whether a radio link is up, which makes renewals rare
   * and the lease longer.
   */
  public void addClaim(
      TaskKey key, int gen, int term, boolean byRadio, boolean withCreation, Now now) {
    long lease = byRadio ? Math.max(leaseMillis, RADIO_LEASE_MILLIS) : leaseMillis;
    claimByTask.put(
        key, new OwnClaim(gen, term, now.monoMillis(), UNSETTLED, lease, now, withCreation, false));
    unsentClaims.add(key);
  }

  /**
   * Starts the settling period of new claims. Call when they are durable and about to be sent,
   * because a slow disk may take longer than the entire period.
   */
  public void markSent(Now now) {
    for (TaskKey key : unsentClaims) {
      claimByTask.computeIfPresent(key, (k, h) -> h.withTimes(now.monoMillis(), h.settledMono()));
    }
    unsentClaims.clear();
  }

  public void started(TaskKey key) {
    claimByTask.computeIfPresent(key, (k, h) -> h.withStarted(true));
  }

  /** Records that a claim has settled, and returns it. */
  OwnClaim markSettled(TaskKey key, long mono) {
    return claimByTask.computeIfPresent(key, (k, h) -> h.withTimes(h.claimedMono(), mono));
  }

  /** Ends a lease permanently, even if a clock steps back. */
  public void expire(TaskKey key) {
    claimByTask.computeIfPresent(
        key, (k, h) -> h.withRenewal(new Now(h.renewedAt().wallMillis(), Long.MIN_VALUE / 2)));
  }

  public void drop(TaskKey key) {
    claimByTask.remove(key);
  }

  public Optional<OwnClaim> claimOf(TaskKey key) {
    return Optional.ofNullable(claimByTask.get(key));
  }

  /** Returns the tasks that are claimed and not started. */
  public List<TaskKey> unstartedTasks() {
    List<TaskKey> keys = new ArrayList<>();
    claimByTask.forEach((key, claim) -> {
      if (!claim.started()) {
        keys.add(key);
      }
    });
    return keys;
  }

  /**
   * Whether the lease has ended: it was not renewed in time, or the machine was suspended since. In
   * that case the wall clock is ahead of the monotonic one.
   */
  public boolean isExpired(OwnClaim claim, Now now) {
    long mono = now.monoMillis() - claim.renewedAt().monoMillis();
    long wall = now.wallMillis() - claim.renewedAt().wallMillis();
    return mono >= claim.leaseMillis() - marginMillis() || wall - mono > marginMillis();
  }

  public boolean holdsAny(Now now) {
    return claimByTask.values().stream().anyMatch(claim -> !isExpired(claim, now));
  }

  /** Returns when a claim is lost if it is not renewed. */
  long expiryMono(OwnClaim claim) {
    return claim.renewedAt().monoMillis() + claim.leaseMillis() - marginMillis();
  }

  /** Takes over the leases of the instance that this one replaces. */
  public void resume(LeaseTable earlier, List<TaskKey> running) {
    for (Map.Entry<TaskKey, OwnClaim> entry : earlier.claimByTask.entrySet()) {
      claimByTask.put(
          entry.getKey(), entry.getValue().withStarted(running.contains(entry.getKey())));
    }
  }

  /**
   * Renews the leases that have not ended and returns them for a beacon that is sent now.
   *
   * @param includeUnstarted whether to renew tasks that have not started, too
   * @param max how many leases the beacon has room for; the others may be lost
   * @return running tasks first, then claims, each in key order
   */
  public List<Message.Beacon.Lease> renew(boolean includeUnstarted, int max, Now now) {
    List<Message.Beacon.Lease> leases = new ArrayList<>();
    renew(true, leases, max, now);
    if (includeUnstarted) {
      renew(false, leases, max, now);
    }
    return leases;
  }

  private void renew(boolean started, List<Message.Beacon.Lease> leases, int max, Now now) {
    for (Map.Entry<TaskKey, OwnClaim> entry : claimByTask.entrySet()) {
      OwnClaim claim = entry.getValue();
      if (leases.size() < max && claim.started() == started && !isExpired(claim, now)) {
        entry.setValue(claim.withRenewal(now));
        leases.add(new Message.Beacon.Lease(toLong(entry.getKey()), claim.term()));
      }
    }
  }

  /**
   * Returns the earliest time at which another node's claim is considered expired.
   *
   * @param isDirectPeer whether the holder's renewals reach this node
   */
  long peerLeaseEndMono(boolean isDirectPeer, long renewedMono) {
    long leases = isDirectPeer ? 1 : RELAYED_LEASE_PERIODS;
    return renewedMono + leases * leaseMillis + marginMillis();
  }

  /** Returns how long a settled claim may wait for a running action before it is released. */
  long startTimeoutMillis() {
    return leaseMillis / 4;
  }

  private long marginMillis() {
    return leaseMillis / MARGIN_DIVISOR;
  }

  /** Returns the key as a big-endian number, as in a beacon. */
  static long toLong(TaskKey key) {
    return key.bytes().longAt(0);
  }
}
