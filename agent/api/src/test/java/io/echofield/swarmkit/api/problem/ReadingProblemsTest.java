package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.MAP;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.testing.Campaign;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bad readings, how they are grouped, and their advice. */
@Campaign
class ReadingProblemsTest extends ProblemStory {
  @Test
  void theWorstReadingIsTheProblemAndTheOthersAreDetails() {
    reads(van, HOT, FULL);
    run(2);
    assertThat(only())
        .containsEntry("code", "disk-low")
        .containsEntry("state", "critical")
        .containsEntry("who", "on-site")
        .containsEntry("details", List.of("too-hot"))
        .containsEntry("ack", "echofield ack " + name(van) + " disk_free_pct")
        .doesNotContainKey("command")
        .extractingByKey("fields", MAP)
        .containsEntry("value", "2.1");
  }

  @Test
  @Tag("words")
  void eachPartIsASentence() {
    reads(van, HOT, FULL);
    ridge.stopBroker();
    run(3);
    assertThat(rows().get(0))
        .containsEntry("what", name(van) + " has 2.1 % of its disk left.")
        .containsEntry("why", name(van) + " is at 96 °C. Check its fan, or switch it off.")
        .containsEntry(
            "why_parts", List.of("", name(van) + " is at 96 °C. Check its fan, or switch it off."))
        .containsEntry(
            "next",
            "Delete files that are no longer needed there. To delete files of root or other"
                + " users, log in or use a root script.");
    assertThat(rows().get(1))
        .containsEntry("why", "The link reports: connection refused.")
        .extractingByKey("what", STRING)
        .isEqualTo("hut-1, hut-2 and hut-3 are cut off because the link ridge is down.");
  }

  @Test
  void aMachineThatTakesTasksIsAskedToCleanItself() {
    NodeProfile.Action clean =
        new NodeProfile.Action(new ActionName("clean-spool"), "", List.of(), false, false);
    van.profile = Optional.of(new NodeProfile(new TreeMap<>(), "auto", "", List.of(clean), false));
    van.restart();
    reads(van, FULL);
    run(2);
    assertThat(only())
        .containsEntry("who", "you")
        .containsEntry("command", "echofield task add clean-spool --on " + name(van));
  }

  @ParameterizedTest
  @CsvSource({
    "load1, run-command, echofield run --on NODE -- top -bn1",
    "web_stopped, restart, echofield task add restart --on NODE --param service=NAME"
  })
  void adviceNeedsNoLoginOnAMachineThatTakesTheOrder(String reading, String order, String command) {
    reads(van, new Reading(reading, 17_000, HealthState.DEGRADED));
    run(2);
    assertThat(only()).doesNotContainKey("command");

    NodeProfile.Action action =
        new NodeProfile.Action(new ActionName(order), "", List.of(), false, false);
    van.profile = Optional.of(new NodeProfile(new TreeMap<>(), "auto", "", List.of(action), false));
    van.restart();
    run(2);
    assertThat(only()).containsEntry("command", command.replace("NODE", name(van)));
  }

  @Test
  void aSuggestedCommandNeverContainsUntrustedText() {
    Author other = van.author();
    NodeNames names = new NodeNames(base.author(), List.of(other), any -> "x; rm -rf ~");
    assertThat(names.forCommand(other)).isEqualTo(other.toString());
  }

  @Test
  void oneReadingOfManyIsOneProblemAndTheirOtherProblemsStayApart() {
    huts.forEach(node -> reads(node, FULL));
    outside.add(ProblemCode.BROKER_PORT_HIDDEN.reason().with("port", 8883));
    run(2);
    assertThat(rows())
        .extracting(row -> row.get("code"))
        .containsExactly("broker-port-hidden", "disk-low");
    assertThat((List<?>) rows().get(1).get("nodes")).hasSize(3);
  }

  @Test
  void thisNodeAndMachinesWithFurtherProblemsAreNotGrouped() {
    huts.forEach(node -> reads(node, FULL));
    reads(base, FULL);
    reads(van, FULL, WEB_DOWN);
    run(2);
    assertThat(brief())
        .containsExactlyInAnyOrder(
            "disk-low [base] you",
            "disk-low [van] on-site",
            "disk-low [hut-1, hut-2, hut-3] on-site");
  }

  @Test
  void aFillingHeapIsNotBlamedOnTasksIfFewWait() {
    van.reportUsage(Resource.HEAP, 80);
    run(2);
    assertThat(only()).containsEntry("code", "heap-high");
    assertThat(only().toString()).doesNotContain("waiting");
  }
}
