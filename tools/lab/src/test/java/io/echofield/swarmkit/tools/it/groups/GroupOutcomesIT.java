package io.echofield.swarmkit.tools.it.groups;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Groups whose script changes, that fail or expire, or that the swarm forgets; on whole agents. */
@Needs.Time
class GroupOutcomesIT {
  @TempDir Path folder;
  private OrderedFleet fleet;

  @BeforeEach
  void start() throws Exception {
    fleet = new OrderedFleet(folder, 2, "");
    fleet.join("van-1", "accept: {scripts: true}");
    fleet.join("van-2", "accept: {scripts: true}");
    fleet.awaitAll();
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  /** Shares the script {@code job}, which prints the name of its version. */
  private void share(String version, int exit) throws IOException {
    Files.writeString(
        folder.resolve("job"), "#!/bin/sh\necho " + version + "\nexit " + exit + "\n");
    Path file = Files.writeString(folder.resolve("fleet.yaml"), "scripts: [job]\n");
    type("config share " + file);
  }

  private void type(String line) {
    assertThat(fleet.type(line).exit()).as(line).isEqualTo(Exit.OK);
  }

  private void leave(String van) {
    fleet.stop(van);
    fleet.awaitReachable(van, false);
  }

  private List<String> texts(String id) {
    return fleet.group(id).docs("machines").stream().map(one -> one.text("text")).toList();
  }

  private List<AnswerFields> problems() {
    return fleet.ask("status", Map.of()).docs("problems").stream()
        .filter(problem -> problem.text("code").matches("roll-.*|task-.*"))
        .toList();
  }

  private AnswerFields awaitOnlyProblem(String words) {
    return await(TIMEOUT)
        .until(this::problems, all -> all.size() == 1 && all.get(0).text("what").contains(words))
        .get(0);
  }

  @Test
  @Shows("G-3")
  void aRollRunsOnlyTextsThatItHasTriedOrThatARetryAccepts() throws Exception {
    share("faulty", 1);
    leave("van-2");
    String id = fleet.add("task add job --on van-1,van-2 --batch 1 --unchecked");
    assertThat(awaitOnlyProblem("stopped: it failed on van-1").text("code"))
        .isEqualTo("roll-stopped");
    share("corrected", 0);
    type("task retry " + id);
    fleet.awaitStates(id, "done", "waiting");

    share("second", 0);
    Path pause = Files.createFile(fleet.file("van-2", "data/STOP"));
    fleet.start("van-2");
    assertThat(awaitOnlyProblem("van-2 would run an untried text").text("next"))
        .contains("task retry");
    type("task retry " + id);
    await(TIMEOUT).until(() -> fleet.group(id).docs("machines").get(1).has("id"));

    share("third", 0);
    await(TIMEOUT)
        .until(() ->
            fleet.ask("config.shared", Map.of()).docs("settings").get(0).docs("nodes").stream()
                .allMatch(one -> one.text("state").equals("applied")));
    Files.delete(pause);
    assertThat(awaitOnlyProblem("stopped: it failed on van-2").text("code"))
        .isEqualTo("roll-stopped");
    assertThat(texts(id).get(1)).contains("has not tested this version");
    type("task retry " + id + " --wait");
    assertThat(texts(id)).containsExactly("corrected", "third");
  }

  @Test
  void aRetryForAnyMachineRunsTheCorrectedScript() throws Exception {
    leave("van-2");
    share("faulty", 1);
    String id = fleet.add("task add job --any --unchecked");
    assertThat(awaitOnlyProblem("job failed").text("command")).contains(id.substring(0, 8));
    share("corrected", 0);
    type("task retry " + id + " --wait");
  }

  @Test
  void aRollBeginsWithTheFirstNameAndTellsThatItHasExpired() throws Exception {
    assertThat(
            fleet
                .type("task add collect-diagnostics --on base,van-2,van-* --batch 1 --dry-run")
                .out())
        .endsWith("\n  van-2\n  van-1\n  base\n");
    leave("van-2");
    String id = fleet.add("task add update-maps --on van-2* --batch 1 --expires 2s");
    assertThat(awaitOnlyProblem("it expired before the turn of van-2").text("next"))
        .doesNotContain("retry");
    assertThat(fleet.type("task retry " + id).err()).contains("has expired");

    assertThat(fleet.type("task add update-maps --all --batch 1").err())
        .contains("replaces the roll");
    await(TIMEOUT).until(this::problems, List::isEmpty);
  }

  @Test
  void aFailedGroupIsOneProblemAndForgettingChangesNoGroup() throws Exception {
    fleet.ask("swarm.keep", Map.of("tasks", 100));
    Files.createFile(fleet.file("van-1", "full"));
    Path full = Files.createFile(fleet.file("van-2", "full"));
    String cancelled = fleet.add("task add update-maps --all");
    AnswerFields problem = awaitOnlyProblem("update-maps failed on van-1 and van-2");
    assertThat(problem.text("command"))
        .isEqualTo("echofield task show " + cancelled.substring(0, 8));
    type(problem.text("ack").replace("echofield ", ""));
    assertThat(problems()).singleElement().matches(known -> known.has("known"));
    type("task cancel " + cancelled);
    Files.delete(full);
    String failed = fleet.add("task add update-maps --all");
    // Its text needs parts beside the head.
    String done = fleet.add("task add notify --all --batch 3 --param text=" + "&".repeat(300));
    fleet.awaitStates(failed, "failed", "done");
    fleet.awaitStates(done, "done", "done", "done");
    await(TIMEOUT).until(() -> fleet.ask("swarm.keep", Map.of()).docs("waiting_for").isEmpty());
    leave("van-2");
    String expired = fleet.add("task add notify --param text=late --on van-2* --expires 2s");
    fleet.awaitStates(expired, "expired");
    String open = fleet.add("task add notify --param text=hello --all");
    fleet.awaitStates(open, "done", "done", "waiting");
    List<String> groups = List.of(cancelled, done, expired, failed, open);
    List<String> before = groups.stream().map(this::outcome).toList();

    await(TIMEOUT)
        .until(() -> {
          // Only an entry of another member proves that a task has expired.
          type("task add notify --param text=more --on van-1");
          for (int i = 0; i < 20; i++) {
            fleet.ask("task.add", Map.of("action", "notify", "params", Map.of("text", "more")));
          }
          return groups.stream().limit(3).allMatch(id -> fleet.group(id).flag("archived"));
        });

    assertThat(groups.stream().map(this::outcome)).containsExactlyElementsOf(before);
    assertThat(fleet.type("task show " + cancelled + " --wait").exit()).isEqualTo(Exit.FAILED);
    assertThat(fleet.type("task show " + done).out()).contains("3 done", "archive");
    type("task retry " + failed);
    assertThat(fleet.type("task cancel " + open).out()).startsWith("cancelled 1 task of");
  }

  private String outcome(String id) {
    AnswerFields why = fleet.ask("why.task", Map.of("id", id));
    return why.text("status")
        + " "
        + why.text("why")
        + " "
        + fleet.group(id).docs("machines").stream().map(one -> one.text("result")).toList();
  }
}
