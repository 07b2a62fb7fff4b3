package io.echofield.swarmkit.tools.it.tasks;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator sees and stops the scripts of a van, without a command on it. */
@Needs.Time
class StoppedJobsIT {
  private static final String VAN = "van-1";

  @TempDir Path folder;
  private OrderedFleet fleet;

  private void start(String base, String van) throws Exception {
    fleet = new OrderedFleet(folder, 1, base);
    fleet.join(VAN, van);
    script(
        "hang",
        "trap 'echo cleaning; : >cleaned; until [ -e go ]; do sleep 0.1; done; exit 0' TERM",
        "echo $$ >new; mv new pid",
        "sleep 28000 & wait");
    script("sample", "echo >>samples");
    script("report", "if [ -e go ]; then echo short; else seq 2000; exit 1; fi");
    fleet.awaitAll();
  }

  @AfterEach
  void stop() {
    fleet.close();
  }

  @Test
  void aHungOrderIsAProblemAndItsCancelEndsItEvenIfItIgnoresTerm() throws Exception {
    Path alerts = Files.createFile(folder.resolve("alerts"));
    Path sender = Files.writeString(folder.resolve("send"), "#!/bin/sh\ncat >>'" + alerts + "'\n");
    Files.setPosixFilePermissions(sender, PosixFilePermissions.fromString("rwx------"));
    start("notices: {to: [{program: " + sender + "}], silent_after: 10s}\n", "");
    String hung = hang("--on van-1");
    String next = fleet.add("task add update-maps --on van-1");
    assertThat(task(next).text("why")).contains("behind hang", hung.substring(0, 8));
    assertThat(blocked().text("command"))
        .startsWith("echofield task cancel " + hung.substring(0, 8));
    assertThat(fleet.type("status").out()).contains("hang is blocking other work on van-1");
    await(TIMEOUT.multipliedBy(2))
        .until(() ->
            Files.readString(alerts).contains("hang is still running and holds up update-maps"));

    assertThat(fleet.type("task cancel " + hung).out()).startsWith("cancelling " + hung);
    assertThat(fleet.type("task show " + hung + " --wait").out()).isEqualTo("cleaning\n");

    assertThat(hungProcess()).isEmpty();
    assertThat(task(hung).text("status")).isEqualTo("cancelled");
    assertThat(fleet.type("task show " + next + " --wait").exit()).isZero();
    assertThat(problems("job-blocked")).isEmpty();
  }

  @Test
  @Shows("C-21")
  void aStoppingAgentLetsTheScriptCleanUpAndConfirmsALaterCancelWhenItIsBack() throws Exception {
    start("", "");
    Files.createFile(fleet.file(VAN, "go"));
    String group = hang("--on van-*");
    fleet.stop(VAN);
    assertThat(fleet.file(VAN, "cleaned")).exists();
    assertThat(hungProcess()).isEmpty();

    assertThat(fleet.type("task cancel " + group).out()).startsWith("cancelling 1 task of");
    assertThat(fleet.type("task list").out()).contains("cancelling");
    assertThat(fleet.type("task show " + group).out()).contains("1 cancelling");
    assertThat(task(group).text("status")).isEqualTo("cancelled");

    fleet.start(VAN);
    await(TIMEOUT).until(() -> !task(group).flag("cancelling"));
  }

  @Test
  void aHungScheduleIsSeenAndCancelledAndHoldsUpNeitherSettingsNorAParallelOne() throws Exception {
    start("", "accept: {scripts: true}\n");
    Files.createFile(fleet.file(VAN, "go"));
    share("[{do: hang, every: 2s}, {do: update-maps, every: 2s}]");
    await(TIMEOUT).until(() -> blocked().text("why").contains("the schedule update-maps"));
    String run = fleet.ask("schedule.list", Map.of()).docs("schedules").get(0).text("task");
    assertThat(fleet.type("schedule list").out()).contains("running", run.substring(0, 8));

    share("[{do: sample, every: 1s, parallel: true}]");
    await(TIMEOUT).until(() -> Files.exists(fleet.file(VAN, "samples")));
    assertThat(hungProcess()).isPresent();

    assertThat(fleet.type("task cancel " + run + " --wait").out())
        .isEqualTo("cancelled " + run + "\n");
    assertThat(hungProcess()).isEmpty();
    await(TIMEOUT).until(() -> problems("job-.*|schedule-.*|task-.*").isEmpty());
  }

  @Test
  void allThatIsShownOfATaskBelongsToItsLatestAttempt() throws Exception {
    start("", "");
    String id = fleet.add("task add report --on van-1 --unchecked");
    assertThat(fleet.type("task show " + id + " --wait").exit()).isOne();
    assertThat(fleet.type("task output " + id).out()).startsWith("1\n2\n");

    Files.createFile(fleet.file(VAN, "go"));
    assertThat(fleet.type("task retry " + id + " --wait").out()).isEqualTo("short\n");
    assertThat(fleet.type("task output " + id).out()).isEqualTo("short\n");
    assertThat(fleet.type(VAN, "task output " + id, Optional.empty()).out()).isEqualTo("short\n");
    assertThat(task(id).docs("remarks")).hasSize(1);

    Files.delete(fleet.file(VAN, "data/actions.d/report"));
    await(TIMEOUT)
        .until(
            () -> fleet.agent(VAN).api().call("task.check", Map.of("action", "report")).isError());
    assertThat(fleet.type("task reopen " + id).exit()).isZero();
    assertThat(fleet.type("task show " + id + " --wait").out()).isEmpty();
  }

  private String hang(String where) {
    String id = fleet.add("task add hang --unchecked " + where);
    await(TIMEOUT)
        .until(() ->
            Files.exists(fleet.file(VAN, "pid"))
                && fleet.group(id).docs("machines").stream()
                    .findFirst()
                    .orElse(task(id))
                    .text("status")
                    .equals("running"));
    return id;
  }

  private void share(String schedules) throws IOException {
    await(TIMEOUT)
        .until(() -> fleet.ask("task.actions", Map.of("node", VAN)).toString().contains("sample"));
    Path file = Files.writeString(folder.resolve("shared.yaml"), "schedules: " + schedules + "\n");
    assertThat(fleet.type("config share " + file + " --on van-1").exit()).isZero();
  }

  private Optional<ProcessHandle> hungProcess() throws IOException {
    return ProcessHandle.of(Long.parseLong(Files.readString(fleet.file(VAN, "pid")).strip()));
  }

  private AnswerFields task(String id) {
    return fleet.group(id).doc("task");
  }

  private AnswerFields blocked() {
    return await(TIMEOUT).until(() -> problems("job-blocked"), found -> found.size() == 1).get(0);
  }

  private List<AnswerFields> problems(String codes) {
    return fleet.ask("status", Map.of()).docs("problems").stream()
        .filter(problem -> problem.text("code").matches(codes))
        .toList();
  }

  private void script(String name, String... lines) throws IOException {
    Path file = fleet.file(VAN, "data/actions.d/" + name);
    Files.writeString(
        file,
        "#!/bin/sh\n# timeout: 8h\ncd '"
            + fleet.file(VAN, "")
            + "'\n"
            + String.join("\n", lines)
            + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
