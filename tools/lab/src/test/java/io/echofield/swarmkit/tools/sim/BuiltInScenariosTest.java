package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import io.echofield.swarmkit.tools.sim.check.Checkers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The built-in scenarios pass, and their logs have not changed. After an intended change of the
 * core, {@code -Dechofield.golden.write=true} records the new logs.
 */
class BuiltInScenariosTest {
  private static final Path GOLDEN = Path.of("src/test/resources/sim");

  /** The last two take longer than all others together. */
  static Stream<String> names() {
    int count = BuiltInScenarios.NAMES.size();
    return BuiltInScenarios.NAMES.stream().limit(Sizes.shortened(count - 2, count));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("names")
  @Shortened
  @Needs.Time
  @Gate
  void eachScenarioRunsAsItDidBefore(String name) throws IOException {
    Scenario scenario = BuiltInScenarios.scenario(name).orElseThrow();
    BuiltInScenarios.LoggedRun run =
        BuiltInScenarios.runLogged(scenario, SimRun.withRealKeys(Checkers::all));
    assertThat(run.result().violations()).isEmpty();
    compare(GOLDEN.resolve(name + ".log"), run.log());
  }

  /** Frames are 7 bytes longer then. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(strings = {"radio", "meshtastic-2"})
  @Shows("F-21")
  @Needs.Time
  @Gate
  void encryptedFramesFitARadio(String name) {
    Scenario plain = BuiltInScenarios.scenario(name).orElseThrow();
    Scenario encrypted =
        Scenario.of(name, plain.text().replace("start all", "encrypted\nstart all"));
    SimRun runner = SimRun.withRealKeys(Checkers::all);
    SimRun.Result result = runner.run(encrypted);
    assertThat(result.violations()).isEmpty();
    assertThat(result.trace()).isNotEqualTo(runner.run(plain).trace());
  }

  @Seeded({1, 2})
  @Needs.Time
  @Gate
  void aSeedGivesTheSameRunTwiceAndAsBefore(long seed) throws IOException {
    SimRun runner = SimRun.withRealKeys(Checkers::all);
    Scenario schedule = Schedule.of(seed, Schedule.Nodes.exactly(4), 60);
    SimRun.Result first = runner.run(schedule);
    assertThat(runner.run(Schedule.of(seed, Schedule.Nodes.exactly(4), 60))).isEqualTo(first);
    compare(GOLDEN.resolve("seed-" + seed + ".trace"), List.of(first.trace()));
  }

  @Test
  @Needs.Time
  @Gate
  void otherSeedsGiveOtherRuns() {
    assertThat(Schedule.of(1, Schedule.Nodes.exactly(4), 60).all())
        .isNotEqualTo(Schedule.of(2, Schedule.Nodes.exactly(4), 60).all());
  }

  @Test
  @Needs.Time
  void aScheduleCanBePrintedAndReadAgain() {
    Scenario schedule = Schedule.of(3, Schedule.Nodes.exactly(4), 20);
    Scenario read = Scenario.of("read", schedule.text());
    assertThat(read.all()).isEqualTo(schedule.all());
    assertThat(read.seed()).isEqualTo(schedule.seed());
    SimRun runner = SimRun.withRealKeys(Checkers::all);
    assertThat(runner.run(read)).isEqualTo(runner.run(schedule));
  }

  private static void compare(Path golden, List<String> lines) throws IOException {
    if (Boolean.getBoolean("echofield.golden.write")) {
      Files.write(golden, lines);
    }
    assertThat(lines).isEqualTo(Files.readAllLines(golden));
  }
}
