package io.echofield.swarmkit.tools.demo;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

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

  // The station's data. These stop changing when its backlog is home.
  DemoStation.Counts produced = new DemoStation.Counts(0, 0);
  CollectedData collected = CollectedData.NONE;
  long chartUntilMillis;
  long backlogMillis;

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

  /** Returns the chart of the levels that the base has; empty before the first one. */
  Optional<TankChart> chart() {
    return Optional.of(collected.levels())
        .filter(levels -> !levels.isEmpty())
        .map(levels -> new TankChart(levels, chartUntilMillis));
  }

  /** Returns {@code demo-a has 12 of 36 messages and 3 of 9 pictures.} */
  String describeData(String base) {
    return Texts.format(
        "%s has %d of %d messages and %d of %d pictures.",
        base, home().messages(), produced.messages(), home().pictures(), produced.pictures());
  }

  /** Returns how much of {@link #produced} the base has. It may have newer data too. */
  private DemoStation.Counts home() {
    return new DemoStation.Counts(
        Math.min(collected.levels().size(), produced.messages()),
        Math.min(collected.pictures(), produced.pictures()));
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
    Row data =
        new Row()
            .with("messages", produced.messages())
            .with("messages_home", home().messages())
            .with("pictures", produced.pictures())
            .with("pictures_home", home().pictures());
    return Documents.of("demo")
        .with("converged", converged)
        .with("nodes", snapshots.stream().map(DemoReport::node).toList())
        .with("tasks", tasks.stream().map(task -> task.document(isDone(task))).toList())
        .with("cut", cut)
        .with("data", data)
        .with("start_ms", startMillis)
        .with("repair_ms", repairMillis)
        .with("converge_ms", convergeMillis)
        .with("backlog_ms", backlogMillis)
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
