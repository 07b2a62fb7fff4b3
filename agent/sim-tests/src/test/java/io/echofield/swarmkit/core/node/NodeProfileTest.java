package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Digests;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.ToyKeys;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.testing.Shows;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Nodes know each other's labels, mode and actions. */
@Shows("X-47")
class NodeProfileTest {
  private static final long SECOND = 1_000;
  private static final long MINUTE = 60 * SECOND;

  private final VirtualSwarm swarm = VirtualSwarm.open(1);

  @Test
  void everyNodeKnowsTheProfilesOfPresentAndFormerPeers() {
    VirtualCell cell = swarm.cell("lan");
    VirtualNode base = node("base", cell);
    VirtualNode van = node("van", cell);
    swarm.startAll();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author())).isEqualTo(van.profile);
    assertThat(van.core().profile(base.author())).isEqualTo(base.profile);
    assertThat(van.core().profile(van.author())).isEqualTo(van.profile);

    swarm.run(30 * MINUTE);
    VirtualNode late = node("late", cell);
    late.start();
    swarm.run(20 * SECOND);
    assertThat(late.core().profile(van.author())).isEqualTo(van.profile);

    van.sendShutdownNotice();
    swarm.run(SECOND);
    van.crash();
    base.crash();
    base.start();
    VirtualNode later = node("later", cell);
    later.start();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author())).as("remembered").isEqualTo(van.profile);
    assertThat(later.core().profile(van.author())).as("kept by the medium").isEqualTo(van.profile);
  }

  @Test
  void aNodeThatRestartsWithAnotherProfileAnnouncesIt() {
    VirtualCell cell = swarm.cell("lan");
    VirtualNode base = node("base", cell);
    VirtualNode van = node("van", cell);
    swarm.startAll();
    swarm.run(MINUTE);
    van.crash();
    van.profile = profile("moved");
    van.start();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author())).isEqualTo(van.profile);
    van.crash();
    van.profile = Optional.empty();
    van.version = "0.1.0"; // one that knows no profiles
    van.start();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author())).isEmpty();
  }

  @Test
  void fewBeaconsCarryAProfileAndRadioBeaconsNeverDo() {
    VirtualCell lan = swarm.cell("lan", new LinkLimits(49_152, false, 262_144));
    VirtualCell radio = swarm.cell("radio", LinkLimits.radio(200, 60));
    node("base", lan, radio);
    node("van", lan, radio);
    List<Message.Beacon> byLan = new ArrayList<>();
    List<Message.Beacon> byRadio = new ArrayList<>();
    swarm.watch(
        new SwarmWatcher() {
          @Override
          public void onSend(
              VirtualNode by, VirtualCell cell, Channel channel, int slot, Bytes frame) {
            if (swarm.decode(frame) instanceof Decoded.Accepted<Frame> read
                && read.value().message() instanceof Message.Beacon beacon) {
              (cell == lan ? byLan : byRadio).add(beacon);
            }
          }
        });
    swarm.startAll();
    swarm.run(120 * MINUTE);
    long with = byLan.stream().filter(beacon -> beacon.profile().isPresent()).count();
    assertThat(with).isBetween(byLan.size() / 25L, byLan.size() / 10L);
    assertThat(byRadio).isNotEmpty().allMatch(beacon -> beacon.profile().isEmpty());
  }

  @Test
  void aProfileIsAcceptedIfItsSenderSignedIt() {
    VirtualCell cell = swarm.cell("lan");
    VirtualNode base = node("base", cell);
    VirtualNode van = node("van", cell);
    swarm.startAll();
    swarm.run(MINUTE);
    Signer forger = ToyKeys.of("attacker").impersonate(van.author());
    tell(base, van, 1_000, "forged", Optional.empty());
    tell(base, van, 1_001, "forged", Optional.of(forger));
    assertThat(base.core().board().peer(van.author()).map(Peer::counter)).contains(1_001L);
    assertThat(base.core().profile(van.author())).isEqualTo(van.profile);
    tell(base, van, 1_002, "genuine", Optional.of(van.keys()));
    assertThat(base.core().profile(van.author())).isEqualTo(profile("genuine"));
  }

  @Test
  void anOpenSwarmLearnsOnlyTheBootAndOnlyForOneSession() {
    VirtualCell cell = swarm.cell("lan");
    VirtualNode base = node("base", cell);
    VirtualNode van = node("van", cell);
    van.profile =
        van.profile.map(
            own -> own.withMachine(new NodeProfile.Machine("Debian", List.of("192.0.2.7"), 40)));
    swarm.startAll();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author()).map(NodeProfile::machine))
        .contains(new NodeProfile.Machine("", List.of(), 40));

    van.crash();
    van.profile = Optional.empty(); // as over a radio
    van.start();
    swarm.run(20 * SECOND);
    assertThat(base.core().profile(van.author())).isEqualTo(profile("van"));
  }

  private void tell(
      VirtualNode to, VirtualNode by, long counter, String site, Optional<Signer> signer) {
    Message.Beacon beacon =
        new Message.Beacon(
            new Message.Stamp(by.core().session(), counter),
            Digests.NONE,
            0,
            0,
            false,
            List.of(),
            Optional.empty(),
            "",
            Bytes.EMPTY,
            false,
            "",
            List.of(),
            profile(site),
            Message.Beacon.LinkUsage.NONE);
    Bytes frame = swarm.frames(by.author()).encode(beacon, signer);
    to.receive(swarm.cell(0), Channel.BEACON, by.id(), false, frame);
  }

  private VirtualNode node(String name, VirtualCell... cells) {
    VirtualNode node = swarm.node(name, cells);
    node.profile = profile(name);
    return node;
  }

  private static Optional<NodeProfile> profile(String site) {
    TreeMap<String, String> labels = new TreeMap<>();
    labels.put("site", site);
    return Optional.of(
        new NodeProfile(labels, "auto", "https://" + site + ".example/", List.of(), false));
  }
}
