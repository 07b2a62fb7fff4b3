package io.echofield.swarmkit.tools.measure;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one benchmark run.
 *
 * @param samples the samples of each series, in order of first measurement
 */
public record Measured(
    Benchmark benchmark,
    Values values,
    int rounds,
    Plan plan,
    Map<Series, Samples> samples,
    Load load) {

  /** The machine's one-minute load average before and after; negative if there is none. */
  public record Load(double before, double after) {}

  /** Returns the JSON document, with unrounded numbers. */
  public Map<String, Object> document() {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("name", benchmark.name());
    document.put("measures", benchmark.description());
    document.put("command", command());
    document.put("parameters", values.document());
    document.put("rounds", rounds);
    document.put("versions", plan.versions());
    document.put("not_measured", plan.missing());
    document.put("load_before", load.before());
    document.put("load_after", load.after());
    document.put("rows", rows());
    document.put(
        "targets", plan.targets().stream().map(t -> document(t.evaluate(samples))).toList());
    return document;
  }

  /** Returns the command that repeats the run, even if defaults change. */
  private String command() {
    StringBuilder command = new StringBuilder("echofield bench " + benchmark.name());
    command.append(" --rounds ").append(rounds);
    values
        .document()
        .forEach((name, value) -> command.append(" --").append(name).append(' ').append(value));
    return command.toString();
  }

  /** Returns all metrics of each workload; ours comes first, then the baselines. */
  private List<Map<String, Object>> rows() {
    List<Map<String, Object>> rows = new ArrayList<>();
    samples.keySet().stream()
        .map(s -> new Series(s.workload(), Trial.OURS, s.metric()))
        .distinct()
        .forEach(ours ->
            samples.keySet().stream()
                .filter(s -> s.metric().equals(ours.metric()))
                .filter(s -> s.workload().equals(ours.workload()))
                .forEach(s -> rows.add(row(s, ours))));
    return rows;
  }

  private Map<String, Object> row(Series series, Series ours) {
    Samples numbers = samples.get(series);
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("workload", series.workload());
    row.put("metric", series.metric().name());
    row.put("unit", series.metric().unit());
    row.put("side", series.side());
    row.put("median", numbers.median());
    row.put("min", numbers.min());
    row.put("max", numbers.max());
    if (!series.equals(ours) && samples.containsKey(ours) && numbers.median() != 0) {
      row.put("ours_ratio", samples.get(ours).dividedBy(numbers).median());
    }
    row.put("values", numbers.values());
    return row;
  }

  private static Map<String, Object> document(BenchTarget.Result reached) {
    Map<String, Object> document = new LinkedHashMap<>();
    document.put("target", reached.target().text());
    document.put("goal", reached.target().goal());
    document.put("reached", reached.value());
    document.put("met", reached.met());
    return document;
  }
}
