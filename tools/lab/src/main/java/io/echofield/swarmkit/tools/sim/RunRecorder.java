package io.echofield.swarmkit.tools.sim;

import java.util.ArrayList;
import java.util.List;

/** Samples a run until the end of its scenario, and creates an HTML report of it. */
public final class RunRecorder implements SimRun.RunListener {
  private static final long SAMPLE_INTERVAL_MILLIS = 1_000;
  private static final String REPORT_NOTE =
      "Time and bytes cover the scenario from start to end; the checks that run afterwards"
          + " are excluded.";

  private Sampler sampler;
  private Sampler.Recording recording;

  private RunRecorder() {}

  /**
   * Runs a scenario once more and returns its page.
   *
   * @param seedDescription explains why this seed was chosen for the report
   */
  public static String createReport(Scenario scenario, SimRun runner, String seedDescription) {
    RunRecorder recorder = new RunRecorder();
    SimRun.Result result = runner.run(scenario, recorder);
    List<String> text = new ArrayList<>();
    result.violations().forEach(violation -> text.add(violation.line()));
    if (result.passed()) {
      text.add("every invariant held");
    }
    text.add(result.line());
    text.add("");
    text.addAll(scenario.text().lines().toList());
    String title = "Scenario " + scenario.name() + ", seed " + scenario.seed();
    return SimReport.html(title, seedDescription + ". " + REPORT_NOTE, recorder.recording, text);
  }

  @Override
  public void onStart(Simulation simulation) {
    sampler = new Sampler(simulation.swarm(), SAMPLE_INTERVAL_MILLIS);
  }

  @Override
  public void onEnd() {
    recording = sampler.end();
  }
}
