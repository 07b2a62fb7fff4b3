package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever lies in the place of the file, a node tells its tasks as they are. */
@Needs.Time
class TaskIndexFileIT {
  /** As many as the file is written for. */
  private static final int TASKS = 1_000;

  @TempDir Path folder;

  /** What a node tells of all tasks. */
  private record Told(String hash, List<Map<String, Object>> tasks) {
    static Told by(Agent agent) {
      return new Told(
          ok(agent, "ledger.hash", Map.of()).text("ledger"),
          ok(agent, "task.list", Map.of()).rows("tasks"));
    }

    List<Map<String, Object>> ids() {
      return tasks.stream().map(task -> Map.of("id", task.get("id"))).toList();
    }
  }

  @Test
  void aNodeReportsCorrectTaskStatesWhateverTheFileContains() throws Exception {
    Path file = folder.resolve("base/folded-tasks");
    Path store = folder.resolve("base/store");
    Path backup = folder.resolve("backup");
    Told open;
    try (Agent agent = start()) {
      Map<String, Object> task = Map.of("action", "notify", "labels", Map.of("site", "nowhere"));
      callAll(agent, "task.add", Collections.nCopies(TASKS, task));
      open = Told.by(agent);
    }
    byte[] whole = Files.readAllBytes(file);
    copy(store, backup);

    byte[] flipped = whole.clone();
    flipped[whole.length / 2] ^= 1;
    Files.write(file, flipped);
    assertThat(toldAtStart()).as("a flipped bit").isEqualTo(open);
    Files.write(file, Arrays.copyOf(whole, TASKS));
    assertThat(toldAtStart()).as("a file cut short").isEqualTo(open);
    Files.write(file, whole);

    Told cancelled;
    try (Agent agent = start()) {
      callAll(agent, "task.cancel", open.ids());
      cancelled = Told.by(agent);
    }
    byte[] newer = Files.readAllBytes(file);
    assertThat(newer).isNotEqualTo(whole);
    Files.write(file, whole);
    assertThat(toldAtStart()).as("an older file").isEqualTo(cancelled);

    Files.move(store, folder.resolve("replaced"));
    copy(backup, store);
    Files.write(file, newer);
    assertThat(toldAtStart()).as("an older store").isEqualTo(open);
  }

  /** Many at once, so that they share their commits. */
  private static void callAll(Agent agent, String call, List<Map<String, Object>> arguments)
      throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(100);
    try {
      List<Callable<ApiAnswer>> calls = new ArrayList<>();
      arguments.forEach(each -> calls.add(() -> ok(agent, call, each)));
      for (Future<ApiAnswer> done : threads.invokeAll(calls)) {
        done.get();
      }
    } finally {
      threads.shutdownNow();
    }
  }

  private Told toldAtStart() throws AgentException {
    try (Agent agent = start()) {
      return Told.by(agent);
    }
  }

  private Agent start() throws AgentException {
    return TestAgents.start(folder, "base", "file:" + folder.resolve("shared"));
  }

  private static void copy(Path from, Path to) throws IOException {
    try (Stream<Path> all = Files.walk(from)) {
      for (Path each : all.toList()) {
        Files.copy(each, to.resolve(from.relativize(each).toString()));
      }
    }
  }
}
