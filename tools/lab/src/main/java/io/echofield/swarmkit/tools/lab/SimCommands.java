package io.echofield.swarmkit.tools.lab;

import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.cli.AnswerPrinter;
import io.echofield.swarmkit.tools.cli.Globals;
import io.echofield.swarmkit.tools.sim.BuiltInScenarios;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;

/** The commands of {@code sim}, except {@code run} and {@code replay}. */
final class SimCommands {
  private SimCommands() {}

  @Command(
      name = "list",
      customSynopsis = "echofield sim list [-o json]",
      description = "Lists the built-in scenarios.",
      footerHeading = "%nExamples%n",
      footer = "  echofield sim list")
  static final class Listing implements Callable<Integer> {
    private final Globals globals;

    Listing(Globals globals) {
      this.globals = globals;
    }

    @Override
    public Integer call() {
      Map<String, Object> document = new LinkedHashMap<>();
      document.put("schema", "echofield.sim.list/1");
      List<Object> scenarios = new ArrayList<>();
      List<String> lines = new ArrayList<>();
      for (String name : BuiltInScenarios.NAMES) {
        scenarios.add(entry(name, BuiltInScenarios.title(name)));
        lines.add("%-18s %s".formatted(name, BuiltInScenarios.title(name)));
      }
      String cells = "Very many nodes in cells joined by gateways (--nodes, --shape)";
      scenarios.add(entry("cells", cells));
      lines.add("%-18s %s".formatted("cells", cells));
      document.put("scenarios", scenarios);
      return AnswerPrinter.print(
          globals, new ApiAnswer(Exit.OK, document), "scenarios", (doc, colours, now) -> lines);
    }

    private static Map<String, Object> entry(String name, String title) {
      Map<String, Object> entry = new LinkedHashMap<>();
      entry.put("name", name);
      entry.put("title", title);
      return entry;
    }
  }
}
