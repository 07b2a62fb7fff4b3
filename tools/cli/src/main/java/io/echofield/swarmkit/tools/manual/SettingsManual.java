package io.echofield.swarmkit.tools.manual;

import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.ResourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * What each key of the configuration file means, for {@code echofield help KEY} and the reference.
 *
 * <p>The resource {@code settings.txt} has a line {@code ## KEY, KEY} before each topic. Below it,
 * each line is a paragraph, or after {@code - } an item of a list. Lines between {@code ```} are an
 * example.
 */
public final class SettingsManual {
  private static final String HEADING = "## ";
  private static final int COLUMNS = 80;

  private SettingsManual() {}

  /**
   * The text about one key, or about a few that belong together.
   *
   * @param text Markdown
   */
  public record Topic(List<String> keys, String text) {
    /** Returns the topic for a terminal. */
    public List<String> lines() {
      List<String> lines = new ArrayList<>(Paragraph.lines(String.join(", ", keys)));
      lines.add("");
      boolean isExample = false;
      for (String line : text.lines().toList()) {
        if (line.startsWith("```")) {
          isExample = !isExample;
        } else if (isExample || line.isEmpty()) {
          lines.add(("    " + line).stripTrailing());
        } else {
          String indent = line.startsWith("- ") ? "    " : "  ";
          lines.addAll(Paragraph.wrap("  ", indent, line.replace("**", ""), COLUMNS));
        }
      }
      return lines;
    }
  }

  /** Returns all topics, in the order of the reference. */
  public static List<Topic> topics() {
    String all = ResourceText.of(SettingsManual.class, "settings.txt");
    return Stream.of(all.substring(HEADING.length()).split("\n" + HEADING, -1))
        .map(section -> section.split("\n", 2))
        .map(parts -> new Topic(List.of(parts[0].split(", ", -1)), parts[1].strip()))
        .toList();
  }

  /**
   * Returns the topic of a key. Falls back to the topics of its child keys, then to its nearest
   * parent.
   */
  public static List<Topic> findTopics(String key) {
    List<Topic> topics = topics();
    List<Topic> exact = filterByKey(topics, key::equals);
    List<Topic> found =
        exact.isEmpty() ? filterByKey(topics, one -> one.startsWith(key + ".")) : exact;
    int dot = key.lastIndexOf('.');
    return found.isEmpty() && dot > 0 ? findTopics(key.substring(0, dot)) : found;
  }

  private static List<Topic> filterByKey(List<Topic> topics, Predicate<String> key) {
    return topics.stream().filter(topic -> topic.keys().stream().anyMatch(key)).toList();
  }
}
