package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Collects the results of a demo while it runs. Not thread-safe. */
final class DemoReport {
  final List<DemoTask> tasks = new ArrayList<>();
  final List<Sentence> story = new ArrayList<>();
  int brokerPort;
  long startMillis;
  long repairMillis;
  long cutMillis;
  long convergeMillis;
  boolean ledgersDiffered;

  private List<DemoSnapshot> snapshots = List.of();
  private boolean converged;
  private long totalMillis;

  /**
   * One sentence of the demo's narration.
   *
   * @param millis time since the start
   * @param details detail lines, as a node returned them
   */
  record Sentence(long millis, String text, List<String> details) {}

  void update(List<DemoSnapshot> last, boolean isConverged, long millis) {
    snapshots = List.copyOf(last);
    converged = isConverged;
    totalMillis = millis;
  }

  /** Returns the latest state of each node. */
  List<DemoSnapshot> snapshots() {
    return snapshots;
  }

  boolean hasConverged() {
    return converged;
  }

  Map<String, Object> document(String cutNode) {
    Row cut =
        new Row()
            .with("node", cutNode)
            .with("ms", cutMillis)
            .with("ledgers_differed", ledgersDiffered);
    return Documents.of("demo")
        .with("converged", converged)
        .with("nodes", snapshots.stream().map(DemoReport::node).toList())
        .with("tasks", tasks.stream().map(task -> task.document(isDone(task))).toList())
        .with("cut", cut)
        .with("start_ms", startMillis)
        .with("repair_ms", repairMillis)
        .with("converge_ms", convergeMillis)
        .with("total_ms", totalMillis)
        .with("broker_port", brokerPort)
        .with("watch", DemoStory.subscribeCommand(brokerPort))
        .with("story", story.stream().map(DemoReport::sentence).toList());
  }

  private boolean isDone(DemoTask task) {
    return !snapshots.isEmpty()
        && snapshots.stream().allMatch(snapshot -> snapshot.isDone(task.id()));
  }

  private static Map<String, Object> node(DemoSnapshot snapshot) {
    return new Row()
        .with("node", snapshot.node())
        .with("ledger", snapshot.ledger())
        .with("tasks", snapshot.tasks().size())
        .with("done", snapshot.doneCount());
  }

  private static Map<String, Object> sentence(Sentence sentence) {
    return new Row().with("ms", sentence.millis()).with("text", sentence.text());
  }
}
