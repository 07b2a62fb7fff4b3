package io.echofield.swarmkit.tools.cli.tree;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.manual.SettingsManual;
import io.echofield.swarmkit.tools.show.Paragraph;
import io.echofield.swarmkit.tools.show.ResourceText;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Provides the {@code echofield help} topics that are not commands: {@code all}, {@code settings}
 * and configuration keys.
 */
final class HelpTopics {
  private HelpTopics() {}

  /** Returns the help for the word after {@code help}; empty for a command or an unknown word. */
  static Optional<String> of(String word) {
    if (word.equals("all")) {
      return Optional.of(ResourceText.of(Globals.class, "help-all.txt"));
    } else if (word.equals("settings")) {
      return Optional.of(settings());
    } else if (CommandTree.isBuiltIn(word)) {
      return Optional.empty();
    }
    List<SettingsManual.Topic> topics = SettingsManual.findTopics(word);
    return Optional.of(
            topics.stream()
                .map(topic -> String.join("\n", topic.lines()) + "\n")
                .collect(Collectors.joining("\n")))
        .filter(text -> !text.isEmpty());
  }

  private static String settings() {
    String keys =
        SettingsManual.topics().stream()
            .flatMap(topic -> topic.keys().stream())
            .collect(Collectors.joining(", "));
    return "Keys of the configuration file:\n\n"
        + String.join("\n", Paragraph.indentedLines(keys))
        + "\n\nWhat a key means:  echofield help KEY\n"
        + "Its current value:    echofield config show --effective\n";
  }
}
