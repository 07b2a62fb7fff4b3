package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Reads the log of a service: from the journal, or from the engine of its container. */
public final class ServiceLog {
  /** As many lines as {@link Program#LONG_OUTPUT_BYTES_MAX} can hold. */
  public static final int LINES_MAX = 100_000;

  private static final int REPORT_LINES = 50;

  /** A repair does not wait longer for its report. */
  private static final long REPORT_SECONDS_MAX = 3;

  private final Path root;

  /** {@code root}: contains run and usr. */
  public ServiceLog(Path root) {
    this.root = root;
  }

  /**
   * Returns the last lines.
   *
   * @param sinceSeconds since 1970; 0: all
   * @throws IOException with the reason, if there is no log or it cannot be read
   */
  public String lines(String name, long sinceSeconds, int lines, long deadlineNanos)
      throws IOException, InterruptedException {
    return lines(name, look(name, deadlineNanos), sinceSeconds, lines, deadlineNanos);
  }

  private Optional<Service> look(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!Services.isLegalName(name)) {
      throw new IOException(name + " is not the name of a service");
    }
    return new Services(root).withoutAskingScripts().look(name, deadlineNanos);
  }

  private String lines(
      String name, Optional<Service> service, long sinceSeconds, int lines, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean isContainer = service.map(Service::kind).equals(Optional.of(Service.Kind.CONTAINER));
    Program.Ended ended =
        Program.runVerbose(
            isContainer ? engine(name, sinceSeconds, lines) : journal(name, sinceSeconds, lines),
            deadlineNanos);
    if (ended.late() || ended.exit() != 0) {
      String why = ended.late() ? "it takes too long; ask for less" : ended.lastLine();
      throw new IOException("cannot read the log of " + name + ": " + why);
    }
    return last(lines, ended.output());
  }

  /** Returns the last lines of a text, each with its line end. */
  public static String last(int lines, String text) {
    int at = text.length() - 1;
    for (int left = lines; left > 0 && at >= 0; left--) {
      at = text.lastIndexOf('\n', at - 1);
    }
    return text.substring(at + 1);
  }

  private List<String> journal(String name, long sinceSeconds, int lines) throws IOException {
    Path program =
        Stream.of("usr/bin/journalctl", "bin/journalctl")
            .map(root::resolve)
            .filter(Files::isExecutable)
            .findFirst()
            .orElseThrow(
                () ->
                    new IOException(
                        "this machine has no journal; accept a log file instead: logs=/var/log/FILE"));
    // With both options, journalctl 252 prints the first lines of that time instead of the last.
    String range = sinceSeconds > 0 ? "--since=@" + sinceSeconds : "--lines=" + lines;
    return List.of(
        program.toString(), "--unit=" + name, range, "--output=short-iso", "--all", "--no-pager");
  }

  private List<String> engine(String name, long sinceSeconds, int lines) {
    boolean docker = Files.exists(root.resolve("run/docker.sock"));
    return List.of(
        root.resolve(docker ? "usr/bin/docker" : "usr/bin/podman").toString(),
        "logs",
        "--timestamps",
        "--since=" + sinceSeconds,
        "--tail=" + lines,
        name);
  }

  /** Returns the state and the last lines of a service, as far as they can be read in a moment. */
  public String report(String name) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(REPORT_SECONDS_MAX);
    StringBuilder text = new StringBuilder("--- service " + name + "\n");
    try {
      Optional<Service> service = look(name, deadline);
      if (service.isEmpty()) {
        return ""; // such as a network interface
      }
      text.append(service.get().kind().words()).append(": ").append(service.get().reason());
      text.append("\n--- its last log lines\n");
      text.append(lines(name, service, 0, REPORT_LINES, deadline));
    } catch (IOException e) {
      text.append(e.getMessage()).append('\n');
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return text.toString();
  }
}
