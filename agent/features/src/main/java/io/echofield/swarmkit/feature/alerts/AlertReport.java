package io.echofield.swarmkit.feature.alerts;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.node.Senders;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.core.text.Texts;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Describes where alerts are sent and what blocks their delivery. Has no side effects. */
public final class AlertReport {
  /**
   * The test command, to be run on the sending node. The dashboard and {@code status} show it as
   * the next step.
   */
  private static final String TEST_COMMAND = ": echofield notices test";

  private AlertReport() {}

  /**
   * Returns where notices go: {@code notices go to ntfy at ntfy.example.org, 2 wait}.
   *
   * @param rows the result of {@link AlertDispatcher#rows}
   * @param senders other nodes that send alerts for this node's swarm
   */
  public static String text(List<Map<String, Object>> rows, Senders senders) {
    if (!rows.isEmpty()) {
      long waiting = longestQueue(rows);
      String verb = waiting == 1 ? " waits" : " wait";
      return "notices go to "
          + Texts.joinWithAnd(rows.stream().map(row -> String.valueOf(row.get("to"))).toList())
          + (waiting == 0 ? "" : ", " + waiting + verb);
    }
    String absent = senders.speakers().isEmpty() ? " (not reachable)" : "";
    return senders.preferReachable().isEmpty()
        ? "notices go to nobody"
        : "notices are sent by " + Texts.joinWithAnd(senders.preferReachable()) + absent;
  }

  /** Returns the length of the longest queue of any destination. */
  public static long longestQueue(List<Map<String, Object>> rows) {
    return rows.stream().mapToLong(row -> (Long) row.get("waiting")).max().orElse(0);
  }

  /** Returns a problem for each destination that needs attention. */
  public static List<Reason> problems(List<Map<String, Object>> rows) {
    return rows.stream()
        .filter(row -> row.get("needs_you").equals(true))
        .map(AlertReport::problem)
        .toList();
  }

  private static Reason problem(Map<String, Object> row) {
    long waiting = (Long) row.get("waiting");
    Reason reason =
        (row.get("refuses").equals(true) ? AlertProblem.NOTICES_REFUSED : AlertProblem.NOTICES_WAIT)
            .reason()
            .with("cause", String.valueOf(row.get("fault")));
    return waiting == 0 ? reason : reason.with("count", waiting);
  }

  /** Returns the problem of the dead man's switch, if it needs attention. */
  public static Optional<Reason> heartbeatProblem(Map<String, Object> row) {
    AlertProblem code =
        row.get("refuses").equals(true) ? AlertProblem.ALIVE_REFUSED : AlertProblem.ALIVE_MISSED;
    if (!row.get("needs_you").equals(true)) {
      return Optional.empty();
    }
    return Optional.of(code.reason().with("cause", String.valueOf(row.get("fault"))));
  }

  /** Returns a row of {@code notices test}. */
  static Map<String, Object> testRow(String to, boolean accepted, String answer) {
    return new Row().with("to", to).with("accepted", accepted).with("answer", answer);
  }

  /** Returns advice for fixing an error, including the command that tests the fix. */
  public static String advice(Map<String, Object> row, String setting) {
    return row.get("refuses").equals(true)
        ? "correct "
            + setting
            + " in the configuration, reload it (echofield agent reload), then test it"
            + TEST_COMMAND
        : "check the service and the network, then test it" + TEST_COMMAND;
  }
}
