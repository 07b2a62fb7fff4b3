package io.echofield.swarmkit.tools.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.remedy.UpgradeConsent;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code upgrade} sends to which machine, and what it prints. */
class UpgradeCommandTest {
  private static final String HELP = "installs the signed packages ";
  private static final String VERSION = "0.5.0~20270101000000.cccccccccccc";
  private static final String NEW = "0.5.0-dev+cccccccc";
  private static final String OLD = "0.4.0+aaaaaaaa";
  private static final String ID = "7c1e04b2".repeat(4);
  private static final Map<String, String> HELPS =
      Map.of(
          "van-1", HELP + "echofield",
          "van-2", "",
          "base", HELP + "echofield, echofield-broker");

  @TempDir private Path folder;
  private String main;
  private String broker;
  private String versionOfVan2 = OLD;
  private boolean restartsInTheRoll;
  private final List<Map<String, Object>> added = new ArrayList<>();
  private final Map<String, String> helps = new HashMap<>(HELPS);

  private final ScriptedAgent agent =
      new ScriptedAgent() {
        @Override
        public ApiAnswer call(String command, Map<String, Object> arguments) {
          if (command.equals("task.add")) {
            added.add(arguments);
          } else if (command.equals("task.actions")) {
            Row action =
                new Row()
                    .with("action", "upgrade")
                    .with("help", helps.get(arguments.get("node").toString()));
            return new Row().with("actions", List.of(action)).ok();
          } else if (command.equals("node.list") && restartsInTheRoll && !added.isEmpty()) {
            restartsInTheRoll = false;
            return ApiAnswer.error(Exit.UNAVAILABLE, "the agent is not running", "");
          } else if (command.equals("node.list")) {
            String build = added.isEmpty() ? OLD : NEW;
            Map<String, String> builds =
                Map.of("van-1", build, "van-2", versionOfVan2, "van-3", NEW, "base", build);
            return new Row()
                .with(
                    "nodes",
                    builds.keySet().stream()
                        .map(name ->
                            new Row()
                                .with("node", name)
                                .with("version", builds.get(name))
                                .with("self", name.equals("base")))
                        .toList())
                .ok();
          }
          return super.call(command, arguments);
        }
      };

  @BeforeEach
  void describeFleet() throws IOException {
    main = signed("echofield", VERSION);
    broker = signed("echofield-broker", VERSION);
    agent.answers(
        "file.check",
        """
        {"machines":[{"node":"base","way":"free"},{"node":"van-1","way":"free"},
                     {"node":"van-2","way":"away"},{"node":"van-3","way":"free"}]}
        """);
    agent.answers("task.check", "{\"nodes\":[\"van-1\",\"base\",\"van-2\"]}");
    agent.answers("upgrade.installations", "{\"machines\":[]}");
    agent.answers("file.upload", "{\"file\":\"ab\"}");
    agent.answers("task.add", "{\"id\":\"" + ID + "\"}");
    agent.answers(
        "task.show",
        """
        {"task":{"id":"%s","status":"open","counts":{"done":2,"waiting":1},"why":"2 done, 1 waiting."},
         "machines":[{"node":"base","status":"done"},{"node":"van-1","status":"done"},
                     {"node":"van-2","status":"waiting","text":"away"}]}
        """
            .formatted(ID));
  }

  private String signed(String name, String version) throws IOException {
    return write(name + "_" + version + "_all.deb.signed", "MEUCIQ==\n!<arch>\n");
  }

  private String write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  @Test
  void eachMachineGetsItsPackagesAndItsBuildsAreShown() {
    assertThat(agent.run("upgrade", broker, main, "--all")).isEqualTo(Exit.DEGRADED);

    assertThat(added)
        .extracting(task -> task.get("action") + " " + task.get("on"))
        .containsExactly("file-put *,!van-3", "file-put *,!van-1,!van-3", "upgrade *,!van-3");
    assertThat(added.get(1).toString())
        .contains(UpgradeConsent.FOLDER + "/echofield-broker.signed");
    assertThat(added.get(2)).containsEntry("batch", 1).containsEntry("after", ID);
    assertThat(agent.err())
        .containsPattern("van-1 +0.4.0.aaaaaaaa +echofield\n")
        .contains("Up to date: van-3", "Add-ons unknown: van-2", "Out of reach: van-2");
    assertThat(agent.out()).contains(OLD + " -> " + NEW, "2 done, 1 waiting.");
    assertThat((agent.err() + agent.out()).lines()).allMatch(line -> line.length() <= 80);
  }

  @Test
  void theNewBuildsAreShownAlthoughTheOwnAgentRestarts() {
    restartsInTheRoll = true;

    assertThat(agent.run("upgrade", broker, main, "--all")).isEqualTo(Exit.DEGRADED);

    assertThat(restartsInTheRoll).as("the restart is still to come").isFalse();
    assertThat(agent.out()).contains(OLD + " -> " + NEW).doesNotContain("unknown");
  }

