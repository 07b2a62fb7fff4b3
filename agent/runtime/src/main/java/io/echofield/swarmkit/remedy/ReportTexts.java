package io.echofield.swarmkit.remedy;

/**
 * Writes and reads the words by which a task's result shows that its machine has a report to fetch.
 * Released nodes look for them, so they must not change.
 */
public final class ReportTexts {
  /** Begins the name of a report's file. */
  public static final String FILE_PREFIX = "diagnostics-";

  private ReportTexts() {}

  /** Returns the beginning of the result of a restart, before which a report is saved. */
  public static String restarted(String service) {
    return "restarted " + service;
  }

  /** Whether a result or note may be about an action that wrote a report. */
  public static boolean suggestsReport(String text) {
    return text.contains("/" + FILE_PREFIX) || text.contains("restart");
  }
}
