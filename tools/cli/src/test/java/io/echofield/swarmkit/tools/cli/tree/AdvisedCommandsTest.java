package io.echofield.swarmkit.tools.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.core.order.RemoteCommands;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.testing.Checkout;
import io.echofield.swarmkit.tools.cli.Globals;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;
import picocli.CommandLine.ParseResult;

/** Each command that a problem or a reason suggests is accepted by the real parser. */
class AdvisedCommandsTest {
  /** A command ends with its clause. The name of the service is no command. */
  private static final Pattern COMMAND =
      Pattern.compile(
          "(?:(?<!reload |restart |start |stop |-u |[/\\w])echofield |\"(?=task ))(.+?)(?=[,;:)\"]|\\.(?: |$)| (?:on|there|lists|and|or)\\b|$)");

  private static final Pattern FIELD = Pattern.compile("\\{(\\w+)(?:\\|([^|}]*)\\|[^|}]*)?}");

  /** Values for the fields that are not just any word. */
  private static final Map<String, String> VALUES =
      Map.of(
          "add",
          "echofield task add notify --on van --param text=hello",
          "action",
          ActionCatalog.CLEAN_OWN_TEMP);

  @Test
  void eachAdvisedCommandIsComplete() throws IOException {
    SortedSet<String> commands = new TreeSet<>();
    for (Path file : catalogues()) {
      Properties texts = new Properties();
      try (Reader reader = Files.newBufferedReader(file)) {
        texts.load(reader);
      }
      texts.values().forEach(text -> commands.addAll(commands(text.toString())));
    }

    assertThat(commands)
        .contains("agent resume", "agent resume --service x", "notices test")
        .allSatisfy(AdvisedCommandsTest::check);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "task",
        "task cancel",
        "task show x --wiat",
        "task add run-command --on x",
        "task add notify"
      })
  void anIncompleteCommandIsNoticed(String command) {
    assertThatThrownBy(() -> check(command))
        .isInstanceOfAny(AssertionError.class, CommandLine.ParameterException.class);
  }

  private static List<Path> catalogues() throws IOException {
    List<Path> found = new ArrayList<>();
    for (String module : List.of("api", "features")) {
      try (Stream<Path> files =
          Files.walk(Checkout.ROOT.resolve("agent/" + module + "/src/main/resources"))) {
        files
            .filter(
                file -> file.endsWith("problems.properties") || file.endsWith("reasons.properties"))
            .forEach(found::add);
      }
    }
    return found;
  }

  /** Returns the commands in a text, with and without its optional parts. */
  private static List<String> commands(String text) {
    String filled =
        FIELD
            .matcher(text)
            .replaceAll(field ->
                field.group(2) == null ? VALUES.getOrDefault(field.group(1), "x") : field.group(2));
    return Stream.of(filled.replaceAll("[\\[\\]]", ""), filled.replaceAll("\\[[^]]*]", ""))
        .flatMap(sentence -> COMMAND.matcher(sentence).results())
        .map(command -> command.group(1).replace("TIME", "2h").strip())
        .toList();
  }

  private static void check(String command) {
    String[] words = command.split(" ", -1);
    ParseResult parsed =
        CommandLineRun.parser(List.of(words), Globals.ofProcess()).parseArgs(words);
    while (parsed.hasSubcommand()) {
      parsed = parsed.subcommand();
    }
    assertThat(parsed.commandSpec().subcommands()).as(command).isEmpty();
    if (command.startsWith("task add")) {
      assertThat(requiredParameters(words[2]))
          .allSatisfy(name -> assertThat(command).contains("--param " + name + "="));
    }
  }

  private static List<String> requiredParameters(String action) {
    if (action.equals(Orders.RESTART)) {
      return List.of("service");
    } else if (action.equals(RemoteCommands.ACTION.text())) {
      return List.of(RemoteCommands.COMMAND);
    }
    return ActionCatalog.builtIn("/tmp").stream()
        .filter(known -> known.name().text().equals(action))
        .findFirst()
        .orElseThrow()
        .variable()
        .stream()
        .filter(parameter -> parameter.defaultValue().isEmpty())
        .map(parameter -> parameter.name())
        .toList();
  }
}
