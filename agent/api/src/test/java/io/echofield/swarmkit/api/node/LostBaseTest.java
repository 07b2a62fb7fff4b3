package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.problem.FleetHistory;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.core.alert.IncidentSettings;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Draft;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

/** What a plain member says when its base is gone, or has left it out. */
class LostBaseTest {
  private final VirtualSwarm swarm = VirtualSwarm.ofOneCell(5, 3);
  private final VirtualNode base = swarm.node(0);
  private final VirtualNode van = swarm.node(1);

  @Test
  void itDoesNotSayThatNothingNeedsAPersonWithoutAnOperator() {
    swarm.run(60_000);
    stop(swarm.node(2));
    assertThat(overview().text("headline", "code")).isEqualTo("nothing-needs-you");
    stop(base);
    assertThat(overview().text("headline", "code")).isEqualTo("no-operator");
  }

  @Test
  @Shows("K-21")
  void itReportsThatTheNewestKeyWasNotMadeForIt() {
    swarm.run(60_000);
    van.importEntries(List.of(swarm.parts().rosterItem(2, 1, new Body.RosterItem.Pause(1, false))));
    van.importEntries(List.of(keyFor(base, 2)));
    assertThat(overview().rows("problems"))
        .singleElement(InstanceOfAssertFactories.MAP)
        .containsEntry("code", "key-missing")
        .containsEntry("type_on", van.core().nameOf(base.author()))
        .containsEntry("command", "echofield swarm rotate");

    van.importEntries(List.of(keyFor(van, 3)));
    assertThat(overview().rows("problems")).isEmpty();
  }

  /** Stops a node as its owner would, which is no problem that needs a person. */
  private void stop(VirtualNode node) {
    node.sendShutdownNotice();
    swarm.run(1_000);
    node.leave();
    swarm.run(1_000);
  }

  /** Returns a version of the roster in the log of another authority. */
  private Entry keyFor(VirtualNode member, int version) {
    Body.RosterItem.Item key =
        new Body.RosterItem.WrappedKey(version, member.author(), Bytes.ofHex("01"));
    LogId log = new LogId(swarm.parts().authority().author(), SwarmParts.AUTHORITY_EPOCH + 1);
    Body item = new Body.RosterItem(version, 1, key);
    Draft draft = new Draft(log, version - 1, 0, TaskId.ROSTER.bytes(), HybridTime.ZERO, item);
    return swarm.parts().codec().compose(draft, swarm.parts().authority());
  }

  private ApiAnswer overview() {
    AgentInfo info =
        new AgentInfo(
            van.id(),
            "swarm",
            Path.of("/"),
            true,
            IncidentSettings.DEFAULT,
            () -> "",
            List::of,
            any -> Optional.empty());
    FleetHistory memory = new FleetHistory();
    while (!van.core().ledger().index().advanceAll() || !memory.alertIndex().catchUp(van.core())) {
      swarm.run(1);
    }
    NodeSnapshot snapshot = NodeSnapshot.of(van.core(), info, List.of(), memory, van.wallMillis());
    return Documents.of("overview", OverviewDocument.of(snapshot, Problems.of(snapshot, List.of())))
        .ok();
  }
}