  @Test
  void aMachinesRecordDecidesWhateverItsHelpSays() throws IOException {
    helps.put("van-1", "installs new versions");
    agent.answers(
        "upgrade.installations",
        "{\"machines\":[{\"node\":\"van-1\",\"packages\":[\"echofield\",\"echofield-lab\"]}]}");

    refuses("van-1 has the add-on echofield-lab", main, broker);
  }

  @Test
  void aMachineIsNotUpToDateWhileItsRollRuns() throws IOException {
    agent.answers("file.check", "{\"machines\":[{\"node\":\"van-3\",\"way\":\"free\"}]}");
    assertThat(agent.run("upgrade", main, "--on", "van-3")).isZero();
    assertThat(agent.err()).contains("Up to date: van-3");

    agent.refuses("task.check", Exit.FAILED, "an earlier roll of upgrade is still running");
    assertThat(agent.run("upgrade", main, "--on", "van-3")).isEqualTo(Exit.FAILED);
    assertThat(agent.err()).contains("still running").doesNotContain("Up to date");
  }

  @Test
  void jsonIsOneDocument() throws IOException {
    assertThat(agent.run("upgrade", main, broker, "--all", "-o", "json")).isEqualTo(Exit.DEGRADED);

    AnswerFields answer = new AnswerFields(JSON.std.mapFrom(agent.out()));
    assertThat(answer.text("schema")).isEqualTo("echofield.upgrade/1");
    assertThat(answer.texts("up_to_date")).containsExactly("van-3");
    assertThat(answer.docs("machines").get(1).fields())
        .containsAllEntriesOf(
            Map.of(
                "node",
                "van-1",
                "status",
                "done",
                "before",
                OLD,
                "after",
                NEW,
                "packages",
                List.of("echofield")));
  }

  @Test
  void aMachineBelowTheOldestReleaseIsListedAndLeftOut() throws IOException {
    versionOfVan2 = "0.3.0+bbbbbbbb";
    agent.answers("task.check", "{\"nodes\":[\"van-1\",\"base\"]}");

    assertThat(agent.run("upgrade", main, broker, "--all", "--no-wait")).isZero();

    assertThat(agent.err())
        .startsWith(
            """
            Too old for these packages, and left out:
              van-2 runs 0.3.0+bbbbbbbb
            Install Java 25 there, then upgrade to 0.4.0 first.
            """);
    assertThat(agent.asked)
        .filteredOn(call -> call.startsWith("task.check"))
        .allMatch(call -> call.contains("!van-2"));
    assertThat(added).hasSize(3).allMatch(task -> task.get("on").toString().contains("!van-2"));
  }

