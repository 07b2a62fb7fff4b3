package io.echofield.swarmkit.broker;

import java.util.List;
import java.util.regex.Pattern;

/** Validates the broker accounts of programs that are not nodes. Stateless. */
public final class ToolRules {
  /** Maximum length of a topic filter; the broker closes connections that use longer topics. */
  public static final int FILTER_CHARACTERS_MAX = 128;

  /** Maximum number of read filters per account, and likewise of write filters. */
  public static final int FILTERS_MAX = 32;

  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,31}");

  private ToolRules() {}

  /**
   * Checks an account.
   *
   * @param root first topic level of the swarm, where only its nodes may write
   * @throws IllegalArgumentException if the account is not allowed; the message says what to change
   */
  public static void validate(String root, String name, List<String> read, List<String> write) {
    if (!NAME.matcher(name).matches()) {
      throw new IllegalArgumentException(
          "an account name must have 1 to 32 letters, digits, dots, dashes or underscores"
              + " and begin with a letter or digit, not \""
              + name
              + "\"");
    }
    if (read.isEmpty() && write.isEmpty()) {
      throw new IllegalArgumentException(
          "account " + name + " needs a topic filter to read or write");
    }
    if (read.size() > FILTERS_MAX || write.size() > FILTERS_MAX) {
      throw new IllegalArgumentException(
          "account " + name + " has more than " + FILTERS_MAX + " filters to read or to write");
    }
    read.forEach(ToolRules::requireFilter);
    write.forEach(filter -> requireWritable(root, filter));
  }

  private static void requireWritable(String root, String filter) {
    requireFilter(filter);
    String first = filter.split("/", 2)[0];
    if (first.equals(root) || first.equals("+") || first.equals("#")) {
      throw new IllegalArgumentException(
          ("\"%s\" includes topics below %s/, where only nodes may write; use other topics,"
                  + " such as home/#")
              .formatted(filter, root));
    }
  }

  private static void requireFilter(String filter) {
    if (filter.isEmpty() || filter.length() > FILTER_CHARACTERS_MAX) {
      throw new IllegalArgumentException(
          "a topic filter must have 1 to "
              + FILTER_CHARACTERS_MAX
              + " characters: \""
              + filter
              + "\"");
    }
    if (filter.startsWith("$")) {
      throw new IllegalArgumentException(
          "\"" + filter + "\" begins with $, which is reserved for the broker");
    }
    if (filter.chars().anyMatch(Character::isISOControl)) {
      throw new IllegalArgumentException("a topic filter must not contain control characters");
    }
    String[] levels = filter.split("/", -1);
    for (int i = 0; i < levels.length; i++) {
      String level = levels[i];
      boolean wild = level.contains("#") || level.contains("+");
      boolean last = i == levels.length - 1;
      if (wild && !level.equals("+") && !(level.equals("#") && last)) {
        throw new IllegalArgumentException(
            "in \"" + filter + "\", + must be a whole level and # the whole last level");
      }
    }
  }
}
