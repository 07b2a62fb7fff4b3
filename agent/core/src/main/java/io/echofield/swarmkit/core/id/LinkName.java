package io.echofield.swarmkit.core.id;

import io.echofield.swarmkit.core.text.Texts;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The configured name of a link: 1 to 32 characters of {@code [a-z0-9-]}, not starting with a
 * hyphen.
 */
public record LinkName(String text) implements Comparable<LinkName> {
  private static final int CHARACTERS_MAX = 32;
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  public LinkName {
    Texts.requireMatch("link name", NAME_PATTERN, text);
  }

  /** Returns the proposed name, with the first free numeric suffix if the name is taken. */
  public static LinkName unused(String proposal, Predicate<LinkName> taken) {
    LinkName name = new LinkName(proposal);
    for (int number = 2; taken.test(name); number++) {
      String suffix = "-" + number;
      int length = Math.min(proposal.length(), CHARACTERS_MAX - suffix.length());
      name = new LinkName(proposal.substring(0, length) + suffix);
    }
    return name;
  }

  @Override
  public int compareTo(LinkName other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
