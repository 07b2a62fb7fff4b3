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

  private List<DemoSnapshot> photos = List.of();
  private boolean converged;
  private long totalMillis;

  /**
   * One sentence of the demo's narration.
   *
   * @param millis time since the start
   * @param below detail lines, as a node returned them
   */
  record Sentence(long millis, String text, List<String> below) {}

  void end(List<DemoSnapshot> last, boolean inStep, long millis) {
    photos = List.copyOf(last);
    converged = inStep;
    totalMillis = millis;
  }

  /** Returns the latest state of each node. */
  List<DemoSnapshot> photos() {
    return photos;
  }

  boolean converged() {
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
        .with("nodes", photos.stream().map(DemoReport::node).toList())
        .with("tasks", tasks.stream().map(task -> task.document(isDone(task))).toList())
        .with("cut", cut)
        .with("start_ms", startMillis)
        .with("repair_ms", repairMillis)
        .with("converge_ms", convergeMillis)
        .with("total_ms", totalMillis)
        .with("broker_port", brokerPort)
        .with("watch", DemoStory.watchLine(brokerPort))
        .with("story", story.stream().map(DemoReport::sentence).toList());
  }

  private boolean isDone(DemoTask task) {
    return !photos.isEmpty() && photos.stream().allMatch(photo -> photo.isDone(task.id()));
  }

  private static Map<String, Object> node(DemoSnapshot photo) {
    return new Row()
        .with("node", photo.node())
        .with("ledger", photo.ledger())
        .with("tasks", photo.tasks().size())
        .with("done", photo.done());
  }

  private static Map<String, Object> sentence(Sentence sentence) {
    return new Row().with("ms", sentence.millis()).with("text", sentence.text());
  }
}
