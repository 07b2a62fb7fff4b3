package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.inject.multibindings.Multibinder;
import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.task.ListPage;
import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskArchive;
import io.echofield.swarmkit.api.task.TaskShow;
import io.echofield.swarmkit.app.features.Features;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureModule;
import io.echofield.swarmkit.feature.retention.RetentionModule;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The calls about tasks, on a node with single tasks and groups in its ledger and its archive. */
@Needs.Time
@Gate
class TaskSourcesIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Map<String, Object> TASK =
      Map.of("action", "notify", "params", Map.of("text", "hello"));

  @TempDir static Path folder;
  private static Settings settings;
  private static String oldTask;
  private static String oldGroup;
  private static String task;
  private static String group;

  @BeforeAll
  static void fillTheLedgerAndTheArchive() throws AgentException {
    try (Agent base = TestAgents.start(folder, "base")) {
      ok(base, "swarm.create", Map.of("title", "North Sea", "no_broker", true));
      ok(base, "swarm.keep", Map.of("tasks", 100));
      oldTask = finished(base, false);
      oldGroup = finished(base, true);
      for (int i = 0; i < 130; i++) {
        ok(base, "task.add", TASK);
      }
      await(TIMEOUT)
          .until(() -> {
            ok(base, "task.add", TASK);
            return show(base.api(), oldGroup).archived().isPresent();
          });
      task = finished(base, false);
      group = finished(base, true);
      settings = base.configured();
    }
  }

  private static String finished(Agent base, boolean isGroup) {
    Map<String, Object> arguments = new TreeMap<>(TASK);
    arguments.put("all", isGroup);
    String id = ok(base, "task.add", arguments).text("id");
    await(TIMEOUT).until(() -> show(base.api(), id).row().status() == ReportedStatus.DONE);
    return id;
  }

  private static TaskShow show(AgentCalls calls, String id) {
    return JsonRecords.read(
        TaskShow.class, calls.call("task.show", Map.of("id", id)).orRefuse().document());
  }

  private static AgentNode open(List<FeatureModule> modules) throws AgentException {
    return AgentNode.offline(settings, modules, () -> {});
  }

  @Test
  void anIdFindsItsTaskOrGroupInTheLedgerOrTheArchive() throws AgentException {
    try (AgentNode node = open(Features.modules())) {
      List<TaskShow> shown =
          Stream.of(task, group, oldTask, oldGroup).map(id -> show(node.api(), id)).toList();

      assertThat(shown).map(one -> one.row().id()).containsExactly(task, group, oldTask, oldGroup);
      assertThat(shown).map(one -> one.allMachines().size()).containsExactly(0, 1, 0, 1);
      assertThat(shown)
          .map(one -> one.archived().isPresent())
          .containsExactly(false, false, true, true);
      String member = shown.get(1).allMachines().get(0).id().orElseThrow();
      assertThat(show(node.api(), member).task().group()).contains(group);
      assertThat(node.api().call("task.retry", Map.of("id", oldGroup)).text("error"))
          .endsWith("is archived and cannot be changed");
    }
  }

  @Test
  void theOrderOfFeaturesChangesNoAnswer() throws AgentException {
    List<FeatureModule> reversed = new ArrayList<>(Features.modules());
    Collections.reverse(reversed);

    assertThat(answers(reversed)).containsExactlyElementsOf(answers(Features.modules()));
  }

  private static List<String> answers(List<FeatureModule> modules) throws AgentException {
    List<ApiAnswer> answers = new ArrayList<>();
    try (AgentNode node = open(modules)) {
      for (String flag : List.of("hide_internal", "archived")) {
        for (boolean isSet : List.of(true, false)) {
          answers.add(node.api().call("task.list", Map.of(flag, isSet, "limit", 5)).orRefuse());
        }
      }
      for (String id : List.of(task, group, oldTask, oldGroup)) {
        for (String call : List.of("task.show", "task.history", "why.task")) {
          answers.add(node.api().call(call, Map.of("id", id)).orRefuse());
        }
        answers.add(node.api().call("task.retry", Map.of("id", id)));
        answers.add(
            node.api()
                .call("task.check", Map.of("action", "clean-own-temp", "after", id, "all", true)));
      }
    }
    return answers.stream().map(ApiAnswer::toString).toList();
  }

  @Test
  void aTaskThatMovesToTheArchiveDuringACallIsFoundThere() throws AgentException {
    List<StoredEntry> entries = new ArrayList<>();
    List<FeatureModule> modules = new ArrayList<>(Features.modules());
    modules.removeIf(RetentionModule.class::isInstance);
    modules.add(
        new FeatureModule() {
          @Override
          protected void configure() {
            Multibinder.newSetBinder(binder(), Feature.class)
                .addBinding()
                .toInstance(new LateArchive(new AtomicInteger(), entries));
          }
        });
    try (AgentNode node = open(modules)) {
      TaskKey key = new TaskId(Bytes.ofHex(task)).key();
      entries.addAll(
          node.driver().query(core -> core.ledger().reader().history(key, 0, 100)).join());

      TaskShow shown = show(node.api(), "0".repeat(32));

      assertThat(shown.row().id()).isEqualTo(task);
      assertThat(shown.archived()).contains(true);
    }
  }

  /** Has a task only from the second look on. */
  private record LateArchive(AtomicInteger looks, List<StoredEntry> entries)
      implements Feature, TaskArchive {
    @Override
    public Optional<List<StoredEntry>> find(String id) {
      return looks.getAndIncrement() == 0 ? Optional.empty() : Optional.of(entries);
    }

    @Override
    public Map<TaskKey, List<StoredEntry>> withParts(Collection<TaskKey> tasks) {
      return Map.of();
    }

    @Override
    public ListPage<TaskView> page(Predicate<TaskView> wanted, Optional<String> after, int limit) {
      return new ListPage<>(List.of(), Optional.empty());
    }
  }
}
