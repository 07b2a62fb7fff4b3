package io.echofield.swarmkit.tools.demo;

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
    Map<String, Object> cut = new LinkedHashMap<>();
    cut.put("node", cutNode);
    cut.put("ms", cutMillis);
    cut.put("ledgers_differed", ledgersDiffered);
    document.put("cut", cut);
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
    Map<String, Object> node = new LinkedHashMap<>();
    node.put("node", photo.node());
    node.put("ledger", photo.ledger());
    node.put("tasks", photo.tasks().size());
    node.put("done", photo.done());
    return node;
  }

  private static Map<String, Object> sentence(Sentence sentence) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("ms", sentence.millis());
    document.put("text", sentence.text());
    return document;
  }
}
