package io.echofield.swarmkit.tools.measure;

import java.util.Comparator;
import java.util.List;
import java.util.Map;

/**
 * A goal of a benchmark: a multiple of the best baseline, or a number. The report shows whether it
 * was reached; a missed target is not a failure.
 *
 * @param ours the series to compare
 * @param baselines the baselines of one workload, of which the best median is used; empty if the
 *     goal is an absolute value
 * @param goal a minimum or a maximum, depending on the metric of {@code ours}
 */
public record BenchTarget(Series ours, List<Series> baselines, double goal) {
  public BenchTarget {
    baselines = List.copyOf(baselines);
  }

  /** Returns a target that is a multiple of the best baseline. */
  public static BenchTarget relative(double goal, Series ours, Series... baselines) {
    return new BenchTarget(ours, List.of(baselines), goal);
  }

  /** Returns a target with an absolute value. */
  public static BenchTarget absolute(double goal, Series ours) {
    return new BenchTarget(ours, List.of(), goal);
  }

  /** Evaluates the target, using the median ratio or absolute value over all rounds. */
  Result evaluate(Map<Series, Samples> measured) {
    Samples mine = measured.get(ours);
    double value =
        baselines.isEmpty() ? mine.median() : mine.dividedBy(measured.get(best(measured))).median();
    return new Result(this, value, ours.metric().reaches(value, goal));
  }

  private Series best(Map<Series, Samples> measured) {
    Comparator<Series> byMedian = Comparator.comparingDouble(s -> measured.get(s).median());
    boolean higher = ours.metric().better() == Metric.Better.HIGHER;
    return baselines.stream().max(higher ? byMedian : byMedian.reversed()).orElseThrow();
  }

  /** Formats the target: {@code 1 writer, acknowledged: at least 0.7 x raw append}. */
  public String text() {
    Metric metric = ours.metric();
    String bound = metric.better() == Metric.Better.HIGHER ? "at least " : "at most ";
    String suffix = baselines.isEmpty() ? " " + metric.unit() : " x " + baselineText();
    return ours.workload() + ", " + metric.name() + ": " + bound + NumberText.of(goal) + suffix;
  }

  private String baselineText() {
    List<String> names = baselines.stream().map(Series::side).toList();
    String text = names.size() == 1 ? names.getFirst() : "the best of " + String.join(", ", names);
    String workload = baselines.getFirst().workload();
    return workload.equals(ours.workload()) ? text : text + " (" + workload + ")";
  }

  /** A target and its result. */
  public record Result(BenchTarget target, double value, boolean met) {}
}
