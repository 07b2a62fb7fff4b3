package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the log of a service: from the journal, or from the engine of its container. */
public final class ServiceLog {
  /** Maximum number of log lines: as many as {@link Program#LONG_OUTPUT_BYTES_MAX} can hold. */
  public static final int LINES_MAX = 100_000;

  private static final int REPORT_LINES = 50;

  /** Maximum time that a repair waits for its report. */
  private static final long REPORT_SECONDS_MAX = 3;

  /**
   * Matches the timestamp of a journal entry. The colon in the UTC offset depends on the systemd
   * version.
   */
  private static final Pattern ENTRY_TIME =
      Pattern.compile("(?m)^([0-9-]{10}T[0-9:]{8}[+-][0-9]{2}):?([0-9]{2}) ");

  private final Path root;

  /**
   * Creates an instance.
   *
   * @param root the directory that contains run and usr
   */
  public ServiceLog(Path root) {
    this.root = root;
  }

  /**
   * Returns the last lines of a service's log.
   *
   * @param sinceSeconds earliest time in epoch seconds; 0 for no limit
   * @throws IOException with the reason, if there is no log or it cannot be read
   */
  public String lines(String name, long sinceSeconds, int lines, long deadlineNanos)
      throws IOException, InterruptedException {
    return lines(name, findService(name, deadlineNanos), sinceSeconds, lines, deadlineNanos);
  }

  private Optional<Service> findService(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!Services.isLegalName(name)) {
      throw new IOException(name + " is not the name of a service");
    }
    return new Services(root).withoutStatusCommands().status(name, deadlineNanos);
  }

  private String lines(
      String name, Optional<Service> service, long sinceSeconds, int lines, long deadlineNanos)
      throws IOException, InterruptedException {
    if (service.map(Service::kind).equals(Optional.of(Service.Kind.CONTAINER))) {
      return lastLines(
          lines,
          run(name, containerLogsCommand(name, sinceSeconds, lines, deadlineNanos), deadlineNanos));
    }
    // Given both --lines and --since, journalctl 252 prints the first lines of the period instead
    // of the last. So try --lines first. If those reach back too far, the period has fewer lines,
    // and neither call reads many.
    boolean byLines = sinceSeconds == 0 || lines < LINES_MAX;
    String text = byLines ? run(name, journalCommand(name, "--lines=" + lines), deadlineNanos) : "";
    if (sinceSeconds > 0 && firstEntrySeconds(text) < sinceSeconds) {
      text = run(name, journalCommand(name, "--since=@" + sinceSeconds), deadlineNanos);
    }
    // The journal still has the lines of a unit that was removed.
    if (service.isEmpty() && (text.isBlank() || text.contains("-- No entries --"))) {
      throw new IOException(
          "there is no service " + name + ": no unit, init script or container of root");
    }
    return lastLines(lines, text);
  }

  /** Returns the time of the first entry in the output of journalctl; 0 if it has none. */
  private static long firstEntrySeconds(String text) {
    return ENTRY_TIME
        .matcher(text)
        .results()
        .findFirst()
        .map(time -> OffsetDateTime.parse(time.group(1) + ":" + time.group(2)).toEpochSecond())
        .orElse(0L);
  }

  private static String run(String name, List<String> command, long deadlineNanos)
      throws IOException, InterruptedException {
    Program.Result ended = Program.runVerbose(command, deadlineNanos);
    if (ended.timedOut() || ended.exit() != 0) {
      String why = ended.timedOut() ? "timed out; request fewer lines" : ended.lastLine();
      throw new IOException("cannot read the log of " + name + ": " + why);
    }
    return ended.output();
  }

  /** Returns the last lines of a text, each with its line end. */
  public static String lastLines(int lines, String text) {
    int at = text.length() - 1;
    for (int left = lines; left > 0 && at >= 0; left--) {
      at = text.lastIndexOf('\n', at - 1);
    }
    return text.substring(at + 1);
  }

  private List<String> journalCommand(String name, String range) throws IOException {
    Path program =
        Stream.of("usr/bin/journalctl", "bin/journalctl")
            .map(root::resolve)
            .filter(Files::isExecutable)
            .findFirst()
            .orElseThrow(() ->
                new IOException(
                    "this machine has no journal; accept a log file instead: logs=/var/log/FILE"));
    return List.of(
        program.toString(), "--unit=" + name, range, "--output=short-iso", "--all", "--no-pager");
  }

  private List<String> containerLogsCommand(
      String name, long sinceSeconds, int lines, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean docker = new Containers(root, "docker").status(name, deadlineNanos).isPresent();
    return List.of(
        root.resolve(docker ? "usr/bin/docker" : "usr/bin/podman").toString(),
        "logs",
        "--timestamps",
        "--since=" + sinceSeconds,
        "--tail=" + lines,
        name);
  }

  /**
   * Returns the state and the last lines of a service, as far as they can be read within a few
   * seconds.
   */
  public String report(String name) {
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(REPORT_SECONDS_MAX);
    StringBuilder text = new StringBuilder("--- service " + name + "\n");
    try {
      Optional<Service> service = findService(name, deadline);
      if (service.isEmpty()) {
        return ""; // The name is not a service; it may be a network interface.
      }
      text.append(service.get().kind().displayName()).append(": ").append(service.get().reason());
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
