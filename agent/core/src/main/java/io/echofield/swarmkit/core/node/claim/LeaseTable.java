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
 * last renewal and stops a margin early. The others count from when either arrived and wait a
 * margin longer. Leases are not stored: a new process holds none. Not thread-safe.
 */
public final class LeaseTable {
  /** Ratio of the lease duration to its safety margin. */
  public static final int MARGIN_PART = 8;

  /**
   * Number of lease periods after which a holder behind a gateway loses its task. Its renewals do
   * not reach this node.
   */
  static final int FAR_LEASES = 10;

  /**
   * Minimum lease on a node with a radio link: four intervals of the status beacon that renews it.
   */
  static final long RADIO_MILLIS = 3_600_000;

  private static final long UNSETTLED = Long.MAX_VALUE;

  /**
   * A claim of this process.
   *
   * @param claimedMono when the claim was sent or, until then, when it was written
   * @param renewed the time of the claim or of the last renewal
   * @param settledMono when the claim was known to have won
   * @param leaseMillis how long the claim lasts without a renewal
   * @param withCreation whether the claim was committed together with its task, so that no peer saw
   *     the task unclaimed
   * @param started whether the task's action is running
   */
  public record Held(
      int gen,
      int term,
      long claimedMono,
      long settledMono,
      long leaseMillis,
      Now renewed,
      boolean withCreation,
      boolean started) {
    boolean is(int otherGen, int otherTerm) {
      return gen == otherGen && term == otherTerm;
    }

    boolean isSettled() {
      return settledMono != UNSETTLED;
    }

    private Held withRenewal(Now now) {
      return new Held(gen, term, claimedMono, settledMono, leaseMillis, now, withCreation, started);
    }

    private Held times(long claimed, long settled) {
      return new Held(gen, term, claimed, settled, leaseMillis, renewed, withCreation, started);
    }

    private Held withStarted(boolean runs) {
      return new Held(
          gen, term, claimedMono, settledMono, leaseMillis, renewed, withCreation, runs);
    }
  }

  // Set at construction.
  private final long leaseMillis;
  // In-memory state.
  private final SortedMap<TaskKey, Held> held = new TreeMap<>();
  private final SortedSet<TaskKey> notSent = new TreeSet<>();

  public LeaseTable(long leaseMillis) {
    this.leaseMillis = leaseMillis;
  }

  /**
   * Records a new claim. {@code byRadio} says whether a radio link is up, which makes renewals rare
   * and the lease longer.
   */
  public void claimed(
      TaskKey key, int gen, int term, boolean byRadio, boolean withCreation, Now now) {
    long lease = byRadio ? Math.max(leaseMillis, RADIO_MILLIS) : leaseMillis;
    held.put(
        key, new Held(gen, term, now.monoMillis(), UNSETTLED, lease, now, withCreation, false));
    notSent.add(key);
  }

  /**
   * Starts the settling period of new claims. Call when they are durable and about to be sent,
   * because a slow disk may take longer than the entire period.
   */
  public void sent(Now now) {
    for (TaskKey key : notSent) {
      held.computeIfPresent(key, (k, h) -> h.times(now.monoMillis(), h.settledMono()));
    }
    notSent.clear();
  }

  public void started(TaskKey key) {
    held.computeIfPresent(key, (k, h) -> h.withStarted(true));
  }

  /** Notes that a claim has settled, and returns it. */
  Held settled(TaskKey key, long mono) {
    return held.computeIfPresent(key, (k, h) -> h.times(h.claimedMono(), mono));
  }

  /** Ends a lease permanently, even if a clock steps back. */
  public void expire(TaskKey key) {
    held.computeIfPresent(
        key, (k, h) -> h.withRenewal(new Now(h.renewed().wallMillis(), Long.MIN_VALUE / 2)));
  }

  public void drop(TaskKey key) {
    held.remove(key);
  }

  public Optional<Held> held(TaskKey key) {
    return Optional.ofNullable(held.get(key));
  }

  /** Returns the tasks that are claimed and not started. */
  public List<TaskKey> notStarted() {
    List<TaskKey> keys = new ArrayList<>();
    held.forEach(
        (key, claim) -> {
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
  public boolean lost(Held claim, Now now) {
    long mono = now.monoMillis() - claim.renewed().monoMillis();
    long wall = now.wallMillis() - claim.renewed().wallMillis();
    return mono >= claim.leaseMillis() - marginMillis() || wall - mono > marginMillis();
  }

  public boolean holdsAny(Now now) {
    return held.values().stream().anyMatch(claim -> !lost(claim, now));
  }

  /** Returns when a claim is lost if it is not renewed. */
  long endsMono(Held claim) {
    return claim.renewed().monoMillis() + claim.leaseMillis() - marginMillis();
  }

  /** Takes over the leases of the instance that this one replaces. */
  public void resume(LeaseTable earlier, List<TaskKey> running) {
    for (Map.Entry<TaskKey, Held> entry : earlier.held.entrySet()) {
      held.put(entry.getKey(), entry.getValue().withStarted(running.contains(entry.getKey())));
    }
  }

  /**
   * Renews the leases that have not ended and returns them for a beacon that is sent now.
   *
   * @param claims whether to renew tasks that have not started, too
   * @param max how many leases the beacon has room for; the others may be lost
   * @return running tasks first, then claims, each in the order of keys
   */
  public List<Message.Beacon.Lease> renew(boolean claims, int max, Now now) {
    List<Message.Beacon.Lease> leases = new ArrayList<>();
    renew(true, leases, max, now);
    if (claims) {
      renew(false, leases, max, now);
    }
    return leases;
  }

  private void renew(boolean started, List<Message.Beacon.Lease> leases, int max, Now now) {
    for (Map.Entry<TaskKey, Held> entry : held.entrySet()) {
      Held claim = entry.getValue();
      if (leases.size() < max && claim.started() == started && !lost(claim, now)) {
        entry.setValue(claim.withRenewal(now));
        leases.add(new Message.Beacon.Lease(number(entry.getKey()), claim.term()));
      }
    }
  }

  /**
   * Returns the earliest time at which another node's claim is considered expired.
   *
   * @param near whether the holder's renewals reach this node
   */
  long respectedUntilMono(boolean near, long heardMono) {
    long leases = near ? 1 : FAR_LEASES;
    return heardMono + leases * leaseMillis + marginMillis();
  }

  /** Returns how long a settled claim may wait for a running action before it is released. */
  long patienceMillis() {
    return leaseMillis / 4;
  }

  private long marginMillis() {
    return leaseMillis / MARGIN_PART;
  }

  /** Returns the key as a big-endian number, as in a beacon. */
  static long number(TaskKey key) {
    return key.bytes().longAt(0);
  }
}
