package io.echofield.swarmkit.tools.measure;

/** A measured quantity: its name, its unit, and whether higher or lower is better. */
public record Metric(String name, String unit, Better better) {
  /** The direction in which a metric improves. */
  public enum Better {
    HIGHER,
    LOWER
  }

  boolean reaches(double value, double goal) {
    return better == Better.HIGHER ? value >= goal : value <= goal;
  }
}
