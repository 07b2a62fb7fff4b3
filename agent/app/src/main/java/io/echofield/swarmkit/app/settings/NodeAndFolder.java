package io.echofield.swarmkit.app.settings;

import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.agents.HostNodes;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.app.settings.value.Faults;
import io.echofield.swarmkit.app.settings.value.Layer;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.app.settings.value.SourcedValue;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.ShellWord;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Finds the node's name and its data folder: if only one of them is given, the other is derived
 * from it.
 */
final class NodeAndFolder {
  private static final String FOLDER_VARIABLE = "ECHOFIELD_DATA";

  private final Surroundings surroundings;
  private final Faults faults;
  private final List<String> notices;

  NodeAndFolder(Surroundings surroundings, Faults faults, List<String> notices) {
    this.surroundings = surroundings;
    this.faults = faults;
    this.notices = notices;
  }

  /** The node's name and data folder, each with its origin. */
  record Result(SourcedValue<NodeId> node, SourcedValue<Path> folder) {}

  /**
   * Resolves the name and folder from, in order of precedence: options, file, environment, and this
   * machine's defaults.
   */
  static Result find(
      Layer flags, Layer file, Surroundings surroundings, Faults faults, List<String> notices) {
    NodeAndFolder finder = new NodeAndFolder(surroundings, faults, notices);
    // The first source that names the folder, in any form, overrides all later sources.
    Optional<SourcedValue<Path>> folder =
        finder.folderOf(flags).or(() -> finder.folderOf(file)).or(finder::folderOfEnvironment);
    SourcedValue<NodeId> node =
        flags
            .get(SettingKey.NODE_ID)
            .or(() -> file.get(SettingKey.NODE_ID))
            .orElseGet(() -> finder.defaultNodeId(folder));
    return new Result(
        node,
        folder.orElseGet(
            () -> new SourcedValue<>(finder.defaultFolder(node.value()), Origin.DEFAULT)));
  }

  /** Returns the node name to use if none is configured. */
  private SourcedValue<NodeId> defaultNodeId(Optional<SourcedValue<Path>> folder) {
    NodeId host = NodeId.nearest(surroundings.hostName());
    SourcedValue<NodeId> fromHostName = new SourcedValue<>(host, Origin.HOST_NAME);
    if (folder.isPresent()) {
      return nodeIn(folder.get().value()).orElse(fromHostName);
    }
    return Files.exists(defaultFolder(host)) ? fromHostName : hostNode(host);
  }

  /** Returns the node name recorded in a data folder, which does not depend on the host name. */
  private static Optional<SourcedValue<NodeId>> nodeIn(Path folder) {
    Origin record = Origin.file(new NodeFolders(folder).continuity().toString());
    return HostNodes.lastNodeName(folder, MachineIdentity.ofThisMachine())
        .map(node -> new SourcedValue<>(node, record));
  }

  /**
   * Returns the existing node that is named after an earlier name of this host, or else a new node
   * with the host's name.
   */
  private SourcedValue<NodeId> hostNode(NodeId host) {
    Path parent = defaultFolder(host).getParent();
    HostNodes nodes = HostNodes.scan(parent, MachineIdentity.ofThisMachine());
    if (nodes.ownFolder().isPresent()) {
      Path own = nodes.ownFolder().get();
      NodeId node = new NodeId(own.getFileName().toString());
      notices.add("this host was renamed; its node is still " + node + ", with its data in " + own);
      return new SourcedValue<>(node, Origin.EARLIER_HOST_NAME);
    }
    if (!nodes.candidateNames().isEmpty()) {
      notices.add(
          host
              + " is a new node; if this host was renamed, continue its earlier node with "
              + "--node-id: "
              + String.join(", ", nodes.candidateNames())
              + " in "
              + parent);
    }
    return new SourcedValue<>(host, Origin.HOST_NAME);
  }

  private Path defaultFolder(NodeId node) {
    Path parent = surroundings.homeFolder().resolve(".local/share/echofield");
    return StoredSettings.folderOf(node, parent.resolve(node.text()));
  }

  private Optional<SourcedValue<Path>> folderOfEnvironment() {
    Origin at = Origin.environment(FOLDER_VARIABLE);
    return surroundings
        .variable(FOLDER_VARIABLE)
        .flatMap(text -> faults.accept(at, surroundings.path(text)))
        .map(path -> new SourcedValue<>(path, at));
  }

  /**
   * Returns the data folder that one source specifies, directly or as the parent of the legacy
   * store files.
   */
  private Optional<SourcedValue<Path>> folderOf(Layer source) {
    Optional<SourcedValue<Path>> folder = source.get(SettingKey.DATA_DIR);
    for (SettingKey<Path> key : List.of(SettingKey.TASK_STORE, SettingKey.STATE_STORE)) {
      Optional<SourcedValue<Path>> store = source.get(key);
      if (store.isPresent()) {
        folder = Optional.of(withStore(folder, store.get(), key));
      }
    }
    return folder;
  }

  private SourcedValue<Path> withStore(
      Optional<SourcedValue<Path>> before, SourcedValue<Path> store, SettingKey<Path> key) {
    Origin at = store.origin();
    String subject = at.kind() == Origin.Kind.FLAG ? "" : key.name() + ": ";
    Path parent = Optional.ofNullable(store.value().getParent()).orElse(store.value());
    if (store.value().toString().endsWith(".json") && Files.isRegularFile(store.value())) {
      String file = ShellWord.of(store.value());
      faults.add(
          at,
          subject
              + store.value()
              + " is from an early version and cannot be read; move it away: mv "
              + file
              + " "
              + file
              + ".old");
    }
    if (before.isEmpty()) {
      notices.add(
          new Fault(
                  at,
                  subject
                      + "the data folder is "
                      + parent
                      + "; prefer --data-dir "
                      + ShellWord.of(parent))
              .line());
      return new SourcedValue<>(parent, at);
    }
    if (!before.get().value().equals(parent)) {
      faults.add(
          at,
          subject
              + "the data folder would be "
              + parent
              + ", but "
              + before.get().origin().text()
              + " sets it to "
              + before.get().value()
              + "; use only --data-dir DIR");
    }
    return before.get();
  }
}
