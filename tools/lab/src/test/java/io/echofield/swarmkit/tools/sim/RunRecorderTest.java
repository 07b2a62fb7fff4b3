package io.echofield.swarmkit.tools.sim;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A page has the same numbers as the run that it describes. */
class RunRecorderTest {
  private static final Scenario DAY =
      Scenario.of(
          "day",
          "cell c\nnode a on c\nnode b on c\nstart all\nwait 5s\na adds noop for b\nwait 1m");

  /** Lets time pass after the scenario, in which nodes continue to send beacons. */
  private static final class Lingers extends Checker {
    @Override
    public int invariant() {
      return 0;
    }

    @Override
    public void afterSuccess() {
      simulation().swarm().run(3_600_000);
    }
  }

  private final SimRun runner =
      new SimRun(() -> List.of(new Lingers()), Tamper.NONE, VirtualSettings::withRealKeys);

  @Test
  @Needs.Time
  @Gate
  void thePictureEndsWhenTheResultIsTaken() {
    SimRun.Result result = runner.run(DAY);
    assertThat(RunRecorder.createReport(DAY, runner, "The only one"))
        .contains("<title>Scenario day, seed 1</title>", "every invariant held")
        .contains("<p>The only one. Time and bytes cover")
        .contains(result.line(), "65.000 s of virtual time")
        .contains(">60 s</text>")
        .doesNotContain(" min</text>")
        .contains(all(result.bytes()))
        .contains(Texts.format("%,d in the end", result.bytes()));
  }

  @Test
  @Needs.Time
  @Gate
  void observingARunDoesNotChangeIt() {
    SimRun.Result pictured =
        runner.run(
            DAY,
            new SimRun.RunListener() {
              private Sampler sampler;

              @Override
              public void onStart(Simulation simulation) {
                sampler = new Sampler(simulation.swarm(), 100);
              }

              @Override
              public void onEnd() {
                sampler.end();
              }
            });
    assertThat(pictured).isEqualTo(runner.run(DAY));
  }

  @Test
  @Needs.Time
  void theBytesOfAllCellsEqualTheBytesOfTheirNodes() {
    CellsRun.Options options = new CellsRun.Options(20, 5, CellsRun.Shape.RING, 4, 1);
    CellsRun run = new CellsRun(options, true);
    CellsRun.Result result = run.run();
    CellsRun.Result unseen = new CellsRun(options, false).run();
    assertThat(result.bytesPerNode()).isEqualTo(unseen.bytesPerNode());
    assertThat(result.convergedMillis()).isEqualTo(unseen.convergedMillis());
    assertThat(run.page(result))
        .contains("are measured from the creation of the tasks")
        .contains(all(Math.round(result.bytesPerNode() * options.nodes())))
        .contains("Missing entries, summed over all nodes: 0 at first, ")
        .contains("most, 0 in the end");
  }

  private static String all(long bytes) {
    return Texts.format("<th>all cells</th><th>%,d</th>", bytes);
  }
}
