package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.remedy.Orders;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;

/**
 * Reboots or powers off the machine, with the first standard program that exists, or with the one
 * in the {@code program} parameter.
 */
public final class PowerHandler implements RemediationHandler {
  public static final String REBOOT = "reboot";
  public static final String POWEROFF = "poweroff";

  /**
   * Timeout for flushing data to disk. Whatever is not written by then is lost, as after a power
   * failure.
   */
  private static final long SYNC_SECONDS_MAX = 10;

  private final Path root;
  private final String operation;

  public PowerHandler(Path root, String operation) {
    this.root = root;
    this.operation = operation;
  }

  /**
   * Returns a handler that reboots.
   *
   * @param root the file system root in which programs are looked up, normally {@code /}
   */
  public static PowerHandler reboot(Path root) {
    return new PowerHandler(root, REBOOT);
  }

  /** Returns a handler that switches the machine off; like {@link #reboot}. */
  public static PowerHandler poweroff(Path root) {
    return new PowerHandler(root, POWEROFF);
  }

  @Override
  public String run(SortedMap<String, String> parameters, boolean dryRun, long deadlineNanos)
      throws RemedyException {
    Parameters.rejectUnknown(parameters, "program", Orders.CONFIRM);
    String given = parameters.get("program");
    List<String> command =
        given == null ? defaultCommand() : ProgramHandler.parseCommand(given).words();
    String text = String.join(" ", command);
    if (dryRun) {
      return OneLine.result("would run " + text);
    }
    sync(deadlineNanos);
    Program.Result result =
        MachineCall.runWithin(deadlineNanos, end -> Program.launchScriptAndRead(command, end));
    if (result.timedOut() || result.exit() != 0) {
      throw OneLine.failure(
          text
              + (result.timedOut()
                  ? " timed out"
                  : " failed, exit code " + result.exit() + ": " + result.output().strip()));
    }
    return OneLine.result("asked for " + operation + " by " + text);
  }

  private List<String> defaultCommand() throws RemedyException {
    List<List<String>> all = new ArrayList<>();
    if (Files.isDirectory(root.resolve("run/systemd/system"))) {
      all.add(List.of("usr/bin/systemctl", operation));
    }
    all.add(List.of("sbin/shutdown", operation.equals(REBOOT) ? "-r" : "-h", "now"));
    all.add(List.of("sbin/" + operation));
    for (List<String> command : all) {
      Path program = root.resolve(command.getFirst());
      if (Files.isExecutable(program)) {
        List<String> found = new ArrayList<>(command);
        found.set(0, program.toString());
        return found;
      }
    }
    throw new RemedyException(
        "no suitable program found; specify one: {" + operation + ": /path/of/a/program}");
  }

  private static void sync(long deadlineNanos) throws RemedyException {
    Path sync = Path.of("/bin/sync");
    if (Files.isExecutable(sync)) {
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(SYNC_SECONDS_MAX);
      MachineCall.runWithin(deadlineNanos, ignored -> Program.run(List.of(sync.toString()), end));
    }
  }
}
