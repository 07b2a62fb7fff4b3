package io.echofield.swarmkit.core.id;

import io.echofield.swarmkit.core.text.Texts;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The name of a node.
 *
 * <p>1 to 32 characters of {@code [a-z0-9-]}, not starting with a hyphen. Such a name is valid as a
 * topic level, a file name, an MQTT client ID and a metrics label.
 */
public record NodeId(String text) implements Comparable<NodeId> {
  public static final int CHARACTERS_MAX = 32;
  private static final Pattern NAME_PATTERN = Pattern.compile("[a-z0-9][a-z0-9-]{0,31}");

  public NodeId {
    Texts.requireMatch("node id", NAME_PATTERN, text);
  }

  public static boolean isLegal(String text) {
    return NAME_PATTERN.matcher(text).matches();
  }

  /**
   * Turns a host name into a legal name: lower case, with hyphens for other characters, shortened
   * if necessary; "node" if nothing is left.
   */
  public static NodeId nearest(String hostName) {
    String legal =
        hostName.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "-").replaceAll("^-+", "");
    String cut = legal.substring(0, Math.min(legal.length(), CHARACTERS_MAX));
    return new NodeId(cut.isEmpty() ? "node" : cut);
  }

  @Override
  public int compareTo(NodeId other) {
    return text.compareTo(other.text);
  }

  @Override
  public String toString() {
    return text;
  }
}
