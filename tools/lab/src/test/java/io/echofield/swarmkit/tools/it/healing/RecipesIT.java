package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/**
 * Runs the recipes of docs/healing.md, as they stand there, in a copy of this machine with services
 * and disks of its own.
 *
 * <p>First it has troubles that only look like those of the recipes, and nothing may happen. Then
 * it has the real ones, and each recipe does what it says, once. recipes.yaml has the troubles.
 */
@Needs.Root
@Needs.Systemd
@Needs.Python
@Needs.Servers
@Needs.Tools
class RecipesIT extends InLab {
  private static final long IDLE_SECONDS_MAX = 300;

  /** A line of the table: fault, check and rule. */
  private static final Pattern ROW =
      Pattern.compile("(?m)^\\| ([^|]+) \\| (?:`([^|]+)`)? ?\\| `(\\{when: [^|]+)` \\|$");

  /** Nobody waits for hours. False alarms last 2 s, and longer on a slow machine. */
  private static final Map<String, String> TIMES =
      Map.of("for (1h|10m|5m)\\b", "for 6s", "within 10m\\b", "within 3s");

  /**
   * A line of the manual, with the addresses and names of the test's machine and with short times.
   *
   * @param trial what recipes.yaml says about it
   */
  private record Recipe(String fault, String checks, String rule, Map<String, Object> trial) {
    static Recipe of(Matcher row, Map<String, Object> trial) {
      String checks = row.group(2) == null ? "" : row.group(2);
      return new Recipe(row.group(1), here(checks, trial), here(row.group(3), trial), trial);
    }

    private static String here(String text, Map<String, Object> trial) {
      String here = text;
      for (Map.Entry<String, Object> name : map(trial.get("replace")).entrySet()) {
        here = here.replace(name.getKey(), name.getValue().toString());
      }
      for (Map.Entry<String, String> time : TIMES.entrySet()) {
        here = here.replaceAll(time.getKey(), time.getValue());
      }
      return here;
    }

    String node() {
      return "node-" + trial.get("node");
    }

    List<String> falseAlarms() {
      return List.copyOf(map(trial.get("false alarms")).keySet());
    }

    /** What the node does about the fault. */
    List<String> repair() {
      return texts(trial.get("repair"));
    }

    Map<String, Object> plan() {
      List<Map<String, Object>> alarms = new ArrayList<>();
      for (Object alarm : map(trial.get("false alarms")).values()) {
        alarms.add(alarm instanceof Map ? map(alarm) : Map.of("do", alarm, "seen", ""));
      }
      return Map.of(
          "alarms", alarms,
          "over", trial.getOrDefault("over", "true"),
          "fault", trial.get("fault"),
          "repair", repair());
    }
  }

  @TestFactory
  Stream<DynamicTest> eachRecipeRepairsItsFaultAndIgnoresFalseAlarms() throws Exception {
    List<Recipe> recipes = recipes();
    Lab.Result result = breakMachine(recipes);
    assertThat(result.exit()).as(result.toString()).isZero();
    AnswerFields found = result.json();
    List<List<String>> rounds =
        ((List<?>) found.fields().get("rounds")).stream().map(RecipesIT::texts).toList();
    List<String> repaired = texts(found.fields().get("repaired"));
    List<DynamicTest> tests = new ArrayList<>();
    for (Recipe recipe : recipes) {
      int alarms = recipe.falseAlarms().size();
      for (int i = 0; i < alarms; i++) {
        // The last one stays until the faults.
        List<List<String>> during = rounds.subList(i, i + 1 < alarms ? i + 1 : rounds.size());
        tests.add(
            DynamicTest.dynamicTest(
                recipe.fault() + "? No: " + recipe.falseAlarms().get(i),
                () ->
                    assertThat(during)
                        .as(result.err())
                        .allMatch(changes -> Collections.disjoint(changes, recipe.repair()))));
      }
      tests.add(
          DynamicTest.dynamicTest(
              recipe.fault(),
              () ->
                  assertThat(repaired.stream().filter(recipe.repair()::contains))
                      .as(result.err())
                      .containsExactlyInAnyOrderElementsOf(recipe.repair())));
    }
    tests.add(
        DynamicTest.dynamicTest(
            "nothing else happens",
            () -> {
              assertThat(texts(found.fields().get("missed"))).as(result.err()).isEmpty();
              assertThat(texts(found.fields().get("early"))).as(result.err()).isEmpty();
              assertThat(rounds).as(result.err()).allMatch(List::isEmpty);
              assertThat(repaired)
                  .as(result.err())
                  .hasSize(recipes.stream().mapToInt(recipe -> recipe.repair().size()).sum());
            }));
    return tests.stream();
  }

