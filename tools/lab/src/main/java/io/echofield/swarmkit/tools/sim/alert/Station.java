package io.echofield.swarmkit.tools.sim.alert;

import static io.echofield.swarmkit.tools.sim.alert.AlertTiming.SILENT_AFTER_MILLIS;

import io.echofield.swarmkit.core.alert.AlertPlan;
import io.echofield.swarmkit.core.alert.AlertWatch;
import io.echofield.swarmkit.core.alert.DueAlert;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.alert.PendingIncident;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** A simulated machine on one of the brokers. */
final class Station {
  private final BridgedFleet fleet;
  private final SplittableRandom random;
  private final Map<Station, ContactHistory> contacts = new HashMap<>();

  final FaultyChecks checks;
  final VirtualNode node;
  final VirtualCell cell;

  /** Whether this node is configured to send alerts. */
  final boolean sendsAlerts;

  /** Time since which this node can deliver alerts; -1 if it cannot. */
  long canSendSinceMillis;

  /** When this node's last stall ends or ended. */
  long stalledUntilMillis = -1;

  /** Whether this node is stopped after a planned shutdown. */
  boolean stoppedAsPlanned;

  long plannedStopMillis = -1;

  /** When this node last sent a shutdown notice, planned or not. */
  long shutdownNoticeMillis = -1;

  long startedMillis;
  long crashedMillis = Long.MIN_VALUE;

  /** The node's alert state; null while the node is stopped. */
  AlertWatch watch;

  List<PendingIncident> pendingIncidents = List.of();

  Station(
      BridgedFleet fleet,
      SplittableRandom random,
      VirtualNode node,
      VirtualCell cell,
      boolean sendsAlerts) {
    this.fleet = fleet;
    this.random = random;
    this.node = node;
    this.cell = cell;
    this.sendsAlerts = sendsAlerts;
    this.checks = new FaultyChecks(fleet::nowMillis);
    node.machine = checks::findings;
  }

  boolean connected() {
    return node.isRunning() && cell.connected(node);
  }

  boolean canReach(Station other) {
    // A node's own stall does not make its peers absent.
    return connected()
        && other.connected()
        && (other == this || !other.node.isSuspended())
        && (cell == other.cell || fleet.bridge.isUp());
  }

  ContactHistory contact(Station other) {
    return contacts.computeIfAbsent(other, key -> new ContactHistory());
  }

  /** Whether this node has reached another one without interruption since this time. */
  boolean hasReachedSince(Station other, long sinceMillis) {
    long reachableSince = contact(other).reachableSinceMillis;
    return reachableSince >= 0 && Math.max(reachableSince, stalledUntilMillis) <= sinceMillis;
  }

  boolean isActiveSender() {
    return sendsAlerts && node.isRunning() && !node.isSuspended();
  }

  void start() {
    node.start();
    stoppedAsPlanned = false;
    fleet.stations.forEach(each -> each.contact(this).hasShutdownNotice = false);
    startedMillis = fleet.nowMillis();
    watch =
        new AlertWatch(
            new IncidentSettings(SILENT_AFTER_MILLIS, false, IncidentSettings.SETTLE_MILLIS),
            pendingIncidents);
  }

  void crash() {
    if (node.isRunning()) {
      node.crash();
      crashedMillis = fleet.nowMillis();
      watch = null;
    }
  }

  void shutDown(boolean planned) {
    if (planned) {
      fleet.stations.stream()
          .filter(this::canReach)
          .filter(each -> !each.node.isSuspended())
          .forEach(each -> each.contact(this).hasShutdownNotice = true);
      node.sendShutdownNotice();
    } else {
      node.sendSignalShutdownNotice();
    }
    shutdownNoticeMillis = fleet.nowMillis();
    // Like a stopping agent, wait until the links have sent the shutdown notice.
    fleet.swarm.run(1_000);
    node.leave();
    stoppedAsPlanned = planned;
    plannedStopMillis = planned ? fleet.nowMillis() : plannedStopMillis;
    watch = null;
  }

  void wakeIfDue() {
    if (node.isSuspended() && fleet.nowMillis() >= stalledUntilMillis) {
      if (random.nextBoolean()) {
        node.resume();
      } else {
        node.thaw();
      }
    }
  }

  void pollAlerts(Consumer<DueAlert> recipient) {
    if (!isActiveSender()) {
      return;
    }
    Now now = node.clock.now();
    OptionalLong open =
        canSendSinceMillis < 0
            ? OptionalLong.empty()
            : OptionalLong.of(now.monoMillis() - (fleet.nowMillis() - canSendSinceMillis));
    AlertPlan plan =
        watch.poll(
            node.core(),
            link ->
                node.core().links().stream()
                    .filter(view -> view.name().equals(link))
                    .noneMatch(LinkView::up),
            false,
            open,
            now);
    pendingIncidents = watch.pendingIncidents();
    plan.records().forEach(this::record);
    if (canSendSinceMillis >= 0) {
      plan.alerts().stream()
          .takeWhile(each -> node.isRunning())
          .forEach(each -> send(each, recipient));
    }
  }

  private void record(String key, Command command) {
    Optional<Reply.Result> reply = node.isRunning() ? node.command(command) : Optional.empty();
    if (reply.filter(Reply.Accepted.class::isInstance).isPresent()) {
      watch.markRecorded(key);
    }
  }

  private void send(DueAlert alert, Consumer<DueAlert> recipient) {
    recipient.accept(alert);
    Command record = watch.markSent(alert, "text");
    if (random.nextInt(20) == 0) {
      crash(); // Crash after sending the alert but before recording it.
    } else {
      record(alert.key(), record);
    }
  }
}
