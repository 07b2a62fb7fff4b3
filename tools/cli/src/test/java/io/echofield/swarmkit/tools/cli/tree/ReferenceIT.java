package io.echofield.swarmkit.tools.cli.tree;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.call.DeclaredCalls;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.api.problem.ProblemKind;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.settings.value.SettingKey;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.manual.SettingsManual;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages in docs/reference say what the program does. */
@Tag("words")
@Needs.Time
@Gate
class ReferenceIT {
  private static final Path PAGES = Checkout.ROOT.resolve("docs/reference");
  private static final Path FEATURES = Checkout.ROOT.resolve("agent/features/src/main/java");
  private static final Pattern EXAMPLE = Pattern.compile("(?ms)^```yaml\\n(.*?)^```$");

  /** Their defaults are no single value, so the text explains them. */
  private static final Set<String> EXPLAINED_DEFAULTS =
      Set.of("node_id", "data_dir", "proxy", "remediation.actions.notify", "remediation.limits");

  @TempDir Path folder;

  private static void assertPage(String name, String text) throws IOException {
    if (Boolean.getBoolean("echofield.golden.write")) {
      Files.writeString(Files.createDirectories(PAGES).resolve(name), text);
    }
    assertThat(Files.readString(PAGES.resolve(name)))
        .as("write it again: tools/check --test ReferenceIT -Dechofield.golden.write=true")
        .isEqualTo(text);
  }

  private Surroundings here() {
    return new Surroundings(Map.of(), folder, folder, "host", folder.resolve("none.yaml"));
  }

  private SettingsResult load(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("config.yaml"), yaml);
    return new SettingsLoader(here())
        .load(AgentFlags.none().with(AgentFlags.Flag.CONFIG, file.toString()));
  }

  @Test
  void commands() throws IOException {
    assertPage("commands.md", ReferencePages.commands(ReferenceIT::help));
  }

  private static String help(String words) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    PrintStream stream = new PrintStream(out, true, StandardCharsets.UTF_8);
    int exit =
        CommandLineRun.run(
            ("help " + words).split(" ", -1),
            new Globals(
                new Terminal(InputStream.nullInputStream(), stream, stream, false, false, false),
                false,
                globals -> {
                  throw new AssertionError("help needs no agent");
                }));
    assertThat(exit).as(words).isZero();
    return out.toString(StandardCharsets.UTF_8);
  }

  @Test
  void settings() throws IOException {
    Map<String, String> defaults = new TreeMap<>();
    ((SettingsResult.Loaded) load("{}"))
        .chosen()
        .forEach((key, setting) -> defaults.put(key, setting.value()));
    List<String> explained =
        SettingsManual.topics().stream().flatMap(topic -> topic.keys().stream()).toList();
    assertThat(explained).containsAll(SettingKey.values().stream().map(SettingKey::name).toList());
    assertThat(defaults.keySet()).allMatch(key -> !SettingsManual.findTopics(key).isEmpty());
    defaults.keySet().removeAll(EXPLAINED_DEFAULTS);
    defaults.values().removeIf(value -> value.isEmpty() || value.equals("[]"));
    assertPage("settings.md", ReferencePages.settings(defaults));
  }

  @Test
  void theExamplesOfSettingsAreValidAndTheTextsFitATerminal() throws IOException {
    for (SettingsManual.Topic topic : SettingsManual.topics()) {
      assertThat(topic.lines()).allMatch(line -> line.length() <= 80);
      for (MatchResult example : EXAMPLE.matcher(topic.text()).results().toList()) {
        assertThat(load(example.group(1)))
            .as(example.group(1))
            .isInstanceOf(SettingsResult.Loaded.class);
      }
    }
  }

  @Test
  void calls() throws Exception {
    try (Agent agent = start("node_id: caller\ndata_dir: caller\n")) {
      assertPage("http.md", ReferencePages.calls((DeclaredCalls) agent.api()));
    }
  }

  /** The node has a link, and a peer that is a problem, so that all labels appear. */
  @Test
  void metrics() throws Exception {
    Files.createDirectory(folder.resolve("drop"));
    String yaml = "data_dir: %s\nlinks: [{name: drop, files: drop}]\nsync: {interval: 1s}\n";
    try (Agent base = start("node_id: base\n" + yaml.replace("%s", "base"));
        Agent van =
            start("node_id: van\nhealth: {readings: [links]}\n" + yaml.replace("%s", "van"))) {
      assertThat(van.api().call("agent.pause", Map.of()).isError()).isFalse();
      assertThat(base.api().call("agent.pause", Map.of()).isError()).isFalse();
      await("all metrics have samples")
          .untilAsserted(() ->
              assertThat(scrape(base))
                  .contains(
                      "echofield_peer_age_seconds{",
                      "echofield_peer_reading{",
                      "echofield_problem{",
                      "echofield_tasks{",
                      "echofield_health_reading_state{"));
      assertPage("metrics.md", ReferencePages.metrics(scrape(base)));
    }
  }

  private Agent start(String yaml) throws Exception {
    return Agent.start(load(yaml).orElseThrow(), RunningAgents.of(here()), Optional.empty());
  }

  private static String scrape(Agent agent) {
    return agent.api().call("metrics", Map.of()).text("text");
  }

  @Test
  void problems() throws Exception {
    List<ProblemKind> kinds = new ArrayList<>(List.of(ProblemCode.values()));
    try (Stream<Path> files = Files.walk(FEATURES)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        if (Files.readString(file).contains(" implements ProblemKind")) {
          String name = FEATURES.relativize(file).toString().replace(".java", "").replace('/', '.');
          kinds.addAll(
              List.of(Class.forName(name).asSubclass(ProblemKind.class).getEnumConstants()));
        }
      }
    }
    assertPage("problems.md", ReferencePages.problems(kinds));
  }
}