  private List<Recipe> recipes() throws IOException {
    Map<String, Object> trials;
    try (InputStream text = RecipesIT.class.getResourceAsStream("/healing/recipes.yaml")) {
      trials = read(new String(text.readAllBytes(), StandardCharsets.UTF_8));
    }
    List<Recipe> recipes = new ArrayList<>();
    String manual = Files.readString(checkout().resolve("docs/healing.md"));
    for (Matcher row = ROW.matcher(manual); row.find(); ) {
      assertThat(trials).as("recipes.yaml").containsKey(row.group(1));
      recipes.add(Recipe.of(row, map(trials.get(row.group(1)))));
    }
    assertThat(recipes).extracting(Recipe::fault).containsExactlyElementsOf(trials.keySet());
    return recipes;
  }

  private Path checkout() throws IOException {
    return lab.home().resolve("../../..").toRealPath();
  }

  private Lab.Result breakMachine(List<Recipe> recipes) throws Exception {
    Map<String, List<Recipe>> byNode = new TreeMap<>();
    recipes.forEach(one -> byNode.computeIfAbsent(one.node(), node -> new ArrayList<>()).add(one));
    List<Map<String, Object>> nodes = new ArrayList<>();
    for (Map.Entry<String, List<Recipe>> node : byNode.entrySet()) {
      nodes.add(node(node.getKey(), 18_100 + nodes.size(), node.getValue()));
    }
    Map<String, Object> plan =
        Map.of(
            "program", lab.home().toRealPath().resolve("bin/echofield").toString(),
            "java", System.getProperty("java.home"),
            "nodes", nodes,
            "recipes", recipes.stream().map(Recipe::plan).toList());
    Path tests = checkout().resolve("tools/lab/src/test/resources");
    List<String> command = new ArrayList<>();
    // The machine seems to run for a day, so that rules may restart it.
    command.addAll(List.of("unshare", "--time", "--boottime", "90000", "--fork", "--kill-child"));
    command.addAll(List.of("bash", tests.resolve("package/in-a-copy-of-this-machine.sh") + ""));
    command.addAll(List.of("--systemd", checkout() + "", tests.resolve("healing/recipes.sh") + ""));
    command.add(JSON.std.asString(plan));
    return lab.runProgram(command, IDLE_SECONDS_MAX);
  }

  /** A node with these recipes. The checks of one kind stand together. */
  private static Map<String, Object> node(String name, int port, List<Recipe> recipes)
      throws IOException {
    Map<String, Map<String, Object>> checks = new TreeMap<>();
    checks.put("load", Map.of("degraded", 500, "critical", 1000));
    List<String> readings = new ArrayList<>();
    StringBuilder rules = new StringBuilder();
    for (Recipe recipe : recipes) {
      read("{" + recipe.checks() + "}")
          .forEach((kind, named) -> {
            checks.computeIfAbsent(kind, none -> new TreeMap<>()).putAll(map(named));
            map(named).keySet().forEach(check -> readings.add(check + "_up"));
          });
      rules.append("    - ").append(recipe.rule()).append('\n');
    }
    String configuration =
        """
        node_id: %1$s
        data_dir: /srv/lab/%1$s
        http: {port: %2$s}
        health: {interval: 1s, checks: %3$s}
        remediation:
          mode: auto
          verify: 6s
          rules:
        %4$s\
        """
            .formatted(name, port, JSON.std.asString(checks), rules);
    return Map.of("name", name, "port", port, "readings", readings, "configuration", configuration);
  }

  private static Map<String, Object> read(String yaml) {
    return map(new Load(LoadSettings.builder().build()).loadFromString(yaml));
  }

  private static List<String> texts(Object list) {
    return ((List<?>) list).stream().map(Object::toString).toList();
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> map(Object value) {
    return value == null ? Map.of() : (Map<String, Object>) value;
  }
}
