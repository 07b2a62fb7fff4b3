package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.tools.show.JsonText;
import java.io.PrintStream;

/** Prints what a command would do, for {@code --dry-run}. */
public final class DryRun {
  private DryRun() {}

  public static int say(Globals globals, String deed) {
    PrintStream out = globals.terminal().out();
    if (globals.format() == Format.TABLE) {
      out.println("would " + deed + "; nothing was changed");
    } else {
      out.println(JsonText.of(AnswerPrinter.document("dry-run").with("would", deed)));
    }
    return Exit.OK;
  }
}
