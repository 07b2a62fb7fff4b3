package io.echofield.swarmkit.api.node;

import java.math.BigDecimal;

/**
 * Writes metrics in the text format of Prometheus, version 0.0.4.
 *
 * <p>Begin a family once, then add its samples. Not thread-safe.
 */
public final class MetricFamilies {
  private static final String COUNTER_SUFFIX = "_total";

  private final StringBuilder text = new StringBuilder();
  private String name = "";

  /** Begins a family. A name that ends in {@code _total} is a counter, any other a gauge. */
  public void beginFamily(String family, String help) {
    name = family;
    text.append("# HELP ").append(name).append(' ').append(help).append('\n');
    text.append("# TYPE ").append(name);
    text.append(name.endsWith(COUNTER_SUFFIX) ? " counter\n" : " gauge\n");
  }

  /** Adds a family with one sample. */
  void addSingleSample(String family, String help, long value) {
    beginFamily(family, help);
    sample(value);
  }

  /**
   * Adds a sample to the current family.
   *
   * @param labels alternating label names and values; a value may contain any characters
   */
  public void sample(long value, String... labels) {
    sample(BigDecimal.valueOf(value), labels);
  }

  /** Adds a decimal sample to the current family; see {@link #sample(long, String...)}. */
  void sample(BigDecimal value, String... labels) {
    text.append(name);
    for (int i = 0; i < labels.length; i += 2) {
      text.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"");
      text.append(escape(labels[i + 1])).append('"');
    }
    text.append(labels.length == 0 ? " " : "} ").append(decimal(value)).append('\n');
  }

  private static String decimal(BigDecimal value) {
    return value.stripTrailingZeros().toPlainString();
  }

  private static String escape(String value) {
    return value.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
  }

  @Override
  public String toString() {
    return text.toString();
  }
}
