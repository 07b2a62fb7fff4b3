package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.lab.swarm.SizedSwarms;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.testing.Sizes;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;

/** A virtual swarm whose base lists each problem once, with who must act. */
abstract class ProblemStory {
  static final long MINUTE = 60_000;
  static final Reading HOT = new Reading("temp_c", 96_000, HealthState.DEGRADED);
  static final Reading FULL = new Reading("disk_free_pct", 2_100, HealthState.CRITICAL);
  static final Reading WEB_DOWN = new Reading("web_up", 0, HealthState.CRITICAL);

  final VirtualSwarm swarm =
      SizedSwarms.closed(37, Sizes.of("beacons-per-minute", 1, SizedSwarms.BEACONS_MAX));
  final VirtualCell near = swarm.cell("near");
  final VirtualCell ridge = swarm.cell("ridge");
  final VirtualNode base = swarm.node("base", near, ridge);
  final VirtualNode van = swarm.node("van", near);
  final List<VirtualNode> huts =
      Stream.of("hut-1", "hut-2", "hut-3").map(name -> swarm.node(name, ridge)).toList();
  final List<Reason> outside = new ArrayList<>();
  FleetHistory memory = new FleetHistory();
  FleetHistory.SavedState kept;
  long ridgeSince;
  LinkStatus.State working = LinkStatus.State.UP;

  @BeforeEach
  void start() {
    swarm.nodes().forEach(node -> node.maxAgeMillis = 15 * MINUTE);
    swarm.startAll();
    ridgeSince = base.wallMillis();
    run(2);
    assertThat(rows()).isEmpty();
  }

  List<LinkStatus> links() {
    return Stream.of(near, ridge)
        .map(cell ->
            new LinkStatus(
                cell.name(),
                "mqtt",
                "",
                cell.isUp() ? working : LinkStatus.State.DOWN,
                cell.isUp() ? "" : "connection refused",
                "",
                ridgeSince,
                0,
                0,
                0,
                0,
                0))
        .toList();
  }

  /**
   * Lets minutes pass while the base glances as an agent does. Returns how often states changed.
   */
  int run(long minutes) {
    int changes = 0;
    for (long passed = 0; passed < minutes * MINUTE; passed += 10_000) {
      swarm.run(10_000);
      Optional<FleetHistory.SavedState> changed =
          memory.recordStateChanges(base.core(), links(), base.wallMillis());
      kept = changed.orElse(kept);
      changes += changed.isPresent() ? 1 : 0;
    }
    return changes;
  }

  void restartBase(Runnable meanwhile) {
    base.crash();
    meanwhile.run();
    swarm.run(20 * MINUTE);
    base.start();
    ridgeSince = base.wallMillis();
    memory = new FleetHistory();
    memory.restore(base.core(), kept);
    run(2);
  }

  List<Map<String, Object>> rows() {
    return rows(links());
  }

  List<Map<String, Object>> rows(List<LinkStatus> links) {
    AgentInfo info =
        new AgentInfo(
            base.id(),
            "swarm",
            Path.of("/"),
            true,
            IncidentSettings.DEFAULT,
            () -> "",
            List::of,
            any -> Optional.empty());
    while (!base.core().ledger().index().advanceAll()
        || !memory.alertIndex().catchUp(base.core())) {
      swarm.run(1);
    }
    NodeSnapshot snapshot = NodeSnapshot.of(base.core(), info, links, memory, base.wallMillis());
    return Problems.rows(Problems.of(snapshot, outside), base.wallMillis()).stream()
        .<Map<String, Object>>map(JsonRecords::write)
        .toList();
  }

  List<String> brief() {
    return rows().stream()
        .map(row -> row.get("code") + " " + nodes(row) + " " + row.get("who"))
        .toList();
  }

  /** The roster of a virtual swarm names nodes after their keys. */
  String name(VirtualNode node) {
    return base.core().nameOf(node.author());
  }

  private List<String> nodes(Map<String, Object> row) {
    List<?> named = (List<?>) row.get("nodes");
    return swarm.nodes().stream()
        .filter(node -> named.contains(name(node)) || named.contains(node.id().text()))
        .map(node -> node.id().text())
        .toList();
  }

  Map<String, Object> only() {
    assertThat(rows()).hasSize(1);
    return rows().get(0);
  }

  static void reads(VirtualNode node, Reading... readings) {
    node.machine = () -> Findings.of(List.of(readings));
  }
}
