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
 * end at the deadline, or when the calling thread is interrupted ({@link Stopped}), and killed
 * {@link #GRACE_MILLIS} later, together with every process that it started.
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
  private static final long ENDLESS_NANOS = TimeUnit.DAYS.toNanos(10 * 365);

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

  /** How long the children of an order's script may outlast it, within its deadline. */
  private static final long CHILDREN_NANOS = TimeUnit.SECONDS.toNanos(10);

  private static final long LAST_OUTPUT_MILLIS = 500;
  private static final AtomicLong RUNS = new AtomicLong();

  private Program() {}

  /**
   * The result of running a program.
   *
   * @param exit its exit code, 128 + N after signal N
   * @param output standard output and error, at most {@link #OUTPUT_BYTES_MAX}
   * @param late whether the program timed out and was killed
   * @param livesOn whether the program passed its deadline but is a service and keeps running
   * @param strays the names of the processes that it left behind and that were killed
   * @param errors standard error after {@link #runApart}, which keeps it out of {@code output}
   */
  public record Ended(
      int exit, String output, boolean late, boolean livesOn, List<String> strays, String errors) {

    /** Returns the last line of the output that is not empty. */
    public String lastLine() {
      String[] lines = output.strip().split("\\R");
      return lines[lines.length - 1].strip();
    }
  }

  /**
   * Thrown when the calling thread was interrupted; the program and all its processes have ended.
   */
  public static final class Stopped extends InterruptedException {
    private static final long serialVersionUID = 1L;

    private final String output;

    private Stopped(String output) {
      super("the program was stopped");
      this.output = output;
    }

    /** Returns the output, including that of the grace period. */
    public String output() {
      return output;
    }
  }

  /** Decides whether a program that is still running at its deadline may continue. */
  public interface Judge {
    /** Whether the process has become a service, which keeps running. */
    boolean isService(long pid) throws IOException, InterruptedException;
  }

  /**
   * Options for running a program.
   *
   * @param launches whether the processes that it started keep running if it ends in time
   * @param reads whether to capture the output
   * @param apart whether standard error is captured separately
   * @param script whether it gets the environment of a script
   * @param verbose whether its output may have {@link #LONG_OUTPUT_BYTES_MAX}
   */
  private record Terms(
      boolean launches,
      boolean reads,
      Judge judge,
      boolean apart,
      boolean script,
      boolean verbose,
      Optional<LiveOutput> live) {
    static final Terms VERBOSE = new Terms(false, true, pid -> false, false, false, true);

    Terms(boolean launches, boolean reads) {
      this(launches, reads, pid -> false, false, false, false);
    }

    Terms(
        boolean launches,
        boolean reads,
        Judge judge,
        boolean apart,
        boolean script,
        boolean verbose) {
      this(launches, reads, judge, apart, script, verbose, Optional.empty());
    }

    OutputReader reader(InputStream from, int descriptor) {
      return verbose
          ? OutputReader.ofLong(
              from, (bytes, length) -> live.ifPresent(log -> log.append(descriptor, bytes, length)))
          : OutputReader.of(from);
    }

    boolean isCheck() {
      return apart && !verbose;
    }

    Terms ofScript() {
      return new Terms(launches, reads, judge, apart, true, verbose, live);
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
    Optional<Interpreter> unused = Interpreter.of(program);
  }

  /**
   * Runs a program to its end, together with everything that it started.
   *
   * @param command an absolute path and its arguments
   * @param deadlineNanos the {@link System#nanoTime} at which it is asked to end
   * @throws IOException if it cannot be started or must not be; the message gives the reason and
   *     what to do
   */
  public static Ended run(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", new Terms(false, true), deadlineNanos);
  }

  /** Like {@link #run}, for a script. */
  public static Ended runScript(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, "", new Terms(false, true), deadlineNanos);
  }

  /** Like {@link #run}, with up to {@link #LONG_OUTPUT_BYTES_MAX} of output. */
  public static Ended runVerbose(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", Terms.VERBOSE, deadlineNanos);
  }

  /** Like {@link #runVerbose}, for a script. Its children get some time to finish. */
  public static Ended runVerboseScript(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return runVerboseScript(command, false, Optional.empty(), deadlineNanos);
  }

  /**
   * Runs a script with the larger output limit, and optionally streams its output.
   *
   * @param exact whether the output is the text of a {@link CommandOutput}
   * @param live receives a copy of the output while the script runs
   */
  public static Ended runVerboseScript(
      List<String> command, boolean exact, Optional<LiveOutput> live, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(
        command, "", new Terms(false, true, pid -> false, exact, true, true, live), deadlineNanos);
  }

  /** Like {@link #askAndLaunch}, for a script without input. */
  public static Ended launchScriptAndRead(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, "", new Terms(true, true), deadlineNanos);
  }

  /** Like {@link #runScript}, but keeps standard error apart from the output. */
  public static Ended runApart(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(
        command, "", new Terms(false, true, pid -> false, true, true, false), deadlineNanos);
  }

  /**
   * Like {@link #launch}, for a script with this text on standard input, such as a mailer, which
   * may deliver later.
   */
  public static Ended tell(List<String> command, String input, long deadlineNanos)
      throws IOException, InterruptedException {
    return script(command, input, new Terms(true, false), deadlineNanos);
  }

  /**
   * Runs a program that starts a service. If the program ends in time, the processes that it
   * started keep running.
   *
   * <p>Its output is discarded, because the service may inherit it and write to it for years.
   */
  public static Ended launch(List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", new Terms(true, false), deadlineNanos);
  }

  /** Like {@link #launch}, for a program that may become the service instead of starting it. */
  public static Ended launch(List<String> command, Judge judge, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, "", new Terms(true, false, judge, false, false, false), deadlineNanos);
  }

  /**
   * Like {@link #launch}, with this text on standard input, and reads the output. For programs
   * whose services write elsewhere.
   */
  public static Ended askAndLaunch(List<String> command, String input, long deadlineNanos)
      throws IOException, InterruptedException {
    return run(command, input, new Terms(true, true), deadlineNanos);
  }

  private static Ended script(List<String> command, String input, Terms terms, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(command.get(0));
    // Health checks run too often for a full repair, so they repair only a missing home.
    ScriptHome.of(System.getenv())
        .filter(home -> !terms.isCheck() || !Files.exists(home.path()))
        .ifPresent(ScriptHome::repair);
    Optional<Interpreter> interpreter = Interpreter.of(Path.of(command.get(0)));
    if (interpreter.isEmpty()) {
      return runChecked(command, input, terms.ofScript(), deadlineNanos);
    }
    try (WorkFolder copy =
        interpreter.get().converts() ? WorkFolder.forCopy() : WorkFolder.root()) {
      List<String> words = interpreter.get().command(command, copy);
      return runChecked(words, input, terms.ofScript(), deadlineNanos);
    }
  }

  private static Ended run(List<String> command, String input, Terms terms, long deadlineNanos)
      throws IOException, InterruptedException {
    ProgramFile.check(command.get(0));
    return runChecked(command, input, terms, deadlineNanos);
  }

  private static Ended runChecked(
      List<String> command, String input, Terms terms, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean launches = terms.launches();
    LimitMark limit = new LimitMark(ProcessHandle.current().pid(), RUNS.addAndGet(1));
    String mark = limit.agent() + "-" + System.nanoTime() + "-" + limit.run();
    // Do not mark launched programs: a service would keep the limit for as long as it runs.
    List<String> words = launches ? command : limit.on(command);
    try (WorkFolder folder = launches ? WorkFolder.root() : WorkFolder.fresh()) {
      OutputPipe pipe = start(words, folder.path(), mark, terms);
      Process process = pipe.process();
      ProcessTree tree = new ProcessTree(process, marker(launches) + "=" + mark, limit);
      boolean over = false;
      OutputReader output = null;
      OutputReader errors = null;
      try {
        output = terms.reader(pipe.output(), LiveOutput.STDOUT);
        errors = terms.apart() ? terms.reader(process.getErrorStream(), LiveOutput.STDERR) : null;
        give(process, input);
        boolean late =
            (terms.script() && terms.verbose())
                ? !PackageLocks.await(tree, deadlineNanos)
                : !tree.await(deadlineNanos);
        List<String> strays = List.of();
        if (late && terms.judge().isService(process.pid())) {
          over = true;
          return new Ended(0, "", false, true, List.of(), "");
        } else if (late) {
          tree.end(GRACE_MILLIS);
        } else if (terms.script() && terms.verbose()) {
          if (deadlineNanos - System.nanoTime() > ENDLESS_NANOS) {
            tree.awaitAll();
          }
          strays = tree.finish(Math.min(CHILDREN_NANOS, deadlineNanos - System.nanoTime()));
        } else if (!launches) {
          strays = tree.clear();
        }
        over = true;
        if (late && Thread.interrupted()) {
          throw new InterruptedException();
        }
        int exit = exit(process);
        String said = errors == null ? "" : errors.text(LAST_OUTPUT_MILLIS);
        return new Ended(exit, text(output, errors, terms), late, false, strays, said);
      } catch (InterruptedException e) {
        if (!over) {
          tree.end(GRACE_MILLIS);
        }
        over = true;
        Stopped stopped = new Stopped(text(output, errors, terms));
        Thread.interrupted(); // Clear the flag: the exception also covers later interrupts.
        throw stopped;
      } finally {
        if (!over) {
          tree.kill();
        }
      }
    }
  }

  private static String text(OutputReader output, OutputReader errors, Terms terms) {
    if (!terms.apart() || terms.isCheck()) {
      return output.text(LAST_OUTPUT_MILLIS);
    }
    Bytes out = Bytes.copyOf(output.bytes(LAST_OUTPUT_MILLIS));
    String said = errors.text(LAST_OUTPUT_MILLIS);
    return new CommandOutput(out, said, !output.isCut() && !errors.isCut()).text();
  }

  private static String marker(boolean launches) {
    return launches ? LAUNCH_MARKER : MARKER;
  }

  /**
   * Kills the processes that programs of a killed agent left behind, except those that may keep
   * running.
   *
   * @return the number of killed processes
   */
  public static int endLeftovers() {
    int ended = 0;
    for (long pid : ProcessTable.pids()) {
      boolean orphan =
          ProcessTree.mark(pid, MARKER)
                  .filter(mark -> mark.matches("[0-9]{1,18}-.*"))
                  .map(mark -> Long.parseLong(mark.substring(0, mark.indexOf('-'))))
                  .or(() -> LimitMark.of(pid).map(LimitMark::agent))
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

  private static OutputPipe start(List<String> command, Path folder, String mark, Terms terms)
      throws IOException {
    List<String> words = ProgramFile.inOwnSession(command);
    ProcessBuilder builder =
        new ProcessBuilder(terms.script() ? ScriptEnvironment.withSignals(words) : words);
    builder.directory(folder.toFile()).redirectErrorStream(!terms.apart());
    if (!terms.reads()) {
      builder.redirectOutput(ProcessBuilder.Redirect.DISCARD);
    }
    Map<String, String> environment = builder.environment();
    environment.clear();
    environment.putAll(
        terms.script()
            ? ScriptEnvironment.of(System.getenv())
            : Map.of("PATH", SEARCH_PATH, "LC_ALL", "C"));
    environment.put(marker(terms.launches()), mark);
    return terms.script() && !terms.launches() && !terms.isCheck()
        ? OutputPipe.lasting(builder)
        : OutputPipe.usual(builder);
  }

  /**
   * Writes to the program's standard input. The input is short and fits into the pipe, so this does
   * not block; the program need not read it.
   */
  private static void give(Process process, String input) {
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
