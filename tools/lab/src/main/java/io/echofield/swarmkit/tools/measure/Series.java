package io.echofield.swarmkit.tools.measure;

/** Identifies a series of measurements by workload, system and metric. */
public record Series(String workload, String side, Metric metric) {
  @Override
  public String toString() {
    return workload + ", " + metric.name() + ", " + side;
  }
}
