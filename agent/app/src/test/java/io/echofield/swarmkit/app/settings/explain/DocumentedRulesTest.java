package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** No rule that our own pages and templates propose gets a warning. */
class DocumentedRulesTest {
  private static final Path PROJECT = Checkout.ROOT;

  /** One in a block of YAML, in a table or in a sentence. */
  private static final Pattern RULE =
      Pattern.compile("\\{when: (?:[^{}`]|\\{[^{}`]*\\})*do: (?:[^{}`]|\\{[^{}`]*\\})*\\}");

  /** The column for checks of a table of recipes. */
  private static final Pattern CHECK =
      Pattern.compile("\\| `((?:service|reach|disk|plugin): .*?)` \\|");

  private static final String CHECKS =
      """
      service: {web: "http://127.0.0.1:8080/", telemetry: running, nginx: running}
          reach: {wan: 1.1.1.1}
          mqtt: {tank: sensors/tank within 10m, fridge_c: sensors/fridge within 2h}
          plugin: {flow: /usr/lib/nagios/plugins/check_dummy 0}\
      """;

  @TempDir private Path folder;

  @Test
  void noDocumentedRuleIsWarnedAbout() throws IOException {
    List<Path> pages = new ArrayList<>();
    try (Stream<Path> docs = Files.list(PROJECT.resolve("docs"))) {
      docs.filter(page -> page.toString().endsWith(".md")).sorted().forEach(pages::add);
    }
    pages.add(PROJECT.resolve("README.md"));
    pages.add(PROJECT.resolve("tools/echo_config.yaml"));
    int rules = 0;
    for (Path page : pages) {
      for (String line : Files.readAllLines(page)) {
        Matcher rule = RULE.matcher(line);
        while (rule.find()) {
          rules++;
          Matcher check = CHECK.matcher(line);
          judge(page, rule.group(), check.find() ? check.group(1) : CHECKS);
        }
      }
    }
    assertThat(rules).as("rules in our documents").isGreaterThan(15);
  }

  private void judge(Path page, String rule, String checks) {
    // Actions that the page defines elsewhere.
    String known = rule.replaceAll("do: (clean-spool|tell-hot|read-meter)", "do: {restart: $1}");
    String yaml =
        "health:%n  checks:%n    %s%nremediation:%n  rules:%n    - %s%n".formatted(checks, known);
    assertThat(new RuleSentences(new SettingsFixture(folder).settings(yaml)).rules())
        .as("%s: %s", page, rule)
        .singleElement()
        .satisfies(told -> {
          assertThat(told.warnings()).isEmpty();
          assertThat(told.dangers()).isEmpty();
        });
  }
}
