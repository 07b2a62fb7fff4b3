package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Machines that cannot be reached. */
@Campaign
class PresenceProblemsTest extends ProblemStory {
  @Test
  void aMachineThatShutDownUnaskedNeedsSomebodyIfItStaysAway() {
    van.sendSignalShutdownNotice();
    swarm.run(1_000);
    van.leave();
    run(9);
    assertThat(brief()).containsExactly("may-be-restarting [van] nobody");

    run(2);
    assertThat(only()).containsEntry("code", "shut-down").containsEntry("by_itself", false);
  }

  @Test
  void machinesThatFellSilentTogetherAreOneProblem() {
    huts.get(0).crash();
    huts.get(1).crash();
    run(10);
    van.crash();
    run(3);
    assertThat(brief())
        .containsExactly("silent [hut-1, hut-2] on-site", "may-be-gone [van] nobody");
    assertThat(rows().get(0)).containsEntry("details", List.of("last-link"));
  }

  @Test
  void membersThatNeverReportedAreOneProblemWheneverTheyJoined() {
    for (int i = 4; i <= 6; i++) {
      run(6);
      VirtualNode node = swarm.node("hut-" + i, ridge);
      Body.RosterItem.Member member =
          new Body.RosterItem.Member(
              node.id(), node.keys().publicKey(), List.of(Capability.R0), List.of(), 0);
      HybridTime now = HybridTime.ofWall(base.wallMillis());
      base.importEntries(List.of(swarm.parts().rosterItem(i - 2, 1, member, now)));
    }
    run(1);
    assertThat(brief())
        .containsExactly("never-heard [hut-4, hut-5] on-site", "not-heard-yet [hut-6] nobody");
    assertThat(rows().get(0)).containsEntry("command", "echofield why node hut-4");
  }

  @Test
  @Needs.Time
  void aMachineSilentForMoreThanADayNeedsNoPerson() {
    van.crash();
    run(25 * 60);
    assertThat(rows()).isEmpty();
  }

  @Test
  void aMissingBrokerIsAProblemOnceOnlyNeighboursAreLeft() {
    outside.add(ProblemCode.BROKER_MISSING.reason());
    LinkStatus nearby =
        new LinkStatus(new LinkName("nearby"), "http", "", working, "", "", 0, 0, 0, 0, 0, 0);

    assertThat(rows(List.of(nearby, links().get(0)))).isEmpty();
    assertThat(rows(List.of(nearby)))
        .extracting(row -> row.get("code"))
        .containsExactly("broker-missing");
  }

  @Test
  void aRemovedNodeHasNoOtherProblem() {
    reads(van, FULL);
    outside.add(ProblemCode.REMOVED.reason());
    run(2);
    assertThat(only()).containsEntry("code", "removed");
  }

  @Test
  void noMachineIsBlamedWhileTheLinksConnectAfterAStart() {
    base.crash();
    swarm.run(20 * MINUTE);
    Stream.of(near, ridge).forEach(base::cut);
    base.start();
    ridgeSince = base.wallMillis();
    working = LinkStatus.State.CONNECTING;
    memory = new FleetHistory();
    memory.restore(base.core(), kept);

    assertThat(rows()).extracting(row -> row.get("code")).containsExactly("not-heard-yet");
  }
}
