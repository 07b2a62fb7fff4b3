package io.echofield.swarmkit.tools.it.groups;

import static io.echofield.swarmkit.testing.Waits.await;
import static io.echofield.swarmkit.tools.it.harness.OrderedFleet.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.node.RuleNotification;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Rolls of the order {@code upgrade} between whole agents. A script stands in for the package's,
 * and no van accepts the folder of packages, so nothing is installed.
 */
@Needs.Time
class UpgradeRollIT {
  private static final String HELP = "installs the signed packages ";
  private static final String ORDERED = "9.0.0+20270101000000.cccccccccccc";
  private static final String RELEASED_HELP = HELP + "in " + UpgradeConsent.FOLDER;

  @TempDir Path folder;
  private OrderedFleet fleet;
  private Lab lab;

  @BeforeEach
  void startBase() throws Exception {
    lab = new Lab(folder);
    fleet = new OrderedFleet(folder, 2, "notices: {silent_after: 10s}\n");
  }

  @AfterEach
  void stop() {
    lab.close();
    fleet.close();
  }

  private void join(String van, String config, String help, String result) throws Exception {
    fleet.join(van, config);
    Path script = fleet.file(van, "data/actions.d/upgrade");
    Files.writeString(script, "#!/bin/sh\n# " + help + "\necho 'EchoField " + result + "'\n");
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
  }

  private List<AnswerFields> machines(String id) {
    return fleet.group(id).docs("machines");
  }

  @Test
  @Shows("G-8")
  void aMachineThatRunsAnotherBuildStopsTheRoll() throws Exception {
    join("van-1", "", "upgrades from our repository", ORDERED + " is installed");
    join("van-2", "", RELEASED_HELP, ORDERED + " is installed");
    join("van-3", "", HELP + "echofield", ORDERED + " is installed and runs");
    // Only a process of the distribution knows its version.
    fleet.scrap("van-2");
    String config = fleet.file("van-2", "config.yaml").toString();
    Path log = folder.resolve("van-2.log");
    lab.startCommand(log, log, "agent", "run", "-c", config);
    fleet.awaitAll();
    await(TIMEOUT).until(() -> fleet.type("task actions van-2").out().contains("upgrade"));

    Lab.Result rolled = fleet.type("task add upgrade --all --batch 1 --wait -o json");

    assertThat(rolled.exit()).isEqualTo(Exit.FAILED);
    assertThat(rolled.err()).contains("left out: base", "config accept upgrades=KEY");
    assertThat(rolled.out()).contains("stopped: van-2 installed " + ORDERED + ", but runs 0.");
    String id = new AnswerFields(JSON.std.mapFrom(rolled.out())).doc("task").text("id");
    fleet.awaitStates(id, "done", "failed", "waiting");
    assertThat(machines(id).get(2).has("id")).isFalse();
    await(TIMEOUT)
        .until(() -> fleet.type("status").out().contains("The roll of upgrade has stopped"));
    assertThat(fleet.ask("task.list", Map.of("action", RuleNotification.ACTION.text())).toString())
        .contains("the roll of upgrade stopped: van-2 installed");

    assertThat(fleet.type("task retry " + id + " --wait").exit()).isEqualTo(Exit.FAILED);
    assertThat(machines(id))
        .as("the command has waited for the rest of the roll")
        .extracting(one -> one.text("status"))
        .containsExactly("done", "failed", "done");
  }

  @Test
  @Shows("G-7")
  void anUpgradeWaitsForItsPackagesAndHoldsUpNoOtherOrder() throws Exception {
    join("van-1", "remediation: {mode: approve}\n", RELEASED_HELP, "99 is installed");
    join("van-2", "", RELEASED_HELP, "99 is installed");
    fleet.awaitAll();
    Path file = Files.writeString(folder.resolve("echofield.signed"), "package");
    // It stays open, because nobody approves it.
    String put =
        fleet
            .type("file put " + file + " --on van-1 --to " + UpgradeConsent.FOLDER)
            .out()
            .substring(0, 8);

    String alone = fleet.add("task add upgrade --on van-1");
    String roll = fleet.add("task add upgrade --on van-* --batch 1");
    String other = fleet.add("task add update-maps --on van-1");
    fleet.ask("task.approve", Map.of("id", alone));
    fleet.ask("task.approve", Map.of("id", other));

    await(TIMEOUT).until(() -> status(other).equals("done"));
    assertThat(status(alone)).isEqualTo("open");
    assertThat(machines(roll)).noneMatch(one -> one.has("id"));
    assertThat(machines(roll).get(0).text("text"))
        .isEqualTo("its package has not arrived yet; see: echofield why task " + put);

    fleet.ask("task.approve", Map.of("id", roll));
    fleet.ask("task.cancel", Map.of("id", put));
    fleet.awaitStates(roll, "done", "done");
    assertThat(status(alone)).isEqualTo("done");
  }

