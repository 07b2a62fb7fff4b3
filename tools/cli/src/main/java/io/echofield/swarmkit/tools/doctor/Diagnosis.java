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
 * @param what one or two words: {@code data folder}
 * @param found the finding, as one phrase
 * @param next what to do; empty if all is well
 * @param command the command for that, or empty
 * @param independent whether a full disk or a lost link cannot explain the finding
 */
public record Diagnosis(
    String what, Verdict verdict, String found, String next, String command, boolean independent) {
  public Diagnosis(String what, Verdict verdict, String found, String next, String command) {
    this(what, verdict, found, next, command, false);
  }

  /** Result of a check. */
  public enum Verdict {
    /** All is well. */
    OK,
    /** It works, but the user may want to know something. */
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

  /** Ends a document of {@code doctor} with the results. It fails if the user must fix one. */
  public static ApiAnswer answer(Row document, List<Diagnosis> exams) {
    boolean good = exams.stream().noneMatch(exam -> exam.verdict == Verdict.FIX);
    document.with("good", good).with("exams", exams.stream().map(Diagnosis::document).toList());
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
