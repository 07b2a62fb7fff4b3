package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.app.settings.value.Bounds;
import io.echofield.swarmkit.core.id.LinkName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Answers calls about carried media, and starts a synchronisation immediately. */
public final class SyncCalls {
  private final NodeHost agent;

  public SyncCalls(NodeHost agent) {
    this.agent = agent;
  }

  /**
   * Stores a folder where USB sticks are mounted, and watches it from now on. A folder that is
   * known under another path is not added twice.
   */
  public synchronized Map<String, Object> inbox(Arguments arguments) throws AgentException {
    Path asked = Path.of(arguments.text("folder")).normalize();
    Path data = agent.configured().dataDir().toAbsolutePath().normalize();
    if (Files.exists(asked) && !Files.isDirectory(asked)) {
      throw new AgentException(
          Exit.USAGE,
          asked + " is not a folder",
          "name the folder where a stick is mounted; for a single file: echofield sync import FILE");
    }
    if (!asked.isAbsolute()) {
      throw new AgentException(
          Exit.USAGE, asked + " is not an absolute path", "name the whole path");
    }
    Path place = knownPath(asked);
    if (overlap(place, data) || overlap(real(place), real(data))) {
      throw new AgentException(
          Exit.USAGE,
          place + " cannot be used: the node's own data is in " + data,
          "name the folder where a stick is mounted");
    }
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    StoredSettings before = StoredSettings.read(folders);
    StoredSettings updated = before.withInbox(place);
    if (updated.inboxes().size() > Bounds.LINKS_MAX) {
      throw new AgentException(
          Exit.USAGE, "there are too many inboxes", "echofield link remove NAME");
    }
    AgentNode node = agent.node();
    LinkName name =
        updated.inboxes(node.settings()).entrySet().stream()
            .filter(each -> each.getValue().equals(place))
            .findFirst()
            .orElseThrow()
            .getKey();
    boolean isNew = !updated.equals(before);
    if (isNew) {
      updated.write(folders);
      if (agent.isLive()) {
        node.inboxes().add(name, place);
      }
    }
    return Documents.of("sync.inbox")
        .with("name", name.text())
        .with("folder", place.toString())
        .with("new", isNew)
        .with("running", agent.isLive());
  }

  private Path knownPath(Path asked) throws AgentException {
    return StoredSettings.read(new NodeFolders(agent.configured().dataDir())).inboxes().stream()
        .map(Path::of)
        .filter(inbox -> real(inbox).equals(real(asked)))
        .findFirst()
        .orElse(asked);
  }

  private static boolean overlap(Path one, Path other) {
    return one.startsWith(other) || other.startsWith(one);
  }

  /** Resolves a path; one that leads nowhere stays as it is. */
  private static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      return path;
    }
  }

  /**
   * Returns the inboxes, and whether their media have all entries of this node. A stopped node has
   * no links, so its stored places are listed.
   */
  public Map<String, Object> inboxes(Arguments unused) throws AgentException {
    agent.node().inboxes().look();
    ApiAnswer links = agent.node().api().call("link.list", Map.of());
    if (links.isError()) {
      throw new AgentException(links.exit(), links.text("error"), "");
    }
    return Documents.of("sync.inboxes")
        .with(
            "links",
            agent.isLive()
                ? links.rows("links").stream()
                    .filter(link -> "inbox".equals(link.get("kind")))
                    .toList()
                : stopped(agent.node().settings(), links.rows("links")));
  }

  /** {@code links}: as the store knows them, without the values of a running link. */
  static List<Object> stopped(Settings settings, List<Map<String, Object>> links)
      throws AgentException {
    List<Object> rows = new ArrayList<>();
    StoredSettings.read(new NodeFolders(settings.dataDir()))
        .inboxes(settings)
        .forEach(
            (name, place) -> {
              Row row = new Row().with("name", name.text()).with("kind", "inbox");
              row.put("address", place.toString());
              Documents.putStopped(row);
              links.stream()
                  .filter(link -> name.text().equals(link.get("name")))
                  .forEach(row::putAll);
              rows.add(row);
            });
    return rows;
  }

  /** Synchronises on every link now, without waiting for the next beacon. */
  public Map<String, Object> now(Arguments unused) throws AgentException {
    if (!agent.isLive()) {
      throw new AgentException(
          Exit.UNAVAILABLE, "no agent runs here, so no link is up", "echofield agent run");
    }
    agent.node().syncNow();
    return Documents.of("sync.now").with("links", agent.node().driver().links().size());
  }
}
