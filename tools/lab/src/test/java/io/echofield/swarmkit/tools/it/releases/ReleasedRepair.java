package io.echofield.swarmkit.tools.it.releases;

import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.Settings;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Restores a ledger from a snapshot, started with the classes of the first release. */
public final class ReleasedRepair {
  private ReleasedRepair() {}

  /** Arguments: a data folder without a ledger, and the snapshot. Prints the IDs of all tasks. */
  public static void main(String[] arguments) throws Exception {
    Settings settings = ReleasedLedger.settings(arguments[0]);
    Agent.offline(settings).close(); // makes an empty ledger, as the first start does
    // By name, since these classes have other packages today.
    Class<?> progress = Class.forName("io.echofield.swarmkit.store.mapdb.Progress");
    Class<?> type = Class.forName("io.echofield.swarmkit.app.LedgerCare");
    Object care =
        type.getMethod("of", Path.class, String.class, String.class)
            .invoke(null, Path.of(arguments[0]), "swarm", "test");
    type.getMethod("repair", Settings.class, Optional.class, progress)
        .invoke(
            care,
            settings,
            Optional.of(Path.of(arguments[1])),
            progress.getField("NONE").get(null));
    try (Agent node = Agent.offline(settings)) {
      Object tasks = node.api().call("task.list", Map.of()).document().get("tasks");
      for (Object task : (Iterable<?>) tasks) {
        System.out.println(((Map<?, ?>) task).get("id"));
      }
    }
  }
}
