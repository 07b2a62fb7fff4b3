package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of one check.
 *
 * @param what the subject of the check, such as {@code data folder}
 * @param found the finding, as one phrase
 * @param next what to do; empty if all is well
 * @param command the command that carries out the next step, or empty
 * @param independent whether a full disk or a lost link cannot explain the finding
 */
public record Diagnosis(
    String what, Verdict verdict, String found, String next, String command, boolean independent) {
  public Diagnosis(String what, Verdict verdict, String found, String next, String command) {
    this(what, verdict, found, next, command, false);
  }

  /** Result of a check. */
  public enum Verdict {
    /** The check passed. */
    OK,
    /** The check passed, but there is something to note. */
    NOTE,
    /** The user must fix something. */
    FIX;

    public String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public static Diagnosis ok(String what, String found) {
    return new Diagnosis(what, Verdict.OK, found, "", "");
  }

  static Diagnosis note(String what, String found, String next, String command) {
    return new Diagnosis(what, Verdict.NOTE, found, next, command);
  }

  public static Diagnosis fix(String what, String found, String next, String command) {
    return new Diagnosis(what, Verdict.FIX, found, next, command);
  }

  Diagnosis withIndependent(boolean value) {
    return new Diagnosis(what, verdict, found, next, command, value);
  }

  /**
   * Adds the diagnoses to a {@code doctor} document. The exit code signals failure if any needs a
   * fix.
   */
  public static ApiAnswer answer(Row document, List<Diagnosis> diagnoses) {
    boolean good = diagnoses.stream().noneMatch(diagnosis -> diagnosis.verdict == Verdict.FIX);
    document.with("good", good).with("exams", diagnoses.stream().map(Diagnosis::document).toList());
    return new ApiAnswer(good ? Exit.OK : Exit.FAILED, document);
  }

  /** Returns the result as a part of {@code echofield.doctor/1}. */
  public Map<String, Object> document() {
    return new Row()
        .with("what", what)
        .with("verdict", verdict.word())
        .with("found", found)
        .with("next", next)
        .with("command", command);
  }
}
