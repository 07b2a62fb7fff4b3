package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Fault;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.SettingsLoader;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.core.text.ShellWord;
import java.util.List;

/** Loads the settings for commands that cannot run without them. */
public final class RequiredSettings {
  private RequiredSettings() {}

  public static SettingsResult read(AgentFlags flags) {
    return new SettingsLoader(Surroundings.ofThisProcess()).load(flags);
  }

  /**
   * Returns the settings.
   *
   * @throws Failure with the first error; exit code 64 for an option, 78 for a file
   */
  public static SettingsResult.Loaded load(AgentFlags flags) {
    return read(flags)
        .fold(
            loaded -> loaded,
            faulty -> {
              throw failure(faulty.faults(), flags);
            });
  }

  /** Prints notices on the settings, unless {@code --quiet} is set. */
  public static void printNotices(Globals globals, SettingsResult.Loaded loaded) {
    if (!globals.isQuiet()) {
      loaded.notices().forEach(line -> globals.terminal().err().println("echofield: " + line));
    }
  }

  private static Failure failure(List<Fault> faults, AgentFlags flags) {
    String file = flags.last(Flag.CONFIG).map(name -> " " + ShellWord.of(name)).orElse("");
    boolean flagsOnly = faults.stream().allMatch(fault -> fault.at().kind() == Origin.Kind.FLAG);
    String more =
        faults.size() == 1
            ? ""
            : "and " + (faults.size() - 1) + " more: echofield config check" + file;
    return new Failure(flagsOnly ? Exit.USAGE : Exit.CONFIG, faults.getFirst().line(), more);
  }
}
