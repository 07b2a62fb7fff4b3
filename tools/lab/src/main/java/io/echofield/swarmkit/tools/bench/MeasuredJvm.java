package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.cli.agent.LogLines;
import io.echofield.swarmkit.tools.field.Build;
import io.echofield.swarmkit.tools.measure.Trial;
import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs a class of this program in a separate process with an agent's JVM flags.
 *
 * <p>The process reports numbers as lines of {@code name value} on its standard output, then prints
 * {@code done}. It ends when its standard input closes, so it never outlives this process. Not
 * thread-safe.
 */
final class MeasuredJvm implements AutoCloseable {
  /** System property with an agent's JVM flags, one per line; set by the launcher. */
  static final String FLAGS_PROPERTY = "echofield.agent-flags";

  static final String DONE = "done";

  private final Process process;
  private final Map<String, Double> numbers;

  private MeasuredJvm(Process process, Map<String, Double> numbers) {
    this.process = process;
    this.numbers = numbers;
  }

  /**
   * Starts the process and waits until it has finished its work. Its stderr goes to ours.
   *
   * @throws IOException if the process exits before it has finished
   */
  static MeasuredJvm run(Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return runWrapped(List.of(), main, arguments);
  }

  /** Like {@link #run}, but through a wrapper command that runs the JVM in its own environment. */
  static MeasuredJvm runWrapped(List<String> wrapper, Class<?> main, String... arguments)
      throws IOException, InterruptedException {
    return start(wrapper, List.of(), ownClassPath(), main, List.of(arguments));
  }

  /**
   * Like {@link #run}, but with JVM flags that override an agent's, and with the classes of the
   * given build. Classes missing there come from the current build.
   */
  static MeasuredJvm runWith(Build build, List<String> flags, Class<?> main, List<String> arguments)
      throws IOException, InterruptedException {
    Path lib = build.launcher().toRealPath().resolve("../../lib").normalize();
    String classPath =
        build.side().equals(Trial.OURS)
            ? ownClassPath()
            : String.join(File.pathSeparator, lib + "/*", lib + "/lab/*", ownClassPath());
    return start(List.of(), flags, classPath, main, arguments);
  }

  private static String ownClassPath() {
    return System.getProperty("java.class.path");
  }

  private static MeasuredJvm start(
      List<String> wrapper,
      List<String> moreFlags,
      String classPath,
      Class<?> main,
      List<String> arguments)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(wrapper);
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(flags());
    command.addAll(moreFlags);
    command.addAll(LogLines.jvmFlags()); // Standard output is for the numbers.
    command.add("-Dechofield.home=" + System.getProperty("echofield.home", ""));
    command.addAll(List.of("-cp", classPath, main.getName()));
    command.addAll(arguments);
    ProcessBuilder builder = new ProcessBuilder(command);
    Process process = builder.redirectError(ProcessBuilder.Redirect.INHERIT).start();
    boolean done = false;
    try {
      Map<String, Double> numbers = new HashMap<>();
      done = read(process.inputReader(StandardCharsets.UTF_8), numbers);
      if (!done) {
        throw new IOException(
            Texts.format(
                "the process for \"%s\" exited with code %d",
                String.join(" ", arguments), process.waitFor()));
      }
      return new MeasuredJvm(process, numbers);
    } finally {
      if (!done) {
        process.destroyForcibly();
      }
    }
  }

  private static List<String> flags() throws IOException {
    String flags = System.getProperty(FLAGS_PROPERTY);
    if (flags == null) {
      throw new IOException("the agent's JVM flags are unknown; run this with bin/echofield");
    }
    return flags.lines().filter(flag -> !flag.isBlank()).toList();
  }

  private static boolean read(BufferedReader lines, Map<String, Double> numbers)
      throws IOException {
    String line = lines.readLine();
    while (line != null && !line.equals(DONE)) {
      int space = line.indexOf(' ');
      numbers.put(line.substring(0, space), Double.parseDouble(line.substring(space + 1)));
      line = lines.readLine();
    }
    return line != null;
  }

  /**
   * Returns a reported number.
   *
   * @throws IOException if the process did not report it
   */
  double number(String name) throws IOException {
    Double number = numbers.get(name);
    if (number == null) {
      throw new IOException("the process did not report \"" + name + "\"");
    }
    return number;
  }

  /**
   * Returns the CPU time that the process has used so far.
   *
   * @throws IOException if the process has exited
   */
  long cpuNanos() throws IOException {
    return process
        .info()
        .totalCpuDuration()
        .orElseThrow(() -> new IOException("a measured process has ended"))
        .toNanos();
  }

  /** Kills the process with SIGKILL, whatever it is doing, and waits for its end. */
  void kill() throws InterruptedException {
    process.destroyForcibly().waitFor();
  }

  /** Lets the process end normally and waits for that; does nothing after a kill. */
  @Override
  public void close() throws IOException {
    process.getOutputStream().close();
    process.onExit().join();
  }
}
