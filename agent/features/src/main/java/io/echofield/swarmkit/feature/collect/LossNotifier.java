package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import io.echofield.swarmkit.feature.collect.status.LossAlerts;
import io.echofield.swarmkit.feature.collect.status.LossExtent;
import io.echofield.swarmkit.feature.collect.status.SourceLoss;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Reads the acknowledgements of losses from the ledger, and writes the base's alerts to it. A loss
 * is an event and not a reading, so it changes no machine's health. Thread-safe.
 */
final class LossNotifier implements AutoCloseable {
  /** Losses within this time share an alert, and files that are still being unloaded raise none. */
  private static final long ALERT_DELAY_MILLIS = 20_000;

  /** Pause between two checks of a loss that has grown, but whose next alert is not due. */
  private static final long RECHECK_MILLIS = 600_000;

  private final FeatureContext node;
  private final Supplier<CollectStatus> current;
  private final Worker worker = new Worker("collect-losses", this::raiseAlerts);

  /** Confined to the driver thread. */
  private final AlertIndex index;

  /** Confined to the worker. */
  private Optional<LossAlerts> alerts = Optional.empty();

  /** The losses at the last check. They need no check until they change. */
  private volatile List<SourceLoss> checked = List.of();

  LossNotifier(FeatureContext node, Supplier<CollectStatus> current) {
    this.node = node;
    this.index = node.api().alertIndex();
    this.current = current;
  }

  /** Returns how much of each loss is acknowledged. Must not be called on the driver thread. */
  Map<SourceLoss, LossExtent> acknowledged(List<SourceLoss> losses) {
    node.client().repeatUntilDone(index::catchUp);
    return node.client().query(core -> acknowledged(losses, core));
  }

  private Map<SourceLoss, LossExtent> acknowledged(List<SourceLoss> losses, SwarmNode core) {
    Map<String, List<Author>> keysByName =
        index.acknowledgedMachines().stream().collect(Collectors.groupingBy(core::nameOf));
    Map<SourceLoss, LossExtent> found = new HashMap<>();
    for (SourceLoss loss : losses) {
      for (Author key : keysByName.getOrDefault(loss.key().station(), List.of())) {
        // A replaced station's last report stays until its successor reports, which counts from 0.
        boolean isCurrent = key.equals(core.self()) || core.roster().member(key).isPresent();
        index
            .acknowledgedExtent(key, loss.subject())
            .flatMap(LossExtent::parse)
            .filter(extent -> isCurrent || extent.equals(loss.extent()))
            .ifPresent(extent ->
                found.merge(loss, extent, (one, other) -> one.covers(loss.extent()) ? one : other));
      }
    }
    return found;
  }

  /** Schedules the alerts that these losses may need. Never blocks. */
  void alertSoon(List<SourceLoss> losses) {
    if (!losses.equals(checked)) {
      worker.schedule(ALERT_DELAY_MILLIS);
    }
  }

  private void raiseAlerts() {
    CollectStatus status = current.get();
    if (node.client().query(core -> index.isPartial())) {
      return;
    }
    if (alerts.isEmpty()) {
      alerts = Optional.of(new LossAlerts(node.dataDir().resolve("collected-alerts")));
    }
    alerts
        .get()
        .raise(
            status,
            text ->
                node.client()
                    .command(new RuleNotification(text, "collect").toCommand(), "collect")
                    .orRefuse());
    checked = status.losses();
    if (alerts.get().hasUntold(status)) {
      worker.schedule(RECHECK_MILLIS);
    }
  }

  @Override
  public void close() {
    var _ = worker.stop();
  }
}
