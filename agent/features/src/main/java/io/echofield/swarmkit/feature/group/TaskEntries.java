package io.echofield.swarmkit.feature.group;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a group's tasks from the archive or the ledger. Confined to the driver thread.
 *
 * @param archived the entries of forgotten tasks, numbered from 1; the ledger has all others
 */
record TaskEntries(Map<TaskKey, List<StoredEntry>> archived) {
  Optional<TaskView> task(SwarmNode node, TaskKey key) {
    return archived.containsKey(key)
        ? node.ledger().taskOf(archived.get(key))
        : node.ledger().task(key);
  }

  List<StoredEntry> history(SwarmNode node, TaskKey key, long afterArrival, int max) {
    return archived.containsKey(key)
        ? archived.get(key).stream().skip(afterArrival).limit(max).toList()
        : node.ledger().reader().history(key, afterArrival, max);
  }
}
