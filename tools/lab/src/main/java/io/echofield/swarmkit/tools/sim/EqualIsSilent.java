package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** V-13, where a scenario expects it: converged nodes send nothing but beacons. */
final class EqualIsSilent extends Checker {
  /** Heads and signatures may still be sent for this long after the last new entry. */
  static final long SETTLE_MILLIS = 180_000;

  /** Settling time if the swarm includes a radio link. */
  static final long RADIO_SETTLE_MILLIS = 900_000;

  /**
   * Maximum total wait for the swarm to settle. Tasks that wait for a lease to expire finish within
   * it.
   */
  private static final long WORK_MILLIS_MAX = 3_600_000;

  private static final long SETTLE_STEP_MILLIS = 1_000;

  /** Shortest Trickle interval, and shortest time between two changes of a status. */
  private static final long RADIO_BEACON_MILLIS = 60_000;

  private static final int EXTRA_BEACONS = 2;

  private final ConvergesAfterFairHeal convergence;

  /**
   * Cells whose frames are ignored, because a metered node without a feed periodically reconciles
   * there.
   */
  private final Set<LinkName> ignoredCells = new TreeSet<>();

  EqualIsSilent(ConvergesAfterFairHeal convergence) {
    this.convergence = convergence;
  }

  @Override
  public int invariant() {
    return 13;
  }

  /**
   * Checks that, once everything new has been sent, the nodes send only a few beacons and health
   * reports. If everything is healed, they must have converged by then.
   */
  void checkSilence(long forMillis) {
    long deadlineMillis = simulation().swarm().nowMillis() + WORK_MILLIS_MAX;
    ignoredCells.clear();
    SortedMap<Channel, Long> before;
    long beaconsBefore;
    long heldBefore;
    do {
      settle(deadlineMillis);
      if (simulation().fullyHealed()) {
        convergence.checkStillConverged();
      }
      before = sentFramesByChannel();
      beaconsBefore = beacons();
      heldBefore = storedEntries();
      simulation().swarm().run(forMillis);
      // Another node takes over a vanished node's claim only after a long time.
    } while (storedEntries() != heldBefore && simulation().swarm().nowMillis() < deadlineMillis);
    SortedMap<Channel, Long> after = sentFramesByChannel();
    if (!after.equals(before)) {
      String text =
          "frames other than beacons in " + Times.text(forMillis) + " after convergence: ";
      reportViolation(text + before + ", then " + after);
    }
    long beacons = beacons() - beaconsBefore;
    if (beacons > beaconsMax(forMillis)) {
      String text = " beacons in " + Times.text(forMillis) + " after convergence, at most ";
      reportViolation(beacons + text + beaconsMax(forMillis) + " are needed");
    }
  }

  /**
   * Waits until no node has stored a new entry for the settling time, in which unanswered requests
   * are retried.
   */
  private void settle(long deadlineMillis) {
    boolean radio = simulation().cells().values().stream().anyMatch(cell -> cell.limits().radio());
    long settleMillis = radio ? RADIO_SETTLE_MILLIS : SETTLE_MILLIS;
    long newest = simulation().swarm().nowMillis();
    long held = storedEntries();
    while (simulation().swarm().nowMillis() < Math.min(newest + settleMillis, deadlineMillis)) {
      simulation().swarm().run(SETTLE_STEP_MILLIS);
      if (storedEntries() != held) {
        held = storedEntries();
        newest = simulation().swarm().nowMillis();
      }
    }
  }

  private long storedEntries() {
    return simulation().running().stream().mapToLong(node -> node.core().ledger().arrivals()).sum();
  }

  private long beacons() {
    return simulation().cells().values().stream()
        .flatMap(cell -> cell.frames.entrySet().stream())
        .filter(sent -> sent.getKey().ofBeacons())
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /**
   * Returns the most messages that timers alone cause. On a LAN: one per interval, which may be a
   * tenth shorter, and a health report. A node may send a feed, too. By radio: one per shortest
   * Trickle and status interval. One more of each may be due.
   */
  private long beaconsMax(long forMillis) {
    VirtualSettings settings = simulation().swarm().settings();
    long periodic = forMillis * 10 / (9 * settings.beaconMillis());
    boolean feeds = simulation().nodes().values().stream().anyMatch(node -> node.metered);
    long lan = (feeds ? 2 : 1) * periodic + forMillis / settings.healthMillis() + EXTRA_BEACONS;
    long radio = 2 * (forMillis / RADIO_BEACON_MILLIS) + EXTRA_BEACONS;
    return simulation().nodes().values().stream()
        .filter(VirtualNode::isRunning)
        .flatMap(node -> node.cells().stream())
        .mapToLong(cell -> cell.limits().radio() ? radio : lan)
        .sum();
  }

  private SortedMap<Channel, Long> sentFramesByChannel() {
    SortedMap<Channel, Long> sent = new TreeMap<>();
    for (VirtualCell cell : simulation().cells().values()) {
      if (simulation().nodes().values().stream().anyMatch(node -> node.lacksFeed(cell))) {
        ignoredCells.add(cell.name());
      }
      if (!ignoredCells.contains(cell.name())) {
        cell.frames.forEach((channel, count) -> sent.merge(channel, count, Long::sum));
      }
    }
    sent.keySet().removeIf(Channel::ofBeacons);
    sent.remove(Channel.HEALTH);
    return sent;
  }
}
