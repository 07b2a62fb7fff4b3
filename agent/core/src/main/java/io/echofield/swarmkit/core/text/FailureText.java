package io.echofield.swarmkit.core.text;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Writes and reads the reason why an attempt failed. The ledger stores no code, and released nodes
 * parse these texts, so their words must not change.
 *
 * @param subject the parameter, action or service that the text names; otherwise empty
 */
public record FailureText(Kind kind, String subject) {
  public static final String UNSUPPORTED = "unsupported";
  public static final String EXPIRED = "expired";
  public static final String OPEN_SWARM = "open swarm: nothing that others wrote is carried out";
  public static final String NO_ORDERS = "the setting accept.orders is not true";
  public static final String NO_SERVICE = "its configuration names no service";

  /** Prefix of the failure reason for an attempt whose outcome is unknown. */
  public static final String INTERRUPTED = "interrupted";

  private static final String NOT_COVERED = "refused: repairs=* does not cover ";

  /** The category of a failure text. The first matching kind applies. */
  public enum Kind {
    PARAMETER_MISSING("parameter (\\S+) is missing"),
    PARAMETER_NOT_LISTED("parameter (\\S+) must be one of.*"),
    PARAMETER_INVALID("parameter (\\S+) must .*"),
    PARAMETER_UNDECLARED("parameter (\\S+) is not declared here"),
    PARAMETER_REFUSED("parameter (\\S+) .+"),
    EXPIRED(FailureText.EXPIRED),
    OPEN_SWARM("open swarm.*"),
    STALE_EPOCH("stale epoch.*"),
    NO_MEMBER(".* is not a member"),
    UNSUPPORTED(FailureText.UNSUPPORTED),
    BY_SETTING("the setting accept\\.from_members.*"),
    NO_ORDERS(Pattern.quote(FailureText.NO_ORDERS)),
    NO_SERVICE(FailureText.NO_SERVICE),
    NOT_COVERED(Pattern.quote(FailureText.NOT_COVERED) + "(.*?)(?:: .*)?"),
    BAD_SCRIPT("its script is not run: .*"),
    LIMIT("refused: the limit of (\\S+) is .*"),
    NOT_CLEANED("refused to clean.*"),
    NO_OPERATOR(".* (?:is not an operator|may not ask for|lacks the capability)\\b.*"),
    INTERRUPTED(FailureText.INTERRUPTED + ".*"),
    OTHER(".*");

    private final Pattern pattern;

    Kind(String pattern) {
      this.pattern = Pattern.compile(pattern, Pattern.DOTALL);
    }
  }

  public static FailureText read(String stored) {
    for (Kind kind : Kind.values()) {
      Matcher found = kind.pattern.matcher(stored);
      if (found.matches()) {
        return new FailureText(kind, found.groupCount() > 0 ? found.group(1) : "");
      }
    }
    throw new IllegalStateException("the last pattern matches every text");
  }

  public boolean is(Kind other) {
    return kind == other;
  }

  public boolean is(Kind other, String otherSubject) {
    return kind == other && subject.equals(otherSubject);
  }

  /**
   * Whether a failure reason contains the {@link #notCovered} message, possibly prefixed with the
   * name of a rule's action.
   */
  public static boolean containsNotCovered(String stored) {
    return stored.contains(NOT_COVERED);
  }

  /**
   * Returns the error message for a rejected parameter. For an invalid value, {@code fault} begins
   * with "must".
   */
  public static String parameter(String name, String fault) {
    return "parameter " + name + " " + fault;
  }

  public static String missingParameter(String name) {
    return parameter(name, "is missing");
  }

  public static String undeclaredParameter(String name) {
    return parameter(name, "is not declared here");
  }

  /**
   * Returns the error detail for a value outside the allowed list, for use with {@link #parameter}.
   */
  public static String notListed(List<String> allowed) {
    return "must be one of " + String.join(", ", allowed);
  }

  public static String staleEpoch(int meant, int current) {
    return "stale epoch: made for log "
        + Integer.toHexString(meant)
        + " of this node, which was restored or copied since and writes "
        + Integer.toHexString(current)
        + "; issue it again";
  }

  public static String noMember(String key) {
    return "key " + key + ".. is not a member";
  }

  /** Like {@link #noMember}, for an author whose name is still known. */
  public static String removedMember(String member) {
    return "it was added by " + member + ", which has been removed and is not a member";
  }

  public static String noOperator(String member, String actions) {
    return member + " is not an operator, and only operators may ask for " + actions;
  }

  public static String noCapability(String member, String actions) {
    return member + " may not ask for " + actions;
  }

  public static String bySetting(String value, String actions, String member, String needed) {
    return "the setting accept.from_members is "
        + value
        + ", which refuses "
        + actions
        + " of plain members like "
        + member
        + "; "
        + needed
        + " allows them";
  }

  public static String notCovered(String service, String why) {
    return NOT_COVERED + service + ": " + why;
  }

  public static String badScript(String why) {
    return "its script is not run: " + why;
  }

  public static String limit(String action, String limit) {
    return "refused: the limit of " + action + " is " + limit;
  }

  /** Returns the error message for a folder that may not be cleaned. The path may be empty. */
  public static String notCleaned(String folder, String why) {
    return "refused to clean" + (folder.isEmpty() ? "" : " " + folder) + ": " + why;
  }
}
