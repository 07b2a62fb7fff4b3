package io.echofield.swarmkit.tools.it.groups;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Orders that follow a group, and work for a machine that is replaced; on whole agents. */
@Needs.Time
class PutThenOrderIT {
  @TempDir Path folder;

  private OrderedFleet fleet;
  private Path maps;
  private Path source;

  @BeforeEach
  void start() throws Exception {
    maps = Files.createDirectories(folder.resolve("maps"));
    source = Files.writeString(folder.resolve("maps.tar"), "new maps\n".repeat(50_000));
    fleet = new OrderedFleet(folder, 2, "notices: {silent_after: 10s}");
    fleet.join("van-1", accepting());
    fleet.join("van-2", "");
    fleet.awaitAll();
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  private String accepting() {
    return "accept: {scripts: true, files: ['" + maps + "']}";
  }

  private String put(String machines) {
    Lab.Result put =
        fleet.type("file put %s --to %s --on %s -o json".formatted(source, maps, machines));
    return put.out().replaceFirst("(?s).*?\"id\": ?\"([0-9a-f]{32})\".*", "$1");
  }

  private void leave(String van) {
    fleet.stop(van);
    fleet.awaitReachable(van, false);
  }

  private void shareUnpack() throws Exception {
    Files.writeString(folder.resolve("unpack"), "#!/bin/sh\necho unpacked\n");
    Path file = Files.writeString(folder.resolve("fleet.yaml"), "scripts: [unpack]\n");
    assertThat(fleet.type("config share " + file).exit()).isEqualTo(Exit.OK);
  }

  private AnswerFields task(String id) {
    return fleet.group(id).doc("task");
  }

  private String ownTask(String group, int machine) {
    return fleet.group(group).docs("machines").get(machine).text("id");
  }

  @Test
  @Shows("G-6")
  void eachMachineWaitsForItsOwnTaskOfAGroup() throws Exception {
    leave("van-1");
    String put = put("van-1*");
    Lab.Result all = fleet.type("task add update-maps --on van-* --after " + put);
    assertThat(all.err())
        .contains("left out: the group " + put.substring(0, 8) + " has no task for van-2");
    String group = all.out().strip().substring("added ".length());
    String single = fleet.add("task add update-maps --on van-1 --after " + put);
    assertThat(List.of(task(ownTask(group, 0)), task(single)))
        .allSatisfy(order -> assertThat(order.text("after")).isEqualTo(ownTask(put, 0)));
    for (String machines : List.of("--on van-2", "--on van-1,van-2", "--any")) {
      assertThat(fleet.type("task add update-maps " + machines + " --after " + put).exit())
          .as(machines)
          .isEqualTo(Exit.USAGE);
    }

    fleet.start("van-1");
    fleet.awaitStates(group, "done");
    assertThat(maps.resolve("maps.tar")).hasSameBinaryContentAs(source);
  }

  @Test
  @Shows("G-6")
  void anOrderFollowsARollFromMachineToMachine() throws Exception {
    Path hold = Files.createFile(fleet.file("van-1", "hold"));
    Path full = Files.createFile(fleet.file("van-2", "full"));
    String roll = fleet.add("task add update-maps --on van-* --batch 1");
    String next = fleet.add("task add notify --param text=updated --on van-* --after " + roll);
    fleet.awaitStates(roll, "running", "waiting");
    assertThat(fleet.group(next).docs("machines").get(1).text("text"))
        .endsWith("must be done first");
    assertThat(fleet.type("task add update-maps --on van-2 --after " + roll).err())
        .contains("has not reached that machine yet");

    Files.delete(hold);
    fleet.awaitStates(next, "done", "blocked");
    assertThat(fleet.type("why task " + next).out()).contains("task show " + roll.substring(0, 8));
    Files.delete(full);
    assertThat(fleet.type("task retry " + roll).exit()).isEqualTo(Exit.OK);
    fleet.awaitStates(next, "done", "done");
  }

  @Test
  @Shows("C-22")
  void aReplacementGetsTheWaitingFileBeforeItsOrderAndNoFetch() throws Exception {
    leave("van-1");
    String order = fleet.add("task add update-maps --on van-1* --after " + put("van-1"));
    Files.writeString(source, "newer maps");
    var _ = put("van-1*");
    assertThat(fleet.type("file get van-1 " + maps.resolve("log") + " --to " + folder).exit())
        .isEqualTo(2);
    assertThat(
            fleet
                .ask("swarm.replace", Map.of("old", "van-1", "new", "van-3"))
                .number("tasks_moved"))
        .isEqualTo(3);
    fleet.scrap("van-1");

    fleet.join("van-3", accepting());
    Files.createFile(fleet.file("van-3", "full"));
    fleet.awaitAll();
    Waits.await(OrderedFleet.TIMEOUT).until(() -> states("update-maps").contains("failed"));
    assertThat(maps.resolve("maps.tar")).hasSameBinaryContentAs(source);
    assertThat(states("file-put"))
        .filteredOn(state -> !state.equals("cancelled"))
        .containsExactly("done");

    Files.delete(fleet.file("van-3", "full"));
    assertThat(fleet.type("task retry " + order).exit()).isEqualTo(Exit.OK);
    Waits.await(OrderedFleet.TIMEOUT).until(() -> states("update-maps").contains("done"));
    assertThat(fleet.runs()).containsExactly(0, 2);
  }

  private List<String> states(String action) {
    return fleet.ask("task.list", Map.of("action", action)).docs("tasks").stream()
        .filter(task -> !task.has("counts"))
        .map(task -> task.text("status"))
        .toList();
  }

  @Test
  void aTaskThatNoMachineTakesIsAProblemUntilOneCan() throws Exception {
    leave("van-1");
    String absent = fleet.add("task add update-maps --label node=van-1");
    String moved = fleet.add("task add unpack --label node=van-1 --unchecked");
    String unlabelled = fleet.add("task add update-maps --label site=moon");

    List<String> commands =
        Waits.await(OrderedFleet.TIMEOUT).until(this::untaken, all -> all.size() >= 2);
    assertThat(commands)
        .containsExactlyInAnyOrder(
            "echofield task cancel " + moved.substring(0, 8),
            "echofield task cancel " + unlabelled.substring(0, 8));
    assertThat(fleet.type("status").out()).contains("No machine can run the task unpack");

    assertThat(fleet.type("task cancel " + unlabelled).exit()).isEqualTo(Exit.OK);
    shareUnpack();
    fleet.start("van-1");
    for (String id : List.of(absent, moved)) {
      Waits.await(OrderedFleet.TIMEOUT).until(() -> task(id).text("status").equals("done"));
    }
    assertThat(untaken()).isEmpty();
  }

  private List<String> untaken() {
    return fleet.ask("status", Map.of()).docs("problems").stream()
        .filter(problem -> problem.text("code").equals("task-untaken"))
        .map(problem -> problem.text("command"))
        .toList();
  }
}