  @Test
  void cancellingARollAlsoEndsTheTransferOfItsPackages() throws Exception {
    join("van-1", "remediation: {mode: approve}\n", RELEASED_HELP, "99 is installed");
    fleet.awaitAll();
    Path file = Files.writeString(folder.resolve("echofield.signed"), "package");
    String put =
        fleet
            .type("file put " + file + " --on van-1 --to " + UpgradeConsent.FOLDER)
            .out()
            .substring(0, 8);
    String roll = fleet.add("task add upgrade --on van-* --batch 1");

    assertThat(fleet.type("task cancel " + roll).out()).startsWith("cancelled " + roll);

    assertThat(status(put)).isEqualTo("cancelled");
  }

  @Test
  void aMachineThatFallsSilentGetsTimeToRollBack() throws Exception {
    join("van-1", "remediation: {mode: approve}\n", HELP + "echofield", "99 is installed");
    join("van-2", "", HELP + "echofield", "99 is installed"); // keeps the base's link up
    fleet.awaitAll();
    assertThat(fleet.type("task actions van-1").out())
        .contains("echofield upgrade FILE.signed --on van-1");
    String roll = fleet.add("task add upgrade --all --batch 1");
    await(TIMEOUT).until(() -> machines(roll).get(0).has("id"));

    fleet.stop("van-1");

    await(TIMEOUT).until(() -> status(roll).equals("failed"));
    assertThat(fleet.type("task show " + roll).out()).contains("first wait 20 minutes");
  }

  @Test
  void theNextRollReplacesAFailedOneWhichStaysFailed() throws Exception {
    join("van-1", "", HELP + "echofield", "99 is installed");
    Path script = fleet.file("van-1", "data/actions.d/upgrade");
    String working = Files.readString(script);
    Files.writeString(script, working + "exit 3\n");
    fleet.awaitAll();
    String first = fleet.add("task add upgrade --on van-* --batch 1");
    await(TIMEOUT).until(() -> status(first).equals("failed"));

    Files.writeString(script, working);
    String second = fleet.add("task add upgrade --on van-* --batch 1");
    fleet.awaitStates(second, "done");

    assertThat(status(first)).isEqualTo("failed");
    assertThat(fleet.group(first).doc("task").text("why"))
        .isEqualTo("1 failed. The roll was replaced by " + second.substring(0, 8) + ".");
    assertThat(machines(first).get(0).text("text")).contains("3");
    await(TIMEOUT)
        .untilAsserted(() ->
            assertThat(fleet.type("status").out()).doesNotContain("has stopped", "task retry"));
  }

  private String status(String id) {
    return fleet.group(id).doc("task").text("status");
  }

