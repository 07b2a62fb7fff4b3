package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.measure.BenchParameter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** An agent with many tasks in its ledger: one in a hundred is cancelled, all others are open. */
final class ManyTasks {
  static final BenchParameter SIZE =
      new BenchParameter("tasks", "number of tasks on the node", 50_000, 100, 1_000_000);

  private static final String HOLDER = "holder";
  private static final int TASKS_PER_CANCEL = 100;

  private final FieldSwarm swarm;

  private ManyTasks(FieldSwarm swarm) {
    this.swarm = swarm;
  }

  /**
   * Creates the tasks.
   *
   * @param folder an existing, empty folder
   */
  static ManyTasks create(Path folder, int tasks) throws IOException, InterruptedException {
    ManyTasks made = new ManyTasks(FieldSwarm.create(folder, List.of(HOLDER)));
    try (FieldNode holder = made.start()) {
      List<String> texts = IntStream.range(0, tasks).mapToObj(i -> "task " + i).toList();
      List<String> ids = holder.addNotifyTasks(FieldSwarm.ABSENT_MEMBER, texts);
      for (int i = 0; i < tasks; i += TASKS_PER_CANCEL) {
        holder.call("task.cancel", Map.of("id", ids.get(i)));
      }
    }
    return made;
  }

  /** Starts the agent and waits until it accepts calls. */
  FieldNode start() throws IOException, InterruptedException {
    return swarm.start(HOLDER);
  }
}
