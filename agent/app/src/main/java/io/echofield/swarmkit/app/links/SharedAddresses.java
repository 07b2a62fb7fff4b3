package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.api.record.RecordType;
import io.echofield.swarmkit.api.record.RecordVersion;
import io.echofield.swarmkit.api.record.StoredRecord;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The fallback addresses, shared by an operator, to which members connect while they are cut off
 * (S-5).
 *
 * @param replace whether a working address replaces a member's stored link
 */
record SharedAddresses(List<String> urls, boolean replace) {
  static final int URLS_MAX = 4;

  static final RecordType<SharedAddresses> TYPE =
      RecordType.released(
              "swarm-links",
              RecordType.Writers.OPERATORS,
              (task, tasks) -> Optional.of(read(task)),
              facts ->
                  facts.parameters().containsKey("a")
                      ? "shared addresses"
                      : "no more shared addresses")
          .numbered();

  private static final List<String> PARAMETERS = List.of("a", "b", "c", "d");

  /**
   * Maximum number of recent tasks that are read. A retention floor discards all lists but the
   * current one.
   */
  private static final int TASKS_MAX = 256;

  /**
   * Matches a URL that may be shared. It allows no user and no option but the pin, so it cannot
   * refer to a member's secrets or files.
   */
  private static final Pattern URL =
      Pattern.compile("(mqtts|https)://[A-Za-z0-9.:_/\\[\\]-]{1,120}\\?pin=[A-Za-z0-9_-]{43}");

  static boolean isLegal(String url) {
    return URL.matcher(url).matches() && !new StoredLink(url).address().equals(url);
  }

  /** Returns the address lists in the ledger, the current one first. */
  static List<StoredRecord<SharedAddresses>> lists(NodeClient client) {
    client.repeatUntilDone(node -> node.ledger().index().advanceRecent());
    return client.query(node -> TYPE.recent(node, TASKS_MAX));
  }

  private static SharedAddresses read(TaskView task) {
    Map<String, String> given = task.body().spec().parameters();
    List<String> urls =
        PARAMETERS.stream()
            .map(name -> given.getOrDefault(name, ""))
            .filter(SharedAddresses::isLegal)
            .toList();
    return new SharedAddresses(urls, given.containsKey("replace"));
  }

  /** Returns the command that shares these addresses in place of the present ones. */
  Command share(Optional<StoredRecord<SharedAddresses>> current) {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put(RecordType.NUMBER, Long.toString(RecordVersion.nextNumber(current)));
    for (int i = 0; i < urls.size(); i++) {
      parameters.put(PARAMETERS.get(i), urls.get(i));
    }
    if (replace) {
      parameters.put("replace", "true");
    }
    return TYPE.command(parameters);
  }
}
