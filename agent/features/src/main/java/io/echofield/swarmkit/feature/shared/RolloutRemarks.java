package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.record.MemberAnswer;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.Body;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes and reads the detail of a machine's answer to shared settings. Released nodes parse these
 * phrases, so their wording must never change (S-4). Has no side effects.
 */
public final class RolloutRemarks {
  /** The first remark about settings whose rules are enabled by {@code accept.repairs}. */
  public static final String REPAIRS = "accepted repairs run";

  /**
   * Marker that starts the detail if the settings have scripts or schedules. Without it, 0.4.0
   * reports that the machine lacks them.
   */
  private static final String READ_ALL_MARKER = "scripts and schedules read";

  private static final String LACKS = "lacks ";
  private static final String SCRIPT = "the script ";
  private static final String SEPARATOR = "; ";
  private static final String TRUNCATION_SUFFIX = "..; echofield config check there has the rest";

  private RolloutRemarks() {}

  /**
   * Returns the remark that a machine has seen the settings which are masked for releases before
   * this one.
   */
  public static String readMasked(String release) {
    return "settings of " + release + " read";
  }

  /** Returns the remark that a machine accepts none of the shared scripts and schedules. */
  public static String allRejected(List<ActionName> scripts, boolean schedules, String why) {
    List<String> all = new ArrayList<>(scripts.stream().map(name -> SCRIPT + name).toList());
    if (schedules) {
      all.add("the schedules");
    }
    return LACKS + String.join(", ", all) + ": " + why;
  }

  /** Returns the remark that a machine does not accept one script. */
  public static String scriptRejected(ActionName script, String why) {
    return SCRIPT + script + " is left out: " + why;
  }

  /** Returns the answer of a machine that has applied the settings. */
  static MemberAnswer applied(boolean hasLines, List<String> remarks) {
    Stream<String> marks = hasLines ? Stream.of(READ_ALL_MARKER) : Stream.empty();
    return new MemberAnswer(
        MemberAnswer.State.APPLIED,
        Stream.concat(marks, remarks.stream()).collect(Collectors.joining(SEPARATOR)));
  }

  /** Truncates an answer so that it fits into a note. */
  static MemberAnswer truncate(MemberAnswer answer) {
    int room = Body.TEXT_BYTES_MAX - (answer.state().word() + ": ").length();
    return Utf8.clip(answer.detail(), room).equals(answer.detail())
        ? answer
        : new MemberAnswer(
            answer.state(),
            Utf8.clip(answer.detail(), room - TRUNCATION_SUFFIX.length()) + TRUNCATION_SUFFIX);
  }

  /** Whether the answer shows that the machine's release read the shared scripts and schedules. */
  static boolean hasReadAll(MemberAnswer answer) {
    return phrases(answer).anyMatch(READ_ALL_MARKER::equals);
  }

  /** Whether the machine has applied a text without seeing the masked settings of a release. */
  static boolean skippedMasked(MemberAnswer answer, String release) {
    return answer.state() == MemberAnswer.State.APPLIED
        && phrases(answer).noneMatch(readMasked(release)::equals);
  }

  static boolean runsRepairs(MemberAnswer answer) {
    return phrases(answer).anyMatch(REPAIRS::equals);
  }

  /** Whether the machine reports that it rejected this script or all scripts. */
  static boolean rejectsScript(MemberAnswer answer, ActionName script) {
    return phrases(answer)
        .anyMatch(
            one -> one.startsWith(LACKS + SCRIPT) || one.startsWith(scriptRejected(script, "")));
  }

  /** Returns the answer's detail text without its machine-readable markers. */
  static String displayText(MemberAnswer answer) {
    return phrases(answer)
        .filter(one -> !List.of(READ_ALL_MARKER, REPAIRS).contains(one))
        .filter(one -> !one.matches(readMasked("[0-9.]+")))
        .collect(Collectors.joining(SEPARATOR));
  }

  private static Stream<String> phrases(MemberAnswer answer) {
    return Stream.of(answer.detail().split(SEPARATOR));
  }
}
