package io.echofield.swarmkit.tools.it.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.cli.Terminal;
import io.echofield.swarmkit.tools.cli.tree.CommandLineRun;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Types commands, and reads what the base shows. */
final class Operator {
  private static final Pattern ID = Pattern.compile("\"id\": ?\"([0-9a-f]{32})\"");

  /** The folder with the operator's own files. */
  final Path desk;

  private final TrialFleet fleet;
  private final Story story;

  record Typed(int exit, String out, String err) {
    boolean isOk() {
      return exit == 0;
    }

    void require() {
      assertThat(exit).as("%s%s", err, out).isZero();
    }
  }

  Operator(TrialFleet fleet, Story story, Path desk) {
    this.fleet = fleet;
    this.story = story;
    this.desk = desk;
  }

  Typed type(String line) {
    return type(fleet.base, line);
  }

  Typed type(Machine machine, String line) {
    story.tell(machine.name + "$ " + line.replace(" -o json", ""));
    Typed typed = quietly(machine, line);
    if (!typed.isOk()) {
      story.tell("  exit " + typed.exit() + ": " + typed.err().strip().replaceAll("\\s+", " "));
    }
    return typed;
  }

  /** Types a command that the story leaves out. */
  Typed quietly(Machine machine, String line) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    Terminal terminal =
        new Terminal(
            InputStream.nullInputStream(),
            new PrintStream(out, true, StandardCharsets.UTF_8),
            new PrintStream(err, true, StandardCharsets.UTF_8),
            false,
            false,
            false);
    String options = " --yes --timeout 10m -c " + machine.config();
    String[] words =
        (line.contains(" -- ") ? line.replace(" -- ", options + " -- ") : line + options)
            .split(" ", -1);
    int exit =
        CommandLineRun.run(words, new Globals(terminal, false, globals -> machine.agent().api()));
    return new Typed(
        exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
  }

  /** Types a command that adds a task or group, and returns its ID unless it is refused. */
  Optional<String> add(String line) {
    return add(fleet.base, line);
  }

  Optional<String> add(Machine machine, String line) {
    Typed typed =
        type(
            machine,
            line.contains(" -- ") ? line.replace(" -- ", " -o json -- ") : line + " -o json");
    Optional<String> id =
        ID.matcher(typed.out()).results().map(found -> found.group(1)).findFirst();
    assertThat(id.isPresent()).as("%s", typed).isEqualTo(typed.isOk());
    id.ifPresent(added -> story.tell("  added " + added));
    return id;
  }

  Answer show(String id) {
    return new Answer(fleet.base.ask("task.show", Map.of("id", id)));
  }

  /** Returns the tasks with an action that run, or may still start. */
  List<Answer> unfinishedTasks(String action) {
    return fleet.base.ask("task.list", Map.of("action", action)).docs("tasks").stream()
        .map(row -> new Answer(new AnswerFields(Map.of("task", row.fields()))))
        .filter(task -> task.is("open|claimed|running"))
        .toList();
  }

  List<AnswerFields> problems() {
    return fleet.base.ask("status", Map.of()).docs("problems");
  }
}
