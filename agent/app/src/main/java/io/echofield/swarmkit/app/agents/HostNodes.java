package io.echofield.swarmkit.app.agents;

import io.echofield.swarmkit.app.folder.ContinuityText;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The nodes of one user whose names default to the host name.
 *
 * <p>If the host is renamed, its node keeps its name and data. A clone with a new name is another
 * host and must not use the original's key, so a node is found only if its hardware matches.
 *
 * @param ownFolder the folder of this machine's node, if there is exactly one
 * @param candidateNames names of nodes that may belong to this machine, if there is no {@code
 *     ownFolder}
 */
public record HostNodes(Optional<Path> ownFolder, List<String> candidateNames) {
  /** Searches the data folders of all nodes of a user. */
  public static HostNodes scan(Path parent, MachineIdentity machine) {
    try {
      List<Path> hostNamedFolders =
          FolderListing.orEmpty(parent).stream()
              .filter(folder -> read(folder).isPresent())
              .toList();
      List<Path> ownFolder =
          hostNamedFolders.stream()
              .filter(folder -> read(folder).filter(text -> belongsTo(text, machine)).isPresent())
              .toList();
      return ownFolder.size() == 1
          ? new HostNodes(Optional.of(ownFolder.getFirst()), List.of())
          : new HostNodes(
              Optional.empty(),
              hostNamedFolders.stream().map(f -> f.getFileName().toString()).toList());
    } catch (IOException e) {
      // The code that opens the folder reports the error.
      return new HostNodes(Optional.empty(), List.of());
    }
  }

  /**
   * Returns the most recent name of the node in a folder. Empty if the name is unknown or belongs
   * to another host, since a clone needs its own name.
   */
  public static Optional<NodeId> lastNodeName(Path folder, MachineIdentity machine) {
    return ContinuityText.readFrom(folder)
        .filter(text -> !isNamedAfterHost(text) || !machine.differsFrom(text.machine()))
        .flatMap(ContinuityText::node);
  }

  private static boolean isNamedAfterHost(ContinuityText text) {
    return text.host().map(NodeId::nearest).equals(text.node());
  }

  /**
   * Whether the node was created on this machine. Earlier versions did not store the host's name,
   * so their nodes may belong to any host.
   */
  private static boolean belongsTo(ContinuityText text, MachineIdentity machine) {
    return text.host().isPresent() && machine.isSameHardware(text.machine());
  }

  /**
   * Reads a folder's continuity file. Returns empty if there is no node, or if it is not named
   * after its host.
   */
  private static Optional<ContinuityText> read(Path folder) {
    String name = folder.getFileName().toString();
    return ContinuityText.readFrom(folder)
        .filter(text -> text.host().map(h -> NodeId.nearest(h).text()).orElse(name).equals(name));
  }
}
