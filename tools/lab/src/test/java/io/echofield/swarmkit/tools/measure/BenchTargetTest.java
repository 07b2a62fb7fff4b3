package io.echofield.swarmkit.tools.measure;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class BenchTargetTest {
  private static final Metric RATE = new Metric("rate", "entries/s", Metric.Better.HIGHER);
  private static final Metric TIME = new Metric("time", "s", Metric.Better.LOWER);
  private static final Series OURS = new Series("one", Trial.OURS, RATE);
  private static final Series A = new Series("one", "a", RATE);
  private static final Series B = new Series("one", "b", RATE);

  private static Samples samples(double value) {
    return new Samples(List.of(value));
  }

  @Test
  void theBestBaselineIsTheOneThatCounts() {
    Map<Series, Samples> measured = Map.of(OURS, samples(80), A, samples(100), B, samples(50));
    assertThat(BenchTarget.relative(0.7, OURS, A, B).evaluate(measured).value()).isEqualTo(0.8);
    assertThat(BenchTarget.relative(0.7, OURS, A, B).evaluate(measured).met()).isTrue();
    assertThat(BenchTarget.relative(0.9, OURS, A, B).evaluate(measured).met()).isFalse();
  }

  @Test
  void whereLessIsBetterTheLowestBaselineCountsAndTheGoalIsAMaximum() {
    Series ours = new Series("open", Trial.OURS, TIME);
    Series a = new Series("open", "a", TIME);
    Series b = new Series("open", "b", TIME);
    Map<Series, Samples> measured = Map.of(ours, samples(3), a, samples(2), b, samples(6));
    assertThat(BenchTarget.relative(1.5, ours, a, b).evaluate(measured).value()).isEqualTo(1.5);
    assertThat(BenchTarget.relative(1.5, ours, a, b).evaluate(measured).met()).isTrue();
    assertThat(BenchTarget.absolute(2, ours).evaluate(measured).met()).isFalse();
    assertThat(BenchTarget.absolute(3, ours).evaluate(measured).met()).isTrue();
  }

  @Test
  void aTargetDescribesItsGoal() {
    Series many = new Series("many", Trial.OURS, RATE);
    assertThat(BenchTarget.relative(0.7, OURS, A).text()).isEqualTo("one, rate: at least 0.7 x a");
    assertThat(BenchTarget.relative(10, many, A, B).text())
        .isEqualTo("many, rate: at least 10 x the best of a, b (one)");
    assertThat(BenchTarget.absolute(2, new Series("open", Trial.OURS, TIME)).text())
        .isEqualTo("open, time: at most 2 s");
  }
}
