package io.echofield.swarmkit.feature.transfer.model;

import io.echofield.swarmkit.core.text.Texts;
import java.time.Instant;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the texts about transfers that programs act on. Released nodes write and parse
 * them too, so their words must not change.
 */
public final class TransferTexts {
  /** The cancel reason used when a fetched path turns out to be a folder. */
  public static final String CANCELLED_AS_FOLDER = "it is a folder";

  /** The error message for a path that is relative or not normalised. */
  public static final String BAD_PATH = "a path begins with / and has no . or .. in it";

  /** Prefix of a task's output when its machine has deleted the rest of the output. */
  public static final String NOT_KEPT = "(the rest was not kept)\n";

  private static final String IS_FOLDER = " is no ordinary file;";
  private static final String IS_ACCEPTED_FOLDER = " is a folder;";
  private static final String REPLACED = "replaced by the later put ";
  private static final String LEFT_OUT = "\nLeft out: ";
  private static final Pattern MODE = Pattern.compile(".*, mode ([0-7]{3})\\)");
  private static final Pattern MODIFIED = Pattern.compile(".*, modified (\\S+), mode ...\\)");

  /** Why a fetch has failed or was cancelled. */
  public enum Cause {
    FOLDER,
    CANCELLED_AS_FOLDER,
    OTHER
  }

  private TransferTexts() {}

  public static Cause cause(String reason) {
    if (reason.contains(IS_FOLDER) || reason.contains(IS_ACCEPTED_FOLDER)) {
      return Cause.FOLDER;
    }
    return reason.equals(CANCELLED_AS_FOLDER) ? Cause.CANCELLED_AS_FOLDER : Cause.OTHER;
  }

  /** Returns the error message for reading a folder as a file. */
  public static String folder(String path) {
    return path + IS_FOLDER + " see it with: echofield file list NODE PATH";
  }

  /** Returns the error message for using an accepted folder itself as a file. */
  public static String acceptedFolder(String path) {
    return path + IS_ACCEPTED_FOLDER + " name a file in it";
  }

  /** Returns the result text of a put that was superseded by a later put. */
  public static String replacedBy(String later) {
    return REPLACED + later;
  }

  public static boolean isReplaced(String result) {
    return result.startsWith(REPLACED);
  }

  /** Returns the attributes of a fetched file, for {@link #summary}. */
  public static String attributes(Instant modified, int mode) {
    return Texts.format(", modified %s, mode %03o", modified, mode);
  }

  /** Returns the size and attribute suffix of a fetch result. Fetched texts have no attributes. */
  public static String summary(long bytes, String attributes) {
    return " (" + Texts.size(bytes) + attributes + ")";
  }

  /** Returns the octal mode in the result of a fetch, or an empty string. */
  static String modeIn(String result) {
    return group(MODE, result);
  }

  /** Returns the modification time in the result of a fetch, or an empty string. */
  static String modifiedIn(String result) {
    return group(MODIFIED, result);
  }

  private static String group(Pattern pattern, String text) {
    Matcher found = pattern.matcher(text);
    return found.matches() ? found.group(1) : "";
  }

  /**
   * Returns the placeholder line for output that the machine's owner does not allow to be fetched.
   */
  public static String leftOut(String why) {
    return LEFT_OUT + why + "\n";
  }

  public static boolean hasLeftOut(String output) {
    return output.contains(LEFT_OUT);
  }

  public static boolean isNotKept(String output) {
    return output.startsWith(NOT_KEPT);
  }
}