  @Test
  void theCommandChecksFirstAndAPackageThatDoesNotArriveStopsTheRoll() throws Exception {
    join("van-1", "", HELP + "echofield", "99 is installed");
    join("van-2", "", HELP + "echofield, echofield-broker", "99 is installed");
    fleet.join("van-3", "");
    fleet.awaitAll();
    String main = "upgrade " + signed("echofield");
    String both = main + " " + signed("echofield-broker");

    assertThat(fleet.type(both + " --all").err())
        .contains("van-3 does not accept upgrades", "config accept upgrades=KEY", "--on '!van-3'");
    assertThat(fleet.type(main + " --on van-2").err()).contains("van-2 has the add-on");
    assertThat(fleet.type(both + " --on van-1 --dry-run").out()).contains("upgrade 1 machine");
    assertThat(fleet.ask("file.list", Map.of()).docs("transfers")).isEmpty();

    Lab.Result rolled = fleet.type(both + " --all --on !van-3");

    assertThat(rolled.exit()).isEqualTo(Exit.FAILED);
    assertThat(rolled.out().replaceAll("\\s+", " "))
        .contains(
            "van-1 blocked its package did not arrive",
            "van-2 waiting not started",
            "config accept upgrades=KEY",
            "The roll stopped");
    assertThat(fleet.ask("file.list", Map.of()).docs("transfers")).hasSize(3);
    assertThat(fleet.type("file list").out()).contains("echofield 9.0.0+cccccccc ");

    String refused = fleet.add("task add upgrade --on van-3 --unchecked");
    await(TIMEOUT).until(() -> status(refused).equals("failed"));
    assertThat(fleet.type("why task " + refused).out()).contains("config accept upgrades=KEY");
  }

  /** Carries all entries from one machine to another in a file. */
  private void carry(String from, String to) throws IOException {
    Path bundle = Files.createTempDirectory(folder, "drive").resolve("all.bundle");
    String export = "sync export " + bundle + " -c " + fleet.file(from, "config.yaml");
    assertThat(fleet.type(from, export, Optional.empty()).exit()).isZero();
    assertThat(fleet.type(to, "sync import " + bundle, Optional.empty()).exit()).isZero();
  }

  private void startStation() throws Exception {
    fleet.join("hut", "", "");
    Files.copy(
        fleet.file("hut", "data/actions.d/update-maps"),
        fleet.file("hut", "data/actions.d/upgrade"),
        StandardCopyOption.COPY_ATTRIBUTES);
    fleet.start("hut");
  }

  @Test
  @Shows("G-10")
  void theOrderTravelsWithItsPackageAndEndsIfThatIsRefused() throws Exception {
    startStation();
    Path file = signed("echofield");
    Lab.Result first = fleet.type("upgrade " + file + " --on hut");
    assertThat(first.exit()).isEqualTo(Exit.DEGRADED);
    assertThat(first.out()).contains("no result yet");

    Files.writeString(file, Files.readString(file) + "corrected");
    String roll = fleet.add("upgrade " + file + " --on hut --no-wait");
    assertThat(machines(roll)).allMatch(one -> one.has("id") && one.has("carried"));
    carry("base", "hut");
    await(TIMEOUT)
        .until(() ->
            fleet
                .type("hut", "task show " + roll, Optional.empty())
                .out()
                .contains("did not arrive"));
    carry("hut", "base");

    fleet.awaitStates(roll, "blocked");
    await(TIMEOUT).until(() -> status(roll).equals("failed"));
    assertThat(fleet.runs()).containsExactly(0);
  }

  @Test
  void aResultThatComesHomeAfterTheExpiryIsNoFailure() throws Exception {
    startStation();
    Path hold = Files.createFile(fleet.file("hut", "hold"));
    String roll = fleet.add("task add upgrade --on hut* --batch 1 --expires 30s");
    carry("base", "hut");
    await(TIMEOUT).until(() -> machines(roll).get(0).text("text").contains("ran in time"));
    assertThat(status(roll)).isEqualTo("open");

    carry("hut", "base");
    fleet.awaitStates(roll, "running");
    Lab.Result waited = fleet.type("task show " + roll + " --wait");
    assertThat(waited.exit()).isEqualTo(Exit.DEGRADED);
    assertThat(waited.err() + waited.out()).contains("has begun").doesNotContain("silent");

    Files.delete(hold);
    String task = machines(roll).get(0).text("id");
    assertThat(fleet.type("hut", "task show " + task + " --wait", Optional.empty()).exit())
        .isZero();
    // The station signs its result a moment later.
    await(TIMEOUT)
        .until(() -> {
          carry("hut", "base");
          return status(roll).equals("done");
        });
  }

  private Path signed(String name) throws IOException {
    Path file = folder.resolve(name + "_" + ORDERED + "_all.deb.signed");
    return Files.writeString(file, "MEUCIQ==\n!<arch>\n");
  }
}
