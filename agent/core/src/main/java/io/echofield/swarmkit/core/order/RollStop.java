package io.echofield.swarmkit.core.order;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.TaskView;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Formats and parses the note that stops a rollout (G-3), and the causes that nodes act on.
 *
 * @param number the sequence number of this stop within the rollout; used because clocks may be
 *     wrong
 * @param cause the human-readable reason
 */
public record RollStop(int number, String cause) {
  /** Prefix of the notes that resume a stopped rollout. */
  public static final String CONTINUED_PREFIX = "continued ";

  private static final Pattern NOTE_PATTERN =
      Pattern.compile("stopped ([0-9]{1,9}): (.*)", Pattern.DOTALL);

  /** A reason for stopping a rollout that refers to a specific machine. */
  public enum Cause {
    FAILED("it failed on ", ""),
    EXPIRED("it expired before the turn of ", ""),
    SILENT("", " fell silent"),
    UNTRIED("", " would run an untried text of the script");

    private final String prefix;
    private final String suffix;

    Cause(String prefix, String suffix) {
      this.prefix = prefix;
      this.suffix = suffix;
    }

    public String of(String machine) {
      return prefix + machine + suffix;
    }

    public boolean matches(String cause) {
      return cause.startsWith(prefix) && cause.endsWith(suffix);
    }
  }

  public String note() {
    return "stopped " + number + ": " + cause;
  }

  /** Parses a stop note; empty for any other note. */
  public static Optional<RollStop> of(String note) {
    return Optional.of(NOTE_PATTERN.matcher(note))
        .filter(Matcher::matches)
        .map(found -> new RollStop(Integer.parseInt(found.group(1)), found.group(2)));
  }

  /** Whether a group's rollout was stopped by a failed task and has not been resumed. */
  public static boolean isStoppedByFailure(TaskView head) {
    return head.remarks().stream()
        .map(Entry::noteText)
        .filter(text -> of(text).isPresent() || text.startsWith(CONTINUED_PREFIX))
        .reduce((earlier, later) -> later)
        .flatMap(RollStop::of)
        .filter(stop -> Cause.FAILED.matches(stop.cause()))
        .isPresent();
  }
}
