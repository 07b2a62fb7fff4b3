package io.echofield.swarmkit.app.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.folder.FileIdentity;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.app.ledger.ContinuityFile;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Continuity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finds the node of a host that was renamed. */
class HostNodesTest {
  private static final MachineIdentity HERE = board("b1");
  private static final MachineIdentity CLONE = board("b2");

  @TempDir Path nodes;

  @BeforeEach
  void theNodeOfThisHost() throws IOException {
    start("rover", "Rover", HERE);
  }

  @Test
  void theNodeNamedAfterItsHostIsFound() throws IOException {
    start("test", "Rover", HERE);
    Files.createDirectory(nodes.resolve("empty"));
    assertThat(HostNodes.scan(nodes, HERE))
        .isEqualTo(new HostNodes(Optional.of(nodes.resolve("rover")), List.of()));
  }

  @Test
  void theNodeIsFoundAgainAfterAStartUnderANewName() throws IOException {
    start("rover", "dhcp-7", HERE);
    assertThat(HostNodes.scan(nodes, HERE).ownFolder()).contains(nodes.resolve("rover"));
  }

  @Test
  void aCloneListsButDoesNotAdoptTheNodeOfItsOriginal() {
    assertThat(HostNodes.scan(nodes, CLONE))
        .isEqualTo(new HostNodes(Optional.empty(), List.of("rover")));
  }

  @Test
  void neitherOfTwoNodesIsChosen() throws IOException {
    start("mast", "mast", HERE);
    assertThat(HostNodes.scan(nodes, HERE))
        .isEqualTo(new HostNodes(Optional.empty(), List.of("mast", "rover")));
  }

  @Test
  void noNodeIsFoundIfThereAreNone() {
    assertThat(HostNodes.scan(nodes.resolve("none"), HERE))
        .isEqualTo(new HostNodes(Optional.empty(), List.of()));
  }

  @Test
  void aNewNodeListsExistingNodesThatMayBeItsPredecessor() throws IOException {
    SettingsFixture machine = new SettingsFixture(nodes);
    Path data = machine.home.resolve(".local/share/echofield");
    start(nodes.relativize(data.resolve("old")).toString(), "old", CLONE);
    assertThat(machine.loaded(AgentFlags.none()).notices())
        .containsExactly(
            "rover-local is a new node; if this host was renamed, continue its earlier node with "
                + "--node-id: old in "
                + data);
    AgentFlags named = AgentFlags.none().with(AgentFlags.Flag.NODE_ID, "new");
    assertThat(machine.loaded(named).notices()).isEmpty();
    start(nodes.relativize(data.resolve("rover-local")).toString(), "Rover.local", HERE);
    assertThat(machine.loaded(AgentFlags.none()).notices()).isEmpty();
  }

  @Test
  void theNodeOfANamedFolderKeepsItsName() throws IOException {
    SettingsFixture machine = new SettingsFixture(nodes);
    Path data = nodes.resolve("data");
    AgentFlags flags = AgentFlags.none().with(AgentFlags.Flag.DATA_DIR, data.toString());
    assertThat(machine.settings(flags).nodeId().text()).isEqualTo("rover-local");
    keep("data", "elsewhere", "van-2", board("b3"), true);
    assertThat(machine.settings(flags).nodeId().text()).isEqualTo("van-2");
    AgentFlags named = flags.with(AgentFlags.Flag.NODE_ID, "new");
    assertThat(machine.settings(named).nodeId().text()).isEqualTo("new");
    machine.file("node_id: written");
    assertThat(machine.settings(flags).nodeId().text()).isEqualTo("written");
  }

  @Test
  void aCloneDoesNotTakeTheNameOfItsOriginal() throws IOException {
    assertThat(HostNodes.lastNodeName(nodes.resolve("rover"), HERE)).contains(new NodeId("rover"));
    assertThat(HostNodes.lastNodeName(nodes.resolve("rover"), CLONE)).isEmpty();
    keep("given", "Rover", "van-2", HERE, true);
    assertThat(HostNodes.lastNodeName(nodes.resolve("given"), CLONE)).contains(new NodeId("van-2"));
  }

  @Test
  void onlyRunningANodeRenamesIt() throws IOException {
    keep("rover", "Rover", "looked-at", HERE, false);
    assertThat(HostNodes.lastNodeName(nodes.resolve("rover"), HERE)).contains(new NodeId("rover"));
    keep("new", "Rover", "added-to", HERE, false);
    assertThat(HostNodes.lastNodeName(nodes.resolve("new"), HERE)).contains(new NodeId("added-to"));
    keep("rover", "Rover", "van-2", HERE, true);
    assertThat(HostNodes.lastNodeName(nodes.resolve("rover"), HERE)).contains(new NodeId("van-2"));
  }

  private void start(String folder, String host, MachineIdentity machine) throws IOException {
    keep(folder, host, NodeId.nearest(host).text(), machine, true);
  }

  private void keep(String folder, String host, String node, MachineIdentity machine, boolean live)
      throws IOException {
    Path file = Files.createDirectories(nodes.resolve(folder)).resolve("continuity");
    ContinuityFile continuity =
        new ContinuityFile(
            file,
            machine,
            FileIdentity::of,
            System::currentTimeMillis,
            host,
            new NodeId(node),
            live);
    continuity.load();
    continuity.save(
        new Continuity(new Author(Bytes.ofHex("4e7f00c2d1e4")), 1, 1, 1, 1, Optional.empty()));
  }

  private static MachineIdentity board(String hash) {
    return new MachineIdentity(new TreeMap<>(Map.of("board", hash)));
  }
}
