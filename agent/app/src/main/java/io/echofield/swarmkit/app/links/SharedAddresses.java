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
 * The addresses that members dial while they are cut off, as an operator shared them (S-5).
 *
 * @param replace whether one that works takes the place of a member's stored link
 */
record SharedAddresses(List<String> urls, boolean replace) {
  static final int URLS_MAX = 4;

  static final RecordType<SharedAddresses> TYPE =
      RecordType.released(
              "swarm-links",
              RecordType.Writers.OPERATORS,
              (task, tasks) -> Optional.of(read(task)),
              facts ->
                  facts.all().containsKey("a") ? "shared addresses" : "no more shared addresses")
          .numbered();

  private static final List<String> PARAMETERS = List.of("a", "b", "c", "d");

  /** The newest tasks that are read; a floor forgets all but the one in force. */
  private static final int TASKS_MAX = 256;

  /** Without a user or any other option: neither a secret nor a file of the member can be named. */
  private static final Pattern URL =
      Pattern.compile("(mqtts|https)://[A-Za-z0-9.:_/\\[\\]-]{1,120}\\?pin=[A-Za-z0-9_-]{43}");

  static boolean isLegal(String url) {
    return URL.matcher(url).matches() && !new StoredLink(url).place().equals(url);
  }

  /** Returns the lists in the ledger; the first is in force. */
  static List<StoredRecord<SharedAddresses>> lists(NodeClient client) {
    client.untilTrue(node -> node.ledger().index().recentNext());
    return client.ask(node -> TYPE.recent(node, TASKS_MAX));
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
  Command share(Optional<StoredRecord<SharedAddresses>> present) {
    SortedMap<String, String> parameters = new TreeMap<>();
    parameters.put(RecordType.NUMBER, Long.toString(RecordVersion.after(present)));
    for (int i = 0; i < urls.size(); i++) {
      parameters.put(PARAMETERS.get(i), urls.get(i));
    }
    if (replace) {
      parameters.put("replace", "true");
    }
    return TYPE.command(parameters);
  }
}
