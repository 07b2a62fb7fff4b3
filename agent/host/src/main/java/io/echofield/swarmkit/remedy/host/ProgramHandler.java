package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.machine.CommandLine;
import io.echofield.swarmkit.machine.RootFiles;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Runs a configured program ({@code command}, see {@link CommandLine}) without a shell.
 *
 * <p>Every other parameter fills the placeholder of the same name in the command. With {@code
 * daemon} true, the processes that the program starts keep running and its output is not read;
 * otherwise they are ended.
 */
public final class ProgramHandler implements RemediationHandler {
  public static final String NAME = "command";

  /** Parameter that selects the user who runs an action: {@value #ROOT} or the node's user. */
  public static final String RUN_AS = "as";

  public static final String ROOT = "root";

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    CommandLine line = parseCommand(Parameters.required(parameters, "command"));
    SortedMap<String, String> values = new TreeMap<>(parameters);
    values.keySet().removeAll(List.of("command", "daemon", "disruptive"));
    boolean asRoot = isAsRoot(parameters);
    if (asRoot) {
      values.remove(RUN_AS);
    }
    if (!values.keySet().equals(line.placeholders())) {
      throw OneLine.failure(
          "the command needs the parameters "
              + line.placeholders()
              + " but has "
              + values.keySet());
    }
    List<String> words = line.expand(values);
    if (asRoot) {
      MachineCall.runWithin(
          deadlineNanos,
          end -> {
            RootFiles.checkCommand(words);
            return words;
          });
    }
    boolean daemon = Parameters.flag(parameters, "daemon") || startsServices(words.getFirst());
    if (dryRun) {
      MachineCall.runWithin(
          deadlineNanos,
          end -> {
            Program.check(words.getFirst());
            return words;
          });
      return OneLine.result("would run " + String.join(" ", words));
    }
    Program.Result ended =
        MachineCall.runWithin(
            deadlineNanos,
            end ->
                daemon
                    ? Program.launchScriptWithInput(words, "", end)
                    : Program.runScript(words, end));
    return result(words.getFirst(), ended, daemon);
  }

  /**
   * Whether an action with these parameters must run as root. If the command contains the
   * placeholder {as}, that parameter has no special meaning.
   */
  public static boolean isAsRoot(SortedMap<String, String> parameters) {
    return ROOT.equals(parameters.get(RUN_AS))
        && !parameters.getOrDefault("command", "").contains("{" + RUN_AS + "}");
  }

  /** Whether the program is meant to leave a process running. */
  private static boolean startsServices(String program) {
    Path path = Path.of(program);
    return path.startsWith("/etc/init.d")
        || List.of("service", "invoke-rc.d", "rc-service").contains(path.getFileName().toString());
  }

  static CommandLine parseCommand(String text) throws RemedyException {
    return Decoding.orThrow(
        CommandLine.parse(text), reason -> new RemedyException("the command " + reason));
  }

  private static String result(String program, Program.Result ended, boolean daemon)
      throws RemedyException {
    String last = ended.lastLine().isEmpty() ? "" : ": " + ended.lastLine();
    if (ended.timedOut()) {
      String hint = daemon ? "; it must start its daemon in the background and exit" : "";
      throw OneLine.failure(program + " timed out and was killed" + hint + last);
    }
    if (ended.exit() != 0) {
      throw OneLine.failure(program + " failed with exit code " + ended.exit() + last);
    }
    String strays =
        ended.strays().isEmpty()
            ? ""
            : "; ended what it left running, write `daemon: true` if that is to live on";
    return OneLine.result(program + " is done" + last + strays);
  }
}
