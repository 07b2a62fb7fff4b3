package io.echofield.swarmkit.tools.show;

/** Formats a number with its noun. */
public final class Plural {
  private Plural() {}

  /** Returns {@code 1 schedule}, {@code 2 schedules}, {@code 3 entries} or {@code 0 batches}. */
  public static String of(long count, String noun) {
    if (count == 1) {
      return "1 " + noun;
    } else if (noun.matches(".*[^aeiou]y")) {
      return count + " " + noun.substring(0, noun.length() - 1) + "ies";
    }
    return count + " " + noun + (noun.endsWith("ch") ? "es" : "s");
  }
}
