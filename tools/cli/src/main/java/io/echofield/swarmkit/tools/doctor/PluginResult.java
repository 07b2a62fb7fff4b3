package io.echofield.swarmkit.tools.doctor;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The output of a monitoring plugin: one line with performance data after a bar, and an exit code.
 *
 * <p>Source: Monitoring Plugins Development Guidelines, "Plugin Output" and "Performance data".
 */
public final class PluginResult {
  /** States that monitoring systems know. */
  public enum State {
    OK(0),
    WARNING(1),
    CRITICAL(2),
    UNKNOWN(3);

    private final int exit;

    State(int exit) {
      this.exit = exit;
    }

    public int exit() {
      return exit;
    }
  }

  private final Optional<AlertRange> warning;
  private final Optional<AlertRange> critical;
  private final StringBuilder performanceData = new StringBuilder();

  /** Starts a result that is judged by the user's thresholds. */
  public PluginResult(Optional<AlertRange> warning, Optional<AlertRange> critical) {
    this.warning = warning;
    this.critical = critical;
  }

  /** Adds performance data. {@code value}: in the form {@code value[unit];warn;crit;min;max}. */
  public void addData(String label, String value) {
    performanceData
        .append(' ')
        .append(label.replaceAll("[^A-Za-z0-9_.-]", "_"))
        .append('=')
        .append(value);
  }

  /** Adds a non-negative count as performance data, without thresholds. */
  public void addCount(String label, long value) {
    addData(label, value + ";;;0");
  }

  /**
   * Adds the checked value as performance data, with an optional maximum {@code max}. Returns its
   * state according to the thresholds, or {@code defaultState} if there are none.
   */
  public State evaluate(String label, long value, String max, State defaultState) {
    String ranges =
        warning.map(AlertRange::text).orElse("") + ";" + critical.map(AlertRange::text).orElse("");
    addData(label, value + ";" + ranges + ";0" + (max.isEmpty() ? "" : ";" + max));
    Predicate<AlertRange> alerts = range -> range.raisesAlert(BigDecimal.valueOf(value));
    if (warning.isEmpty() && critical.isEmpty()) {
      return defaultState;
    } else if (critical.filter(alerts).isPresent()) {
      return State.CRITICAL;
    }
    return warning.filter(alerts).isPresent() ? State.WARNING : State.OK;
  }

  /**
   * Returns the line. Replaces characters of the text that would end the line or start the
   * performance data.
   */
  public String line(String service, State state, String text) {
    String plain = text.replace('|', '/').replaceAll("\\s+", " ").strip();
    return service
        + " "
        + state
        + ": "
        + plain
        + (performanceData.isEmpty() ? "" : " |" + performanceData);
  }
}
