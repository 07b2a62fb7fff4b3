package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.tools.show.JsonText;
import io.echofield.swarmkit.tools.show.Table;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;

/** Prints what a command would do, for {@code --dry-run}. */
public final class DryRun {
  private DryRun() {}

  public static int print(Globals globals, String change) {
    return print(globals, change, List.of());
  }

  /** Formats the number of machines, such as {@code 3 machines}. */
  public static String formatCount(List<String> machines) {
    return machines.size() + (machines.size() == 1 ? " machine" : " machines");
  }

  /** Prints the planned change and the affected machines, one per line. */
  public static int print(Globals globals, String change, List<String> machines) {
    return print(globals, change, machines, new Row());
  }

  /** Like {@link #print(Globals, String, List)}, with further fields for the JSON formats. */
  public static int print(Globals globals, String change, List<String> machines, Row fields) {
    PrintStream out = globals.terminal().out();
    if (!globals.format().isJson()) {
      out.println("would " + change + "; nothing was changed");
      machines.forEach(machine -> out.println("  " + Table.printable(machine)));
    } else {
      Row document =
          Documents.of("dry-run")
              .with("would", change)
              .with("nodes", Optional.of(machines).filter(names -> !names.isEmpty()));
      document.putAll(fields);
      out.println(JsonText.of(document));
    }
    return Exit.OK;
  }
}
