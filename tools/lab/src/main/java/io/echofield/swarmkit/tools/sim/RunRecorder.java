package io.echofield.swarmkit.tools.sim;

import java.util.ArrayList;
import java.util.List;

/** Samples a run until the end of its scenario, and creates an HTML report of it. */
public final class RunRecorder implements SimRun.Onlooker {
  private static final long EVERY_MILLIS = 1_000;
  private static final String ABOUT =
      "Time and bytes cover the scenario from start to end; the checks that run afterwards"
          + " are excluded.";

  private Sampler sampler;
  private Sampler.Seen seen;

  private RunRecorder() {}

  /**
   * Runs a scenario once more and returns its page.
   *
   * @param which describes the seed among all seeds
   */
  public static String of(Scenario scenario, SimRun runner, String which) {
    RunRecorder picture = new RunRecorder();
    SimRun.Result result = runner.run(scenario, picture);
    List<String> text = new ArrayList<>();
    result.violations().forEach(violation -> text.add(violation.line()));
    if (result.passed()) {
      text.add("every invariant held");
    }
    text.add(result.line());
    text.add("");
    text.addAll(scenario.text().lines().toList());
    String title = "Scenario " + scenario.name() + ", seed " + scenario.seed();
    return SimReport.html(title, which + ". " + ABOUT, picture.seen, text);
  }

  @Override
  public void begins(Simulation simulation) {
    sampler = new Sampler(simulation.swarm(), EVERY_MILLIS);
  }

  @Override
  public void ends() {
    seen = sampler.end();
  }
}