  @Test
  void soIsOneWhoseVersionIsOnlyInTheLedger() throws IOException {
    versionOfVan2 = "unknown";
    agent.answers("upgrade.installations", "{\"too_old\":{\"van-2\":\"0.3.0\"}}");
    agent.answers("task.check", "{\"nodes\":[\"van-1\",\"base\"]}");

    assertThat(agent.run("upgrade", main, broker, "--all", "--no-wait")).isZero();

    assertThat(agent.err()).contains("left out:\n  van-2 runs 0.3.0\n");
    assertThat(added).isNotEmpty().allMatch(task -> task.get("on").toString().contains("!van-2"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"--dry-run", "--no-wait", "--batch=1"})
  void aProgramLearnsOfSuchAMachineAlsoIfOnlyTheBaseIsUpgraded(String option) throws IOException {
    versionOfVan2 = "0.1.0-SNAPSHOT";
    agent.answers("file.check", "{\"machines\":[{\"node\":\"base\",\"way\":\"free\"}]}");
    agent.answers("task.check", "{\"nodes\":[\"base\"]}");
    agent.answers(
        "task.show",
        """
        {"task":{"id":"%s","status":"done","counts":{"done":1}},"machines":[{"node":"base"}]}
        """
            .formatted(ID));

    assertThat(agent.run("upgrade", main, broker, "--on", "base", "-o", "json", option)).isZero();

    assertThat(new AnswerFields(JSON.std.mapFrom(agent.out())).docs("too_old"))
        .extracting(one -> one.text("node") + " " + one.text("version") + ": " + one.text("next"))
        .containsExactly(
            "van-2 0.1.0-SNAPSHOT: Install Java 25 there, then upgrade to 0.4.0 first.");
    assertThat(agent.err()).contains("van-2 runs 0.1.0-SNAPSHOT");
  }

  @Test
  void aStationGetsTheOldestReleaseByVanAndANewerOneOnlyUnchecked() throws IOException {
    versionOfVan2 = "0.3.0+bbbbbbbb";
    agent.answers(
        "file.check",
        """
        {"machines":[{"node":"van-2","way":"away"}],"via":{"node":"van-3"}}
        """);
    agent.answers("task.check", "{\"nodes\":[\"van-2\"]}");

    assertThat(agent.run("upgrade", main, "--on=van-2", "--via=van-3")).isEqualTo(Exit.DEGRADED);
    assertThat(added).isEmpty();

    String step = signed("echofield", "0.4.0+20261231000000.dddddddddddd");
    assertThat(agent.run("upgrade", step, "--on=van-2", "--via=van-3", "--no-wait")).isZero();
    assertThat(agent.err()).doesNotContain("Too old");
    assertThat(added).hasSize(2).first().asString().contains("via=van-3", "version=0.4.0+");

    assertThat(agent.run("upgrade", main, "--on=van-2", "--unchecked", "--no-wait")).isZero();
    assertThat(agent.err()).contains("Too old for these packages:");
    assertThat(added).hasSize(4);
  }

  @Test
  void mistakesAreRefusedBeforeAnythingIsSent() throws IOException {
    refuses(
        "is not a signed package; use the .signed files",
        write("echofield_1_all.deb", "!<arch>\n"));
    refuses("cannot read", folder.resolve("missing").toString());
    refuses("cannot read", folder.toString());
    refuses("is not a signed package", Files.writeString(folder.resolve("empty"), "").toString());
    refuses("is not named like an EchoField package", signed("nginx", "1"));
    refuses("different versions", main, signed("echofield-broker", "0.2.0"));
    refuses("also specify echofield_" + VERSION + "_all.deb.signed", broker);
    refuses("base has the add-on echofield-broker", main);
    refuses("van-1 runs " + OLD + ", which is newer", signed("echofield", "0.1.10+2027"));
    refuses("--batch must be at least 1", main, "--batch=0");
    helps.put("van-1", "runs a script");
    refuses("van-1 has a script of its own", main, broker);
  }

  private void refuses(String text, String... words) {
    assertThat(
            agent.run(
                Stream.concat(Stream.of("upgrade", "--all"), Stream.of(words))
                    .toArray(String[]::new)))
        .as(text)
        .isEqualTo(Exit.USAGE);
    assertThat(agent.err()).contains(text);
    assertThat(added).isEmpty();
  }

  @Test
  void aStationIsLeftToACarrierForNinetyDays() throws IOException {
    helps.put("hut", HELP + "echofield");
    agent.answers("file.check", "{\"machines\":[{\"node\":\"hut\",\"way\":\"narrow\"}]}");
    agent.answers("task.check", "{\"nodes\":[\"hut\"]}");

    assertThat(agent.run("upgrade", main, "--on", "hut", "--no-wait")).isZero();
    assertThat(agent.err()).contains("Out of reach: hut").doesNotContain("Skipped");
    assertThat(agent.run("upgrade", main, "--on", "hut", "--no-wait", "--expires", "1h")).isZero();

    assertThat(added)
        .extracting(task -> task.get("expires_s").toString())
        .containsExactly("7776000", "7776000", "3600", "3600");
  }

  @Test
  void onlyThePutsNameTheVanAndItSparesAMeteredLink() throws IOException {
    agent.answers(
        "file.check",
        """
        {"machines":[{"node":"van-1","way":"metered"}],"via":{"node":"van-3","carries":false}}
        """);
    agent.answers("task.check", "{\"nodes\":[\"van-1\"]}");

    assertThat(agent.run("upgrade", main, "--on", "van-1", "--via", "van-3", "--no-wait")).isZero();

    assertThat(added.get(0).toString()).contains("via=van-3").doesNotContain("paid");
    assertThat(added.get(1).toString()).doesNotContain("via");
    assertThat(added.get(0).toString()).contains("version=" + VERSION);
    assertThat(added)
        .extracting(task -> task.get("expires_s").toString())
        .containsExactly("7776000", "7776000");
    assertThat(agent.err()).contains("van-3 does not carry files").doesNotContain("This costs");
  }

  @Test
  void thePlanNamesTheMachinesThatGetPackagesOverASlowLine() throws IOException {
    agent.answers(
        "file.check",
        """
        {"machines":[{"node":"base","way":"free"},{"node":"van-1","way":"free","slow_line":true},
                     {"node":"van-3","way":"free","slow_line":true}],"via":{"node":"van-2"}}
        """);
    agent.answers("task.check", "{\"nodes\":[\"van-1\",\"base\"]}");

    assertThat(agent.run("upgrade", main, broker, "--all", "--dry-run")).isZero();
    assertThat(agent.err()).contains("Behind a slow line: van-1. ", "--via");
    assertThat(agent.run("upgrade", main, broker, "--all", "--dry-run", "--via=van-2")).isZero();
    assertThat(agent.err()).contains("Behind a slow line: van-1. ").doesNotContain("--via");
  }
}
