package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.TailFilter;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The folders of all other nodes of the swarm. Not thread-safe. */
final class PeerFolders {
  /** Maximum number of node folders that are read. Further ones in the listing are ignored. */
  static final int NODES_MAX = 4_096;

  private final Path root;
  private final NodeId self;
  private final PeerFolder.Sink sink;
  private final LongSupplier wallMillis;

  // This node's own folder, read in the same way as a peer's.
  private final PeerFolder ownFolder;
  // In-memory state, only for entries that are currently in the folder.
  private final Map<NodeId, PeerFolder> folderByNode = new TreeMap<>();
  private final Set<String> rejectedNames = new HashSet<>();

  PeerFolders(Path root, NodeId self, PeerFolder.Sink sink, LongSupplier wallMillis) {
    this.root = root;
    this.self = self;
    this.sink = sink;
    this.wallMillis = wallMillis;
    this.ownFolder = new PeerFolder(root.resolve(self.text()), self, sink, wallMillis);
  }

  /**
   * Starts reading a newly available shared folder, beginning with this node's own files. All
   * existing files are treated as retained.
   */
  void readOwn() throws IOException {
    folderByNode.values().forEach(PeerFolder::forgetRetained);
    ownFolder.forgetRetained();
    ownFolder.readOwn(List.of(Channel.BEACON, Channel.HEAD), true);
  }

  /**
   * Reads new files, node by node. Returns false if the inbox is full; call again soon. Also reads
   * the beacon under this node's own name: only the node can tell that another process wrote it.
   */
  boolean read(boolean retained) throws IOException {
    ownFolder.readOwn(List.of(Channel.BEACON), retained);
    refreshPeers();
    for (PeerFolder peer : folderByNode.values()) {
      if (!peer.read(retained)) {
        return false;
      }
    }
    return true;
  }

  /** Delivers these tail segments with the next {@link #read}, even if they have not changed. */
  void forgetTails(TailFilter filter) {
    folderByNode.values().forEach(peer -> peer.forgetTails(filter));
  }

  /** Returns the number of refused entries that still exist. */
  long refusedEntries() {
    return rejectedNames.size()
        + folderByNode.values().stream().mapToLong(PeerFolder::refusedFiles).sum();
  }

  private void refreshPeers() throws IOException {
    Set<NodeId> present = new HashSet<>();
    Set<String> bad = new HashSet<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(root)) {
      for (Path entry : entries) {
        String name = entry.getFileName().toString();
        if (name.startsWith(FileNames.HIDDEN_PREFIX) || name.equals(self.text())) {
          continue;
        }
        if (present.size() + bad.size() >= NODES_MAX) {
          bad.add("");
          break;
        }
        boolean legal = NodeId.isLegal(name) && Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS);
        sink.onProgress();
        if (legal) {
          present.add(new NodeId(name));
        } else {
          bad.add(name);
        }
      }
    }
    folderByNode.keySet().retainAll(present);
    present.forEach(node ->
        folderByNode.computeIfAbsent(
            node, any -> new PeerFolder(root.resolve(node.text()), node, sink, wallMillis)));
    rejectedNames.retainAll(bad);
    bad.stream().filter(rejectedNames::add).forEach(this::reportRejected);
  }

  private void reportRejected(String name) {
    if (name.isEmpty()) {
      sink.refuse("the folder", "has more than " + NODES_MAX + " entries");
    } else {
      sink.refuse(name, "is not the folder of a node");
    }
  }
}
