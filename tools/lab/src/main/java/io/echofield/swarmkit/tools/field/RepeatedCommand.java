package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A short command that a shell runs several times, to measure it. */
public final class RepeatedCommand {
  /** Status commands exit with 1 or 2 on a busy machine, so only silence is a failure. */
  private static final String SCRIPT =
      """
      TIMEFORMAT='%R %U %S'
      time for ((i = 0; i < $0; i++)); do [[ -n $("$@") ]] || exit; done
      """;

  private final List<String> command;
  private final Path folder;
  private final Map<String, String> environment;

  /** The mean times of one run. The CPU time includes child processes. */
  public record Times(double elapsedMillis, double cpuMillis) {}

  RepeatedCommand(List<String> command, Path folder, Map<String, String> environment) {
    this.command = command;
    this.folder = folder;
    this.environment = environment;
  }

  /**
   * Runs the command.
   *
   * @throws IOException if it prints nothing, or an error
   */
  public Times run(int runs) throws IOException, InterruptedException {
    List<String> shell = new ArrayList<>(List.of("bash", "-c", SCRIPT, String.valueOf(runs)));
    shell.addAll(command);
    Process process = FieldProcess.builder(shell, folder, environment).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0 || !output.matches("([0-9]+[.,][0-9]{3}\\s){3}")) {
      throw new IOException(String.join(" ", command) + " failed: " + output.strip());
    }
    String[] millis = output.replaceAll("[.,]", "").split("\\s");
    return new Times(
        Double.parseDouble(millis[0]) / runs,
        (Double.parseDouble(millis[1]) + Double.parseDouble(millis[2])) / runs);
  }
}
