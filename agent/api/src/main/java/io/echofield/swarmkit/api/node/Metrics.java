package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.core.heal.ActionRun;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.link.LinkStatus;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * Writes a node's metrics for Prometheus. There are few time series: none per task, and for each
 * other node only its state, its named readings and the age of its newest report.
 */
final class Metrics {
  /**
   * Maximum number of peers with their own time series; unhealthy ones come first. Totals include
   * all peers.
   */
  static final int PEERS_MAX = 1_000;

  /**
   * Maximum number of problem time series. There is one per problem and machine, the most urgent
   * first.
   */
  static final int PROBLEMS_MAX = 1_000;

  /** Period in which repairs are counted. */
  private static final long REPAIR_WINDOW_MILLIS = TimeUnit.DAYS.toMillis(7);

  private static final String LINK = "link";

  private final MetricFamilies out = new MetricFamilies();
  private final AgentInfo info;
  private final List<LinkStatus> links;

  private Metrics(AgentInfo info, List<LinkStatus> links) {
    this.info = info;
    this.links = links;
  }

  /** Returns all metrics. Called on the driver thread. */
  static String of(NodeSnapshot snapshot, List<Problem> problems, int storeFaults) {
    SwarmNode node = snapshot.node();
    Metrics metrics = new Metrics(snapshot.info(), snapshot.links());
    metrics.writeBuildInfo(node.version());
    metrics.writeHealth(node);
    metrics.writeProblems(problems);
    metrics.writePeers(snapshot);
    metrics.writeLedger(node);
    metrics.writeRepairs(node);
    metrics.writePending(node.links());
    metrics.writeTraffic();
    metrics.writeStore(node.readOnly().isEmpty(), storeFaults);
    return metrics.out.toString();
  }

  /** Returns the metrics that are available while the store is down. */
  static String withoutStore(AgentInfo info, List<LinkStatus> links, int storeFaults) {
    Metrics metrics = new Metrics(info, links);
    metrics.writeTraffic();
    metrics.writeStore(false, storeFaults);
    return metrics.out.toString();
  }

  private void writeBuildInfo(String version) {
    out.beginFamily(
        "echofield_build_info", "The node's name, its swarm and the version of its program.");
    out.sample(1, "node", info.node().text(), "swarm", info.swarm(), "version", version);
  }

  private void writeHealth(SwarmNode node) {
    out.addSingleSample(
        "echofield_uptime_seconds", "Time since this node started.", node.uptimeSeconds());
    if (node.report().isEmpty()) {
      return; // no health check has finished yet
    }
    HealthReport report = node.report().get();
    out.beginFamily("echofield_health_state", "1 for this node's current state.");
    for (HealthState state : List.of(HealthState.OK, HealthState.DEGRADED, HealthState.CRITICAL)) {
      out.sample(report.state() == state ? 1 : 0, "state", state.word());
    }
    out.addSingleSample(
        "echofield_health_score", "This node's health, from 0 (worst) to 100.", report.score());
    SortedMap<String, Reading> readings = HealthReasons.readings(node);
    out.beginFamily(
        "echofield_health_reading",
        "Results of health checks, in the unit at the end of the name.");
    readings.forEach(
        (name, reading) -> out.sample(BigDecimal.valueOf(reading.milli(), 3), "reading", name));
    out.beginFamily(
        "echofield_health_reading_state", "State of a reading: 0 ok, 1 degraded, 2 critical.");
    report
        .readings()
        .forEach(reading -> out.sample(severity(reading.state()), "reading", reading.name()));
  }

  private static int severity(HealthState state) {
    return switch (state) {
      case OK -> 0;
      case DEGRADED -> 1;
      case CRITICAL, OFFLINE -> 2;
    };
  }

  private void writeProblems(List<Problem> problems) {
    out.addSingleSample(
        "echofield_needs_you",
        "Problems that need attention.",
        problems.stream().filter(Problem::needsAttention).count());
    out.beginFamily("echofield_problem", "1 for each current problem and affected machine.");
    List<Problem> parts = problems.stream().flatMap(problem -> problem.parts().stream()).toList();
    Stream.concat(parts.stream(), parts.stream().flatMap(part -> part.included().stream()))
        .flatMap(part -> part.names().stream().map(name -> labels(part, name)))
        .distinct()
        .limit(PROBLEMS_MAX)
        .forEach(labels -> out.sample(1, labels.toArray(String[]::new)));
  }

  private static List<String> labels(Problem problem, String machine) {
    String code = problem.reason.code().word();
    String who = problem.responsible().word();
    return List.of(
        "code",
        code,
        "about",
        problem.subject(),
        "machine",
        machine,
        "state",
        problem.state(),
        "who",
        who);
  }

  private static int stateCode(PeerState state) {
    return switch (state) {
      case OK -> 0;
      case DEGRADED -> 1;
      case CRITICAL -> 2;
      case SUSPECT -> 3;
      case OFFLINE -> 4;
      case SILENT -> 5;
    };
  }

