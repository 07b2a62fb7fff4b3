package io.echofield.swarmkit.core.node;

import static io.echofield.swarmkit.core.node.SwarmTasks.MINUTE;
import static io.echofield.swarmkit.core.node.SwarmTasks.addAny;
import static io.echofield.swarmkit.core.node.SwarmTasks.refused;
import static io.echofield.swarmkit.core.node.SwarmTasks.view;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Nodes that were removed or forgotten are no longer peers. */
class PeersThatLeaveTest {
  @Test
  void aRemovedMemberIsNoPeerWhateverItSendsEvenAfterARestart() {
    VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 3);
    VirtualNode a = swarm.node(0);
    VirtualNode x = swarm.node(2);
    swarm.run(MINUTE);
    assertThat(labels(a)).hasSize(2);
    a.importEntries(revoke(swarm, x, 2));
    assertThat(labels(a)).hasSize(1);
    swarm.run(5 * MINUTE);
    for (VirtualNode node : List.of(a, swarm.node(1))) {
      assertThat(node.core().board().peer(x.author())).isEmpty();
      node.restart();
      swarm.run(MINUTE);
      assertThat(labels(node)).hasSize(1);
      assertThat(node.core().report().orElseThrow().peers()).isEqualTo(1);
    }
    a.importEntries(swarm.parts().roster(3, List.of(x.keys()), 0));
    swarm.run(MINUTE);
    assertThat(labels(a)).hasSize(2);
  }

  @Test
  @Shows("C-7")
  void claimsOfARemovedMemberAreTakenOverImmediately() {
    VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 3);
    swarm.nodes().forEach(node -> node.remedyMillis = 20 * MINUTE);
    VirtualNode a = swarm.node(0);
    swarm.run(MINUTE);
    TaskId task = addAny(a, "noop");
    swarm.run(MINUTE);
    VirtualNode holder =
        swarm.nodes().stream()
            .filter(node -> !node.executedJobs.isEmpty())
            .findFirst()
            .orElseThrow();
    VirtualNode other = holder.equals(a) ? swarm.node(1) : a;
    List<Body.RosterItem.Head> heads = other.core().ledger().headsOf(holder.author());
    other.importEntries(
        List.of(
            swarm.parts().rosterItem(2, 1, new Body.RosterItem.Revoke(holder.author(), heads))));
    assertThat(view(other, task).status()).isEqualTo(TaskStatus.RUNNING);
    swarm.run(10_000);
    assertThat(view(other, task).holder()).get().isNotEqualTo(holder.author());
  }

  @Test
  void aForgottenNodeIsShownAgainOnceItIsReachable() {
    VirtualSwarm swarm = VirtualSwarm.open(1);
    VirtualCell cell = swarm.cell("cell");
    VirtualNode a = swarm.node(cell);
    VirtualNode x = swarm.node(cell);
    x.version = "1.2.0";
    swarm.startAll();
    swarm.run(MINUTE);
    assertThat(a.core().board().peer(x.author()).map(Peer::version)).contains("1.2.0");
    x.crash();
    Command.ForgetPeer forget = new Command.ForgetPeer(x.author());
    assertThat(a.command(forget)).get().isInstanceOf(Reply.Accepted.class);
    assertThat(refused(a, forget).kind()).isEqualTo(Reply.Refused.Kind.NOT_FOUND);
    assertThat(labels(a)).isEmpty();
    // The broker retains its newest beacon and delivers it at each start.
    a.restart();
    swarm.run(5 * MINUTE);
    assertThat(labels(a)).isEmpty();
    x.start();
    swarm.run(MINUTE);
    assertThat(labels(a)).hasSize(1);
  }

  @Test
  void aMemberFromASecondAuthorityIsExpectedAlthoughTheVersionStays() {
    VirtualSwarm swarm = VirtualSwarm.ofOneCell(1, 1);
    VirtualNode base = swarm.node(0);
    for (String name : List.of("invited-here", "invited-there")) {
      base.importEntries(swarm.parts().roster(2, List.of(ToyKeys.of(name)), 0));
      swarm.run(MINUTE);
    }
    assertThat(base.core().roster().version()).isEqualTo(2);
    assertThat(labels(base)).hasSize(2);
  }

  private static List<String> labels(VirtualNode node) {
    return node.core().board().views(node.wallMillis()).stream().map(PeerView::label).toList();
  }

  private static List<Entry> revoke(VirtualSwarm swarm, VirtualNode node, int version) {
    return List.of(
        swarm.parts().rosterItem(version, 1, new Body.RosterItem.Revoke(node.author(), List.of())));
  }
}
