package io.echofield.swarmkit.tools.it.laboratory;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The simulator as a user runs it. */
@Needs.Time
class SimIT extends InLab {
  private static final int SCHEDULES = Sizes.of("sim.schedules", 6, 200);
  private static final int STORIES = Sizes.of("sim.stories", 2, 200);
  private static final long CAMPAIGN_SECONDS_MAX = 600;

  @Test
  @Campaign
  void everyInvariantHoldsInEveryScenario() throws Exception {
    AnswerFields campaign = campaign("--random", SCHEDULES);

    assertThat(campaign.number("statements")).isGreaterThan(SCHEDULES * 600L);
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"healing", "alarms"})
  @Campaign
  void everyInvariantHoldsInEveryFleet(String story) throws Exception {
    campaign(story, STORIES);
  }

  /** Runs schedules that must all pass. The output names the seed of each that fails. */
  private AnswerFields campaign(String what, int schedules) throws Exception {
    String seeds = Sizes.firstSeed() + ".." + (Sizes.firstSeed() + schedules - 1);
    Lab.Result result =
        lab.runLong(CAMPAIGN_SECONDS_MAX, "sim", "run", what, "--seeds", seeds, "-o", "json");

    assertThat(result.exit()).as("seeds %s: %s%s", seeds, result.out(), result.err()).isZero();
    AnswerFields campaign = result.json();
    assertThat(campaign.number("schedules")).isEqualTo(schedules);
    assertThat(campaign.number("failed")).isZero();
    assertThat(campaign.docs("failures")).isEmpty();
    return campaign;
  }

  @Test
  void aScenarioThatFailsSaysWhyAndHowToRunItAgain() throws Exception {
    Path file = folder.resolve("mine.sim");
    Files.writeString(file, "cell c\nnode a on c\nstart all\nexpect task nothing done within 5s\n");
    Lab.Result result = lab.run("sim", "run", file.toString(), "--seeds", "4..5");
    assertThat(result.exit()).isEqualTo(1);
    assertThat(result.out())
        .contains("there is no such task", "repeat: echofield sim replay " + file + " --seed 4\n")
        .contains("2 schedules", "2 failed");
  }

  @Test
  void anInvalidScenarioIsRefusedWithItsLine() throws Exception {
    Path file = folder.resolve("mine.sim");
    Files.writeString(file, "cell c\nnode a on c\nstart all\nwait 1s\nb adds noop for a\n");
    Lab.Result result = lab.run("sim", "run", file.toString());
    assertThat(result.exit()).isEqualTo(64);
    assertThat(result.err()).contains(file + ":5: \"b adds noop for a\": there is no node \"b\"");
  }

  /** What was done and what came of it, with the names that the scenario gives. */
  @Test
  void aScenarioIsPrintedStepByStep() throws Exception {
    Lab.Result told = lab.run("sim", "replay", "any-taker");
    assertThat(told.exit()).as(told.out() + told.err()).isZero();
    assertThat(told.out())
        .contains("> crash gate\n", "> expect runs two 2\n")
        .containsOnlyOnce("carries out one in term 1")
        .containsPattern("(?s)carries out two in term 1.*carries out two in term 1");
    Lab.Result again = lab.run("sim", "replay", "any-taker", "-o", "json");
    assertThat(told.out()).endsWith("trace " + again.json().text("trace") + "\n");
  }

  @Test
  void aCellsRunReportsTheCostOfNewEntriesAndDrawsTheirSpread() throws Exception {
    Path page = folder.resolve("cells.html");
    Lab.Result result =
        lab.run(
            "sim",
            "run",
            "cells",
            "--nodes",
            "60",
            "--cell",
            "10",
            "--report",
            page.toString(),
            "-o",
            "json");
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(result.json().number("cells")).isEqualTo(6);
    assertThat(result.json().number("converged_ms")).isPositive();
    assertThat(result.json().number("heap_bytes_per_node")).isPositive();
    assertThat(Files.readString(page))
        .contains("<title>60 nodes in cells, seed 1</title>", "<td>cell-5</td>")
        .contains("60 nodes in 6 cells, 4 hops: 50 tasks everywhere after")
        .containsPattern("points=\"90\\.0,[0-9.]+ ([0-9.]+,[0-9.]+ ){3,}");
  }

  @Test
  void aScheduleDrawsHowItsNodesConverged() throws Exception {
    Path page = folder.resolve("day.html");
    Lab.Result result = lab.run("sim", "run", "partition", "--report", page.toString());
    assertThat(result.exit()).as(result.out() + result.err()).isZero();
    assertThat(Files.readString(page))
        .contains("<title>Scenario partition, seed 1</title>", "every invariant held")
        .containsPattern("points=\"90\\.0,[0-9.]+ ([0-9.]+,[0-9.]+ ){3,}");
  }
}