  private void writePeers(NodeSnapshot snapshot) {
    Map<PeerState, Long> counts = new EnumMap<>(PeerState.class);
    snapshot.peers().forEach(view -> counts.merge(view.state(), 1L, Long::sum));
    SortedMap<String, PeerView> peerByName = new TreeMap<>();
    snapshot.peers().stream()
        .sorted(Comparator.comparing(view -> view.state() == PeerState.OK))
        .limit(PEERS_MAX)
        .forEach(view -> peerByName.putIfAbsent(view.label(), view));
    out.beginFamily(
        "echofield_peer_state",
        "State of another node: 0 ok, 1 degraded, 2 critical, 3 suspect, 4 offline, 5 silent.");
    peerByName.forEach((peer, view) -> out.sample(stateCode(view.state()), "peer", peer));
    out.beginFamily("echofield_peers", "Other nodes by state, as this node sees them.");
    for (PeerState state : PeerState.values()) {
      out.sample(counts.getOrDefault(state, 0L), "state", state.word());
    }
    out.beginFamily(
        "echofield_peer_age_seconds", "Age of the newest health report of another node.");
    peerByName.forEach((peer, view) ->
        view.peer()
            .flatMap(known -> Documents.age(known.lastSeenWallMillis(), snapshot.nowMillis()))
            .ifPresent(age -> out.sample(age, "peer", peer)));
    writePeerReadings(peerByName);
  }

  private void writePeerReadings(SortedMap<String, PeerView> peerByName) {
    out.beginFamily(
        "echofield_peer_reading",
        "Last reported value of a reading that another node names in health.readings.");
    peerByName.forEach((peer, view) -> {
      for (Reading reading : view.report().map(HealthReport::namedReadings).orElse(List.of())) {
        out.sample(BigDecimal.valueOf(reading.milli(), 3), "peer", peer, "reading", reading.name());
      }
    });
  }

  private void writeLedger(SwarmNode node) {
    out.beginFamily("echofield_tasks", "Tasks of the swarm by status.");
    if (node.ledger().index().unreadEntries() == 0) {
      node.ledger()
          .index()
          .statuses()
          .forEach((status, tasks) -> out.sample(tasks, "status", status.word()));
    }
    out.addSingleSample(
        "echofield_ledger_entries",
        "Entries that this node stores.",
        node.ledger().logs().values().stream().mapToLong(LogState::count).sum());
    out.addSingleSample(
        "echofield_deferred_entries_total",
        "Entries that were not stored immediately: the store refused writes or too many arrived.",
        node.deferredCount());
    out.addSingleSample(
        "echofield_rejected_frames_total",
        "Frames of other nodes that this node refused.",
        node.rejections().counts().values().stream().mapToLong(Long::longValue).sum());
  }

  private void writeRepairs(SwarmNode node) {
    HealingState state = node.healingState();
    List<ActionRun> actionRuns =
        state.actionRuns().stream()
            .filter(past -> state.runMillis() - past.startRunMillis() <= REPAIR_WINDOW_MILLIS)
            .toList();
    long helped = actionRuns.stream().filter(ActionRun::successful).count();
    out.beginFamily(
        "echofield_recent_repairs", "Actions that this node's rules ran in the last 7 days.");
    out.sample(helped, "helped", "yes");
    out.sample(actionRuns.size() - helped, "helped", "no");
    out.addSingleSample(
        "echofield_running_repairs",
        "Rules whose action is running or still being verified.",
        node.healer().episodes().stream()
            .map(Episode::phase)
            .filter(phase -> phase == Phase.ACTS || phase == Phase.VERIFIES)
            .count());
  }

  private void writePending(List<LinkView> views) {
    out.beginFamily(
        "echofield_link_pending_entries", "Entries that no peer on this link has confirmed.");
    for (LinkView view : views) {
      if (links.stream().anyMatch(link -> link.name().equals(view.name()))) {
        out.sample(view.pending(), LINK, view.name().text());
      }
    }
  }

  private void writeTraffic() {
    out.beginFamily("echofield_link_up", "Whether the link is up.");
    links.forEach(link ->
        out.sample(
            link.state() == LinkStatus.State.UP ? 1 : 0,
            LINK,
            link.name().text(),
            "kind",
            link.kind().toLowerCase(Locale.ROOT)));
    writeLinkCounter("sent_bytes", "Bytes sent over the link.", LinkStatus::sentBytes);
    writeLinkCounter("sent_frames", "Frames sent over the link.", LinkStatus::sentFrames);
    writeLinkCounter("received_bytes", "Bytes received over the link.", LinkStatus::receivedBytes);
    writeLinkCounter(
        "received_frames", "Frames received over the link.", LinkStatus::receivedFrames);
    writeLinkCounter("refused_frames", "Frames that the link refused.", LinkStatus::refusedFrames);
  }

  private void writeLinkCounter(String what, String help, ToLongFunction<LinkStatus> number) {
    out.beginFamily("echofield_link_" + what + "_total", help);
    links.forEach(link -> out.sample(number.applyAsLong(link), LINK, link.name().text()));
  }

  private void writeStore(boolean writable, int faults) {
    out.addSingleSample(
        "echofield_store_writable", "Whether this node's store accepts writes.", writable ? 1 : 0);
    out.addSingleSample(
        "echofield_store_faults",
        "Faults of the store since the node started; status lists them.",
        faults);
  }
}
