package io.echofield.swarmkit.tools.sim.alert;

import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SLICE_MILLIS;

import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import java.util.SplittableRandom;

/**
 * Simulates six hours of a fleet on two joined brokers, of which some nodes send alerts. Machines
 * crash, shut down as planned or not, fail to restart, lose their links and have faulty checks;
 * senders freeze or are suspended. Checks that every undeclared absence and every lasting critical
 * reading is reported in time, that nothing else is, and that only a crash, a partition between two
 * senders or simultaneous sending causes a duplicate alert.
 */
public final class AlertSchedule {
  private static final int SLICES = 6 * 3_600_000 / (int) SLICE_MILLIS;

  private final long seed;
  private final SplittableRandom random;
  private final BridgedFleet fleet;
  private final AlertViolations violations;
  private final AbsenceChecker absences;
  private final ReadingChecker readings;

  private int alertCount;

  private AlertSchedule(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.fleet = new BridgedFleet(seed);
    this.violations = new AlertViolations(fleet::nowMillis);
    this.absences = new AbsenceChecker(fleet, violations);
    this.readings = new ReadingChecker(fleet, violations);
  }

  /** Runs one seed. The result counts the sent alerts as actions. */
  public static ScenarioCampaign.Result run(long seed) {
    return new AlertSchedule(seed).run();
  }

  private ScenarioCampaign.Result run() {
    int nodes = 3 + random.nextInt(6);
    int senders = 1 + random.nextInt(3);
    for (int i = 0; i < nodes; i++) {
      VirtualCell cell = fleet.cells.get(random.nextInt(3) / 2);
      VirtualNode node = fleet.swarm.node(cell);
      node.maxAgeMillis = 900_000;
      node.metered = random.nextInt(3) == 0;
      var _ =
          !node.metered && random.nextInt(4) == 0; // The seeds that tests name depend on this draw.
      cell.publishesWills = random.nextBoolean();
      fleet.add(new Station(fleet, random, node, cell, i < senders));
    }
    fleet.start();
    for (int slice = 0; slice < SLICES && violations.lines().isEmpty(); slice++) {
      fleet.swarm.run(SLICE_MILLIS);
      fleet.stations.forEach(Station::wakeIfDue);
      fleet.updateReachability();
      fleet.stations.forEach(sender -> sender.pollAlerts(alert -> onAlert(sender, alert)));
      checkOverdueAlerts();
      injectRandomEvent();
    }
    return new ScenarioCampaign.Result(seed, nodes, alertCount, violations.lines());
  }

  private void onAlert(Station sender, DueAlert alert) {
    alertCount++;
    for (AlertedMachine machine : alert.machines()) {
      Station subject = fleet.station(machine.id());
      if (alert.kind() == Kind.CRITICAL) {
        readings.checkAlert(sender, subject, alert);
      } else {
        absences.checkAlert(sender, subject, alert);
      }
    }
  }

  /** Finds absences and faults that a sender should have reported by now. */
  private void checkOverdueAlerts() {
    for (Station sender : fleet.stations) {
      if (!sender.isActiveSender() || sender.canSendSinceMillis < 0) {
        continue;
      }
      long ableMillis =
          Math.max(
              Math.max(sender.stalledUntilMillis, sender.startedMillis),
              Math.max(sender.canSendSinceMillis, fleet.bridgeHealedMillis));
      for (Station subject : fleet.stations) {
        FaultyChecks.LASTING_READINGS.forEach(
            reading -> readings.checkOverdue(sender, subject, reading, ableMillis));
        absences.checkOverdue(sender, subject, ableMillis);
      }
    }
  }

  /** Causes a fault, or ends one. */
  private void injectRandomEvent() {
    Station station = fleet.stations.get(random.nextInt(fleet.stations.size()));
    switch (station.node.isSuspended() ? -1 : random.nextInt(900)) {
      case 0, 1, 2, 3, 4, 5 -> station.crash();
      case 6, 7, 8, 9, 10, 11, 12, 13 -> {
        if (!station.node.isRunning()) {
          station.start();
        }
      }
      case 14, 15, 16 -> station.node.cut(station.cell);
      case 17, 18, 19, 20, 21 -> station.node.heal(station.cell);
      case 22, 23 -> fleet.bridge.cut();
      case 24, 25, 26, 27 -> fleet.healBridge();
      case 28, 29, 30 -> {
        if (station.connected()) {
          station.shutDown(true);
        }
      }
      case 31, 32, 33 -> station.canSendSinceMillis = -1;
      case 34, 35, 36, 37, 38, 39 ->
          station.canSendSinceMillis =
              station.canSendSinceMillis < 0 ? fleet.nowMillis() : station.canSendSinceMillis;
      case 40, 41 -> {
        if (station.connected()) {
          station.shutDown(false);
        }
      }
      case 42, 43 -> {
        if (station.connected()) {
          station.shutDown(false);
          station.start();
          if (random.nextBoolean()) {
            fleet.swarm.run(random.nextInt(3_000));
            station.shutDown(false); // Simulate a failed restart.
          }
        }
      }
      case 44, 45, 46, 47, 48, 49, 50, 51 ->
          station.checks.toggle(
              FaultyChecks.LASTING_READINGS.get(random.nextInt(2)), random.nextInt(3) == 0);
      case 52, 53 -> station.checks.failBriefly();
      case 54, 55, 56, 57 -> {
        if (station.sendsAlerts && station.node.isRunning()) {
          station.node.suspend();
          station.stalledUntilMillis = fleet.nowMillis() + (20_000L << random.nextInt(8));
        }
      }
      default -> {}
    }
  }
}
