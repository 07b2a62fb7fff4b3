package io.echofield.swarmkit.machine.process;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Runs programs of this machine without a shell, with standard input closed and an empty
 * environment, and ends all their processes afterwards. A <i>script</i> is any program that a user
 * supplies: it gets the {@link ScriptEnvironment} and its {@link Interpreter}.
 *
 * <p>A program may fork, leave its session, ignore signals and write without end. It is asked to
 * end at the deadline, or when the calling thread is interrupted ({@link StoppedException}), and
 * killed {@link #GRACE_MILLIS} later, together with every process that it started.
 */
public final class Program {
  /** Maximum size of the captured output. Longer output keeps its beginning and its end. */
  public static final int OUTPUT_BYTES_MAX = 65_536;

  /** Maximum size of captured output that users read, such as that of orders and logs. */
  public static final int LONG_OUTPUT_BYTES_MAX = 1_000_000;

  /**
   * A deadline further ahead than this means no timeout: the script runs until its last process
   * exits.
   */
  private static final long NO_TIMEOUT_NANOS = TimeUnit.DAYS.toNanos(10 * 365);

  /** Time between SIGTERM and SIGKILL. */
  public static final long GRACE_MILLIS = 5_000;

  /**
   * Longest time by which a package installation delays the end of a script beyond its deadline.
   */
  public static final long INSTALLATION_NANOS_MAX = TimeUnit.MINUTES.toNanos(45);

  /** Longest time by which {@link #run} may exceed its deadline, in milliseconds. */
  public static final long OVERTIME_MILLIS_MAX = GRACE_MILLIS + 4_000;

  /**
   * Environment variable that marks all processes that must end with the program; its value differs
   * for each run.
   */
  static final String MARKER = "ECHOFIELD_PROGRAM";

  /** Environment variable that marks processes which may outlive the program. */
  static final String LAUNCH_MARKER = "ECHOFIELD_LAUNCH";

  /** The {@code PATH} of started programs. */
  static final String SEARCH_PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

  /**
   * Maximum time that child processes may outlive an order's script. The script's deadline still
   * applies.
   */
  private static final long CHILDREN_GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long OUTPUT_DRAIN_MILLIS = 500;
  private static final AtomicLong RUN_COUNTER = new AtomicLong();

  private Program() {}

  /**
   * The result of running a program.
   *
   * @param exit its exit code, 128 + N after signal N
   * @param output standard output and error, at most {@link #OUTPUT_BYTES_MAX}
   * @param timedOut whether the program timed out and was killed
   * @param stillRunning whether the program passed its deadline but is a service and keeps running
   * @param strays the names of the processes that it left behind and that were killed
   * @param errors standard error after {@link #runWithSeparateStderr}, which keeps it out of {@code
   *     output}
   */
  public record Result(
      int exit,
      String output,
      boolean timedOut,
      boolean stillRunning,
      List<String> strays,
      String errors) {

    /** Returns the last line of the output that is not empty. */
    public String lastLine() {
      String[] lines = output.strip().split("\\R");
      return lines[lines.length - 1].strip();
    }
  }

  /**
   * Thrown when the calling thread was interrupted; the program and all its processes have ended.
   */
  public static final class StoppedException extends InterruptedException {
    private static final long serialVersionUID = 1L;

    private final String output;

    private StoppedException(String output) {
      super("the program was stopped");
      this.output = output;
    }

    /** Returns the output, including anything printed during the grace period. */
    public String output() {
      return output;
    }
  }

  /** Decides whether a program that is still running at its deadline may continue. */
  public interface ServiceDetector {
    /** Whether the process has become a service, which keeps running. */
    boolean isService(long pid) throws IOException, InterruptedException;
  }

  /**
   * Options for running a program.
   *
   * @param keepsChildren whether child processes keep running if the program exits in time
   * @param capturesOutput whether to capture the output
   * @param separateStderr whether standard error is captured separately
   * @param script whether it gets the environment of a script
   * @param verbose whether its output may have {@link #LONG_OUTPUT_BYTES_MAX}
   */
  private record Options(
      boolean keepsChildren,
      boolean capturesOutput,
      ServiceDetector serviceDetector,
      boolean separateStderr,
      boolean script,
      boolean verbose,
      Optional<LiveOutput> live) {
    static final Options VERBOSE = new Options(false, true, pid -> false, false, false, true);

    Options(boolean keepsChildren, boolean capturesOutput) {
      this(keepsChildren, capturesOutput, pid -> false, false, false, false);
    }

    Options(
        boolean keepsChildren,
        boolean capturesOutput,
        ServiceDetector serviceDetector,
        boolean separateStderr,
        boolean script,
        boolean verbose) {
      this(
          keepsChildren,
          capturesOutput,
          serviceDetector,
          separateStderr,
          script,
          verbose,
          Optional.empty());
    }

    OutputReader reader(InputStream from, int descriptor) {
      return verbose
          ? OutputReader.ofLong(
              from, (bytes, length) -> live.ifPresent(log -> log.append(descriptor, bytes, length)))
          : OutputReader.of(from);
    }

    boolean isCheck() {
      return separateStderr && !verbose;
    }

    Options ofScript() {
      return new Options(
          keepsChildren, capturesOutput, serviceDetector, separateStderr, true, verbose, live);
    }
  }

  /**
   * Checks a program without running it.
   *
   * @throws IOException if it must not be run; the message gives the reason and what to do
   */
  public static void check(String program) throws IOException {
    ProgramFile.check(program);
    checkInterpreter(Path.of(program));
  }

  /**
   * Checks a script's interpreter. This is the part of {@link #check} that does not depend on the
   * user.
   */
  public static void checkInterpreter(Path program) throws IOException {
    var _ = Interpreter.of(program);
  }

  /**
   * Runs a program to completion, and terminates any processes that it leaves behind.
   *
   * @param command an absolute path and its arguments
   * @param deadlineNanos the {@link System#nanoTime} at which it is asked to end
   * @throws IOException if the program cannot be started or is not allowed; the message gives the
   *     reason and what to do
   */
  public static Result run(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", new Options(false, true), deadlineNanos);
  }

  /** Like {@link #run}, for a script. */
  public static Result runScript(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, "", new Options(false, true), deadlineNanos);
  }

  /** Like {@link #run}, with up to {@link #LONG_OUTPUT_BYTES_MAX} of output. */
  public static Result runVerbose(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", Options.VERBOSE, deadlineNanos);
  }

  /** Like {@link #runVerbose}, for a script. Its children get some time to finish. */
  public static Result runVerboseScript(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return runVerboseScript(command, false, Optional.empty(), deadlineNanos);
  }

  /**
   * Runs a script with the larger output limit, and optionally streams its output.
   *
   * @param exact whether the output is the text of a {@link CommandOutput}
   * @param live receives a copy of the output while the script runs
   */
  public static Result runVerboseScript(
      List<String> command, boolean exact, Optional<LiveOutput> live, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(
        command,
        "",
        new Options(false, true, pid -> false, exact, true, true, live),
        deadlineNanos);
  }

  /** Like {@link #launchAndRead}, for a script without input. */
  public static Result launchScriptAndRead(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, "", new Options(true, true), deadlineNanos);
  }

  /** Like {@link #runScript}, but keeps standard error apart from the output. */
  public static Result runWithSeparateStderr(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(
        command, "", new Options(false, true, pid -> false, true, true, false), deadlineNanos);
  }

  /**
   * Like {@link #launch}, but runs a script and writes {@code input} to its standard input. Suits
   * mailers, which may deliver in the background.
   */
  public static Result launchScriptWithInput(List<String> command, String input, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, input, new Options(true, false), deadlineNanos);
  }

  /**
   * Runs a program that starts a service. If the program ends in time, the processes that it
   * started keep running.
   *
   * <p>Its output is discarded, because the service may inherit it and write to it for years.
   */
  public static Result launch(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", new Options(true, false), deadlineNanos);
  }

  /** Like {@link #launch}, for a program that may stay in the foreground as the service itself. */
  public static Result launch(
      List<String> command, ServiceDetector serviceDetector, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(
        command, "", new Options(true, false, serviceDetector, false, false, false), deadlineNanos);
  }

  /**
   * Like {@link #launch}, with this text on standard input, and reads the output. Use only if the
   * started services redirect their output.
   */
  public static Result launchAndRead(List<String> command, String input, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, input, new Options(true, true), deadlineNanos);
  }

  private static Result script(
      List<String> command, String input, Options options, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(command.getFirst());
    // Health checks run too often for a full repair, so they repair only a missing home.
    ScriptHome.of(System.getenv())
        .filter(home -> !options.isCheck() || !Files.exists(home.path()))
        .ifPresent(ScriptHome::repair);
    Optional<Interpreter> interpreter = Interpreter.of(Path.of(command.getFirst()));
    if (interpreter.isEmpty()) {
      return runChecked(command, input, options.ofScript(), deadlineNanos);
    }
    try (WorkFolder copy =
        interpreter.get().needsConversion() ? WorkFolder.forCopy() : WorkFolder.root()) {
      List<String> words = interpreter.get().command(command, copy);
      return runChecked(words, input, options.ofScript(), deadlineNanos);
    }
  }

  private static Result run(List<String> command, String input, Options options, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(command.getFirst());
    return runChecked(command, input, options, deadlineNanos);
  }

  @SuppressWarnings("InterruptedInCatchBlock") // StoppedException reports the interrupt.
  private static Result runChecked(
      List<String> command, String input, Options options, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean keepsChildren = options.keepsChildren();
    LimitMark limit = new LimitMark(ProcessHandle.current().pid(), RUN_COUNTER.addAndGet(1));
    String mark = limit.agentPid() + "-" + System.nanoTime() + "-" + limit.runNumber();
    // Do not mark launched programs: a service would keep the limit for as long as it runs.
    List<String> words = keepsChildren ? command : limit.wrap(command);
    try (WorkFolder folder = keepsChildren ? WorkFolder.root() : WorkFolder.createOrRoot()) {
      OutputPipe pipe = start(words, folder.path(), mark, options);
      Process process = pipe.process();
      ProcessTree tree = new ProcessTree(process, marker(keepsChildren) + "=" + mark, limit);
      boolean finished = false;
      OutputReader output = null;
      OutputReader errors = null;
      try {
        output = options.reader(pipe.output(), LiveOutput.STDOUT);
        errors =
            options.separateStderr()
                ? options.reader(process.getErrorStream(), LiveOutput.STDERR)
                : null;
        writeInput(process, input);
        boolean timedOut =
            (options.script() && options.verbose())
                ? !PackageLocks.await(tree, deadlineNanos)
                : !tree.await(deadlineNanos);
        List<String> strays = List.of();
        if (timedOut && options.serviceDetector().isService(process.pid())) {
          finished = true;
          return new Result(0, "", false, true, List.of(), "");
        } else if (timedOut) {
          tree.terminate(GRACE_MILLIS);
        } else if (options.script() && options.verbose()) {
          if (deadlineNanos - System.nanoTime() > NO_TIMEOUT_NANOS) {
            tree.awaitAll();
          }
          strays = tree.finish(Math.min(CHILDREN_GRACE_NANOS, deadlineNanos - System.nanoTime()));
        } else if (!keepsChildren) {
          strays = tree.killLeftovers();
        }
        finished = true;
        if (timedOut && Thread.interrupted()) {
          throw new InterruptedException();
        }
        int exit = exit(process);
        String stderr = errors == null ? "" : errors.text(OUTPUT_DRAIN_MILLIS);
        return new Result(exit, text(output, errors, options), timedOut, false, strays, stderr);
      } catch (InterruptedException e) {
        if (!finished) {
          tree.terminate(GRACE_MILLIS);
        }
        finished = true;
        StoppedException stopped = new StoppedException(text(output, errors, options));
        Thread.interrupted(); // Clear the flag: the exception also covers later interrupts.
        throw stopped;
      } finally {
        if (!finished) {
          tree.kill();
        }
      }
    }
  }

  private static String text(OutputReader output, OutputReader errors, Options options) {
    if (!options.separateStderr() || options.isCheck()) {
      return output.text(OUTPUT_DRAIN_MILLIS);
    }
    Bytes out = Bytes.copyOf(output.bytes(OUTPUT_DRAIN_MILLIS));
    String stderr = errors.text(OUTPUT_DRAIN_MILLIS);
    return new CommandOutput(out, stderr, !output.isTruncated() && !errors.isTruncated()).text();
  }

  private static String marker(boolean keepsChildren) {
    return keepsChildren ? LAUNCH_MARKER : MARKER;
  }

  /**
   * Kills orphaned processes left over from a killed agent, except those marked to keep running.
   *
   * @return the number of killed processes
   */
  public static int killLeftovers() {
    int ended = 0;
    for (long pid : ProcessTable.pids()) {
      boolean orphan =
          ProcessTree.markerValue(pid, MARKER)
                  .filter(mark -> mark.matches("[0-9]{1,18}-.*"))
                  .map(mark -> Long.parseLong(mark.substring(0, mark.indexOf('-'))))
                  .or(() -> LimitMark.of(pid).map(LimitMark::agentPid))
                  .filter(agent -> ProcessTable.stat(agent).isEmpty())
                  // Skip other containers, where the agent's PID would refer to a different
                  // process.
                  .isPresent()
              && ProcessTable.isInOurContainer(pid);
      if (orphan && ProcessHandle.of(pid).map(ProcessHandle::destroyForcibly).orElse(false)) {
        ended++;
      }
    }
    return ended;
  }

  private static OutputPipe start(List<String> command, Path folder, String mark, Options options)
      throws IOException {
    List<String> words = ProgramFile.inOwnSession(command);
    ProcessBuilder builder =
        new ProcessBuilder(options.script() ? ScriptEnvironment.withDefaultSignals(words) : words);
    builder.directory(folder.toFile()).redirectErrorStream(!options.separateStderr());
    if (!options.capturesOutput()) {
      builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    }
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.putAll(
        options.script()
            ? ScriptEnvironment.of(System.getenv())
            : Map.of("PATH", SEARCH_PATH, "LC_ALL", "C"));
    environment.put(marker(options.keepsChildren()), mark);
    return options.script() && !options.keepsChildren() && !options.isCheck()
        ? OutputPipe.startWithPersistentPipe(builder)
        : OutputPipe.start(builder);
  }

  /**
   * Writes to the program's standard input. The input is short and fits into the pipe, so this does
   * not block; the program need not read it.
   */
  private static void writeInput(Process process, String input) {
    try (OutputStream pipe = process.getOutputStream()) {
      pipe.write(input.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      // The program ended or closed its input before it read everything. Its exit code shows
      // whether that matters.
      return;
    }
  }

  /** Returns the exit code. Even a killed process may not end while it waits for a dead disk. */
  private static int exit(Process process) throws InterruptedException {
    return process.waitFor(1, TimeUnit.SECONDS) ? process.exitValue() : 128 + 9;
  }
}
