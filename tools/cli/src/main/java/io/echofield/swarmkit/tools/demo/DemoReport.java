package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Row;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the results of a demo while it runs. One thread. */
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
   * A sentence of the story.
   *
   * @param millis time since the start
   * @param below further lines, as a node returned them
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
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("schema", "echofield.demo/1");
    document.put("converged", converged);
    document.put("nodes", photos.stream().map(DemoReport::node).toList());
    document.put(
        "tasks",
        tasks.stream()
            .map(
                task ->
                    task.document(
                        !photos.isEmpty() && photos.stream().allMatch(p -> p.isDone(task.id()))))
            .toList());
    document.put(
        "cut",
        new Row()
            .with("node", cutNode)
            .with("ms", cutMillis)
            .with("ledgers_differed", ledgersDiffered));
    document.put("start_ms", startMillis);
    document.put("repair_ms", repairMillis);
    document.put("converge_ms", convergeMillis);
    document.put("total_ms", totalMillis);
    document.put("broker_port", brokerPort);
    document.put("watch", DemoStory.watchLine(brokerPort));
    document.put("story", story.stream().map(DemoReport::sentence).toList());
    return document;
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
