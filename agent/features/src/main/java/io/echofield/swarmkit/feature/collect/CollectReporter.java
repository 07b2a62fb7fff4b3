package io.echofield.swarmkit.feature.collect;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.node.MetricsText;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.data.delivery.ExpectedSources;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.data.delivery.Sources;
import io.echofield.swarmkit.data.delivery.base.RegistryFile;
import io.echofield.swarmkit.feature.ExecutionHook;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.TransferServices;
import io.echofield.swarmkit.feature.collect.setting.SourceSetting;
import io.echofield.swarmkit.feature.collect.status.CollectStatus;
import io.echofield.swarmkit.feature.collect.status.SourceList;
import io.echofield.swarmkit.feature.collect.status.SourceList.Stations;
import io.echofield.swarmkit.feature.collect.status.SourceLoss;
import io.echofield.swarmkit.feature.collect.status.SourceMetrics;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Shows the state of {@code collect} in health reports, problems, metrics and {@code file.list}.
 */
final class CollectReporter implements Feature, ExecutionHook {
  private final FeatureContext node;
  private final CollectFeature collect;
  private final TransferServices transfers;
  private final CollectSettings settings;
  private final ExpectedSources expected;

  @GuardedBy("this")
  private Optional<LossNotifier> lossNotifier = Optional.empty();

  /** Tells the dashboard to show the sources. */
  private record InUse(boolean hasSources) {}

  CollectReporter(
      FeatureContext node,
      CollectFeature collect,
      TransferServices transfers,
      CollectSettings settings,
      ExpectedSources expected) {
    this.expected = expected;
    this.node = node;
    this.collect = collect;
    this.transfers = transfers;
    this.settings = settings;
  }

  @Override
  public void start() {
    transfers.setSources(this::sources);
  }

  @Override
  public void close() {
    Optional<LossNotifier> started;
    synchronized (this) {
      started = lossNotifier;
    }
    started.ifPresent(LossNotifier::close);
  }

  /** Returns the notifier, which is loaded only with the first loss. */
  private synchronized LossNotifier lossNotifier() {
    if (lossNotifier.isEmpty()) {
      lossNotifier = Optional.of(new LossNotifier(node, () -> withLedger(status())));
    }
    return lossNotifier.get();
  }

  private CollectStatus withLedger(CollectStatus status) {
    List<SourceLoss> losses = status.losses();
    Set<String> members =
        node.client()
            .query(core ->
                core.roster().members().stream()
                    .map(member -> member.name().text())
                    .collect(Collectors.toCollection(HashSet::new)));
    // An open swarm has no members, and a node may learn of its removal without a new roster.
    if (node.api().isRemoved()) {
      members.remove(status.self());
    } else {
      members.add(status.self());
    }
    return status.withLedger(
        members, losses.isEmpty() ? Map.of() : lossNotifier().acknowledged(losses));
  }

  private boolean isActive() {
    return collect.service().isPresent();
  }

  private CollectStatus status() {
    return new CollectStatus(
        node.name().text(),
        collect.isInOpenSwarm(),
        collect.service().map(CollectService::ownSources).orElse(Map.of()),
        collect.service().map(CollectService::receivedSources).orElse(List.of()),
        System.currentTimeMillis());
  }

  /** Returns what a stopped or starting node knows from its settings and its disk. */
  private CollectStatus savedStatus(boolean isBase) {
    Map<SourceSetting, KnownSource> own = new LinkedHashMap<>();
    for (SourceSetting source : settings.current().get(CollectModule.SOURCES)) {
      own.put(source, KnownSource.newBuilder().setSource(source.name()).build());
    }
    List<KnownSource> received =
        isBase
            ? RegistryFile.load(node.dataDir().resolve(CollectModule.REGISTRY_FILE))
                .getSourcesList()
            : List.of();
    return new CollectStatus(node.name().text(), false, own, received, System.currentTimeMillis());
  }

  private Sources sources() {
    boolean isBase = node.client().query(core -> core.roster().isBase(core.self()));
    if (!node.isLive()) {
      return Sources.of(
          SourceList.of(withLedger(savedStatus(isBase)), Stations.NONE, collect::carriersOf));
    }
    boolean isStarting = collect.service().filter(service -> !service.hasStarted()).isPresent();
    CollectStatus status = withLedger(isStarting ? savedStatus(isBase) : status());
    List<SourceRow> reported =
        SourceList.of(
            status,
            isBase ? node.client().query(CollectReporter::stations) : Stations.NONE,
            collect::carriersOf);
    List<SourceRow> rows = isBase ? SourceList.withExpected(reported, expected.read()) : reported;
    return status.received().isEmpty()
        ? Sources.of(rows)
        : collect
            .service()
            .orElseThrow()
            .holdings()
            .describe(rows, status.lastReceived(), status.nowMillis());
  }

  private static Stations stations(SwarmNode core) {
    List<PeerView> members =
        core.board().views(System.currentTimeMillis()).stream()
            .filter(view -> view.author().flatMap(core.roster()::member).isPresent())
            .toList();
    return new Stations(
        members,
        members.stream()
            .filter(view -> !core.board().isHeardSinceStart(view.author().orElseThrow()))
            .map(PeerView::label)
            .collect(Collectors.toSet()));
  }

  @Override
  public List<Reason> problems() {
    if (!isActive()) {
      return List.of();
    }
    CollectStatus status = status();
    List<Reason> found =
        new ArrayList<>(
            (status.losses().isEmpty() ? status : withLedger(status))
                .problems(settings.current().get(CollectModule.FOLDER)));
    found.addAll(collect.service().orElseThrow().removedStations().problems());
    return List.copyOf(found);
  }

  @Override
  public Optional<Record> extraFields(Record answer) {
    if (!isActive()) {
      return Optional.empty();
    } else if (answer instanceof MetricsText metrics) {
      return Optional.of(new MetricsText(metrics.text() + SourceMetrics.of(status())));
    }
    return answer instanceof Overview && !status().sources().isEmpty()
        ? Optional.of(new InUse(true))
        : Optional.empty();
  }

  @Override
  public Optional<Findings> findings() {
    if (!isActive()) {
      return Optional.empty();
    }
    CollectStatus status = status();
    collect.service().orElseThrow().log().update(status);
    // Only the base knows whether a station's count is final.
    if (!status.received().isEmpty() && !status.losses().isEmpty()) {
      lossNotifier().alertSoon(status.losses());
    }
    return Optional.of(Findings.of(status.readings()));
  }
}
