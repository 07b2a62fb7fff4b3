package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LedgerReader;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskFold;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * V-10: whatever wall clocks show, beacons are on time, and task states do not depend on time
 * stamps.
 */
final class ClocksDecideNothing extends Checker {
  /** A beacon may be this late because of pauses after a change and a busy loop. */
  private static final long TOLERANCE_MILLIS = 2_000;

  private static final long WINDOW_MILLIS = 60_000;

  /**
   * Number of beacons per minute that is reported as a violation. Beacons come once a second after
   * changes, and more often when links come up; the most seen is 51.
   */
  private static final int BEACONS_PER_WINDOW_MAX = 150;

  private record SenderKey(int node, long process, String cell) {}

  /** The beacons that one process of a node sends on one cell. */
  private static final class Cadence {
    private long lastMillis;
    private long windowMillis;
    private int beaconsInWindow;

    Cadence(long sinceMillis) {
      lastMillis = sinceMillis;
    }
  }

  private final Map<SenderKey, Cadence> cadences = new HashMap<>();

  @Override
  public int invariant() {
    return 10;
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    if (channel.ofBeacons()) {
      long now = simulation().swarm().nowMillis();
      Cadence cadence =
          cadences.computeIfAbsent(
              new SenderKey(node.number(), node.startsAndStops(), cell.name().text()),
              key -> new Cadence(now));
      if (now - cadence.windowMillis > WINDOW_MILLIS) {
        cadence.windowMillis = now;
        cadence.beaconsInWindow = 0;
      }
      if (++cadence.beaconsInWindow == BEACONS_PER_WINDOW_MAX) {
        reportViolation(
            node,
            "sent " + cadence.beaconsInWindow + " beacons on " + cell.name() + " in a minute");
      }
      cadence.lastMillis = now;
    }
  }

  @Override
  public void afterStatement() {
    long now = simulation().swarm().nowMillis();
    long beacon = simulation().swarm().settings().beaconMillis();
    for (VirtualNode node : simulation().running()) {
      for (VirtualCell cell : node.cells()) {
        if (cell.connected(node) && !node.isSuspended() && !cell.limits().radio()) {
          // The first beacon is due from the moment when the node is first able to send.
          SenderKey key = new SenderKey(node.number(), node.startsAndStops(), cell.name().text());
          long silent = now - cadences.computeIfAbsent(key, l -> new Cadence(now)).lastMillis;
          long age = node.maxAgeMillis > 0 ? node.maxAgeMillis : 4 * beacon;
          long pause = Math.max(beacon, node.metered ? age : age / 3);
          if (silent > pause + TOLERANCE_MILLIS) {
            reportViolation(node, "sent no beacon on " + cell.name() + " for " + silent);
          }
        }
      }
    }
    dropInactiveSenders();
  }

  /** Stops tracking the beacons of nodes that currently cannot send. */
  private void dropInactiveSenders() {
    long now = simulation().swarm().nowMillis();
    for (VirtualNode node : simulation().running()) {
      for (VirtualCell cell : node.cells()) {
        if (node.isSuspended() || !cell.connected(node)) {
          cadences.remove(new SenderKey(node.number(), node.startsAndStops(), cell.name().text()));
        }
      }
    }
    cadences.values().removeIf(cadence -> now - cadence.lastMillis > WINDOW_MILLIS);
  }

  @Override
  public void onTimeJump() {
    cadences.clear();
  }

  @Override
  public void onQuiescence() {
    simulation().running().stream().limit(1).forEach(this::checkWithoutTimestamps);
  }

  private void checkWithoutTimestamps(VirtualNode node) {
    TaskFold fold = new TaskFold(simulation().swarm().parts().hash());
    Ledger ledger = node.core().ledger();
    LedgerReader all = node.store().reader();
    for (TaskKey key : WrittenTasks.of(all)) {
      List<StoredEntry> unstamped =
          all.history(key, 0, Integer.MAX_VALUE).stream()
              .map(ClocksDecideNothing::unstamped)
              .toList();
      Optional<TaskView> seen = ledger.task(key);
      Optional<TaskView> without = fold.fold(unstamped, ledger);
      if (!seen.map(ClocksDecideNothing::outcome)
          .equals(without.map(ClocksDecideNothing::outcome))) {
        reportViolation(node, "task " + key + " has a different state without timestamps");
        return;
      }
    }
  }

  private static StoredEntry unstamped(StoredEntry stored) {
    Entry entry = stored.entry();
    return new StoredEntry(
        new Entry(
            entry.id(),
            entry.log(),
            entry.seq(),
            entry.group(),
            entry.task(),
            HybridTime.ZERO,
            entry.body(),
            entry.canonical(),
            entry.signed()),
        stored.arrival(),
        stored.signatureValid());
  }

  /** Returns everything in a task state that must not depend on time stamps. */
  private static List<Object> outcome(TaskView view) {
    return List.of(
        view.status(),
        view.gen(),
        view.term(),
        view.holder(),
        view.attempts(),
        view.starters(),
        view.approved(),
        view.accepted(),
        view.specEntry());
  }
}
