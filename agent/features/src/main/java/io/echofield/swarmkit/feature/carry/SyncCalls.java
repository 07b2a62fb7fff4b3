package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.node.LinkRow;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Handles the API calls for removable media and for an immediate sync. */
final class SyncCalls {
  private final FeatureContext node;
  private final InboxStore store;
  private final Inboxes inboxes;

  /** The answer to {@code sync.inbox}. */
  record AddedInbox(String name, String folder, boolean new_, boolean running) {}

  /** The answer to {@code sync.inboxes}, with rows as in {@code link.list}. */
  record InboxList(List<Map<String, Object>> links) {}

  /** The answer to {@code sync.now}. */
  record StartedSync(int links) {}

  SyncCalls(FeatureContext node, InboxStore store, Inboxes inboxes) {
    this.node = node;
    this.store = store;
    this.inboxes = inboxes;
  }

  /**
   * Stores a folder where USB drives are mounted, and watches it from now on. A folder that is
   * known under another path is not added twice.
   */
  synchronized Map<String, Object> addInbox(Arguments arguments) {
    Path requested = Path.of(arguments.text("folder")).normalize();
    Path data = node.dataDir().toAbsolutePath().normalize();
    if (Files.exists(requested) && !Files.isDirectory(requested)) {
      throw new CallRefusal(
          Exit.USAGE,
          requested + " is not a folder",
          "specify the folder where a USB drive is mounted; for a single file: echofield"
              + " sync import FILE");
    }
    if (!requested.isAbsolute()) {
      throw new CallRefusal(
          Exit.USAGE, requested + " is not an absolute path", "specify the full path");
    }
    Path folder = knownPath(requested);
    if (overlap(folder, data) || overlap(realPath(folder), realPath(data))) {
      throw new CallRefusal(
          Exit.USAGE,
          folder + " cannot be used: the node's own data is in " + data,
          "specify the folder where a USB drive is mounted");
    }
    boolean isNew = !store.all().containsValue(folder);
    if (isNew) {
      store.add(folder);
    }
    LinkName name =
        store.all().entrySet().stream()
            .filter(each -> each.getValue().equals(folder))
            .findFirst()
            .orElseThrow()
            .getKey();
    if (isNew && node.isLive()) {
      inboxes.add(name, folder);
    }
    return Documents.of(
        "sync.inbox", new AddedInbox(name.text(), folder.toString(), isNew, node.isLive()));
  }

  private Path knownPath(Path requested) {
    return store.all().values().stream()
        .filter(inbox -> realPath(inbox).equals(realPath(requested)))
        .findFirst()
        .orElse(requested);
  }

  private static boolean overlap(Path one, Path other) {
    return one.startsWith(other) || other.startsWith(one);
  }

  /** Resolves symbolic links; returns the path unchanged if it cannot be resolved. */
  private static Path realPath(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      return path;
    }
  }

  /**
   * Returns the inboxes, and whether their media have all entries of this node. A stopped node has
   * no links, so its stored folders are listed.
   */
  Map<String, Object> inboxes(Arguments arguments) {
    if (arguments.flag("continued")) {
      inboxes.awaitLatestPoll();
    } else {
      inboxes.poll(arguments.flag("settle"));
    }
    ApiAnswer links = node.api().call("link.list", Map.of());
    if (links.isError()) {
      throw new CallRefusal(links.exit(), links.text("error"), "");
    }
    return Documents.of(
        "sync.inboxes",
        new InboxList(
            node.isLive()
                ? links.rows("links").stream()
                    .filter(link -> "inbox".equals(link.get("kind")))
                    .map(this::withFull)
                    .toList()
                : stoppedRows(store.all(), links.rows("links"))));
  }

  private Map<String, Object> withFull(Map<String, Object> link) {
    Row row = new Row();
    row.putAll(link);
    return row.with("full", inboxes.isFull(String.valueOf(link.get("name"))));
  }

  /**
   * Returns the inbox rows of a stopped node. {@code links} are the rows from the store, which lack
   * live values.
   */
  static List<Map<String, Object>> stoppedRows(
      Map<LinkName, Path> stored, List<Map<String, Object>> links) {
    List<Map<String, Object>> rows = new ArrayList<>();
    stored.forEach((name, folder) -> {
      Row row = new Row().with("name", name.text()).with("kind", "inbox");
      row.put("address", folder.toString());
      row.with("state", LinkRow.DOWN)
          .with("reason", LinkRow.NO_AGENT)
          .with("next", LinkRow.START_COMMAND);
      links.stream().filter(link -> name.text().equals(link.get("name"))).forEach(row::putAll);
      rows.add(row);
    });
    return rows;
  }

  /** Synchronises on every link now, without waiting for the next beacon. */
  Map<String, Object> syncNow(Arguments unused) {
    if (!node.isLive()) {
      throw new CallRefusal(
          Exit.UNAVAILABLE, "no agent is running here, so no link is up", "echofield agent run");
    }
    inboxes.pollAsync();
    node.driver().reintroduce();
    return Documents.of("sync.now", new StartedSync(node.driver().links().size()));
  }
}
