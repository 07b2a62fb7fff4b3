package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class MetricsTest {
  private static final long MINUTE = 60_000;

  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 3);
  private final VirtualNode node = swarm.node(0);
  private final AgentInfo info =
      new AgentInfo(
          new NodeId("base"),
          "swarm",
          Path.of("/data"),
          true,
          IncidentSettings.DEFAULT,
          () -> "",
          List::of,
          link -> Optional.empty());

  private String text(List<LinkStatus> links) {
    long now = VirtualSwarm.WALL_START_MILLIS + swarm.nowMillis();
    NodeSnapshot snapshot = NodeSnapshot.of(node.core(), info, links, new FleetHistory(), now);
    return Metrics.of(snapshot, Problems.of(snapshot, List.of()), 0);
  }

  @Test
  void aNodeReportsItsHealthPeersAndTasks() {
    node.machine =
        new VirtualMachine() {
          @Override
          public Findings runChecks() {
            return new Findings(
                List.of(new Reading("disk_free_pct", 2_100, HealthState.CRITICAL)),
                List.of(new Reading("web_mb", 80_500, HealthState.OK)),
                new TreeMap<>());
          }
        };
    swarm.run(5 * MINUTE);
    node.command(
        new Command.AddTask(
            new ActionName("noop"), swarm.node(1).author(), Spec.of(new TreeMap<>()), false));
    assertThat(text(List.of()).lines())
        .contains(
            "# TYPE echofield_health_state gauge",
            "echofield_health_state{state=\"ok\"} 0",
            "echofield_health_state{state=\"critical\"} 1",
            "echofield_health_reading{reading=\"disk_free_pct\"} 2.1",
            "echofield_health_reading{reading=\"web_mb\"} 80.5",
            "echofield_health_reading_state{reading=\"disk_free_pct\"} 2",
            "echofield_peers{state=\"ok\"} 2",
            "echofield_peers{state=\"silent\"} 0",
            "echofield_peer_state{peer=\"" + node.core().nameOf(swarm.node(1).author()) + "\"} 0",
            "echofield_needs_you 1",
            "echofield_problem{code=\"disk-low\",about=\"disk_free_pct\",machine=\"base\",state=\"critical\",who=\"you\"} 1",
            "echofield_tasks{status=\"open\"} 1",
            "echofield_tasks{status=\"done\"} 0",
            "echofield_recent_repairs{helped=\"yes\"} 0",
            "echofield_store_writable 1")
        .noneMatch(line -> line.startsWith("echofield_health_reading_state{reading=\"web_mb\""))
        .filteredOn(line -> line.startsWith("echofield_peer_age_seconds{"))
        .hasSize(2);
  }

  @Test
  void aLinkReportsItsStateAndTraffic() {
    LinkStatusRecorder mast =
        new LinkStatusRecorder(new LinkName("mast"), "mqtt", "mqtt://mast:1883");
    mast.setState(LinkStatus.State.UP, "", "");
    mast.recordSent(100);
    mast.recordSent(20);
    assertThat(text(List.of(mast.status())).lines())
        .contains(
            "echofield_link_up{link=\"mast\",kind=\"mqtt\"} 1",
            "# TYPE echofield_link_sent_bytes_total counter",
            "echofield_link_sent_bytes_total{link=\"mast\"} 120",
            "echofield_link_sent_frames_total{link=\"mast\"} 2",
            "echofield_link_received_bytes_total{link=\"mast\"} 0");
  }

  @Test
  void unreadableValuesAreOmitted() {
    assertThat(Metrics.withoutStore(info, List.of(), 1).lines())
        .contains("echofield_store_writable 0", "echofield_store_faults 1")
        .noneMatch(line -> line.startsWith("echofield_tasks"));
  }

  @Test
  void labelsMayHaveAnyCharacters() {
    MetricFamilies families = new MetricFamilies();
    families.beginFamily("x_total", "Some text.");
    families.sample(3, "a", "C:\\ \"b\"\nc", "d", "ü");
    assertThat(families)
        .hasToString(
            """
            # HELP x_total Some text.
            # TYPE x_total counter
            x_total{a="C:\\\\ \\"b\\"\\nc",d="ü"} 3
            """);
  }

  @Test
  void eachBadReadingOfAMachineIsAProblemWithItsOwnState() {
    Findings findings =
        Findings.of(
            List.of(
                new Reading("web_up", 0, HealthState.CRITICAL),
                new Reading("temp_c", 96_000, HealthState.DEGRADED)));
    swarm.nodes().forEach(each -> each.machine = () -> findings);
    swarm.run(5 * MINUTE);
    assertThat(text(List.of()).lines().filter(line -> line.startsWith("echofield_problem{")))
        .hasSize(6)
        .contains(
            "echofield_problem{code=\"too-hot\",about=\"temp_c\",machine=\"base\",state=\"degraded\",who=\"you\"} 1");
  }
}
