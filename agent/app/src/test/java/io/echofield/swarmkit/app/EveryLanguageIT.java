package io.echofield.swarmkit.app;

import static io.echofield.swarmkit.app.TestAgents.ok;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.testing.Needs;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A ledger on a machine whose language has digits of its own. */
@Needs.Time
class EveryLanguageIT {
  private final Locale before = Locale.getDefault();

  @TempDir Path folder;

  @AfterEach
  void restoreTheLanguage() {
    Locale.setDefault(before);
  }

  /** One language for each kind of digits that Java knows. */
  static Stream<Locale> digits() {
    Map<String, Locale> kinds = new LinkedHashMap<>();
    Arrays.stream(Locale.getAvailableLocales())
        .sorted((one, other) -> one.toLanguageTag().compareTo(other.toLanguageTag()))
        .forEach(locale -> kinds.putIfAbsent(String.format(locale, "%d", 1_234_567_890), locale));
    assertThat(kinds).hasSizeGreaterThan(5);
    return kinds.values().stream();
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("digits")
  void eachStartFindsTheTasksOfEarlierStarts(Locale language) throws Exception {
    Locale.setDefault(language);
    for (int start = 1; start <= 3; start++) {
      try (Agent node = Agent.offline(settings())) {
        ok(
            node,
            "task.add",
            Map.of("action", "notify", "params", Map.of("text", "start " + start)));
        assertThat(ok(node, "task.list", Map.of()).rows("tasks")).hasSize(start);
      }
    }
    Path journal = folder.resolve("data/store/journal");
    assertThat(journal.toFile().list((parent, name) -> !name.startsWith(".reserve")))
        .isEqualTo(List.of("00000000000000000001.log").toArray());
  }

  private Settings settings() throws AgentException {
    AgentFlags flags =
        AgentFlags.none()
            .with(Flag.NODE_ID, "field")
            .with(Flag.DATA_DIR, folder.resolve("data").toString());
    Surroundings here =
        new Surroundings(Map.of(), folder, folder, "host", folder.resolve("none.yaml"));
    return new SettingsLoader(here).load(flags).orElseThrow();
  }
}
