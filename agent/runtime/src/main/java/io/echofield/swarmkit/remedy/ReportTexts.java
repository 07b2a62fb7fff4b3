package io.echofield.swarmkit.remedy;

/**
 * Formats and recognises the phrases in a task result that indicate a diagnostics report. Released
 * nodes match these phrases, so they must not change.
 */
public final class ReportTexts {
  /** Prefix of a report's file name. */
  public static final String FILE_PREFIX = "diagnostics-";

  private ReportTexts() {}

  /**
   * Returns the prefix of a restart's result. It implies a report, because diagnostics are saved
   * before a restart.
   */
  public static String restarted(String service) {
    return "restarted " + service;
  }

  /** Whether a result or note may be about an action that wrote a report. */
  public static boolean suggestsReport(String text) {
    return text.contains("/" + FILE_PREFIX) || text.contains("restart");
  }
}
