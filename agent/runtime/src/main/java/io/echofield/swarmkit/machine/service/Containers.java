package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Manages containers of Docker or Podman by name, if the program is installed and Docker's engine
 * runs.
 */
final class Containers implements ServiceManager {
  private static final Pattern STATUS = Pattern.compile("\"Status\":\\s*\"([a-z]+)\"");
  private static final Pattern PID = Pattern.compile("\"Pid\":\\s*([0-9]{1,9})");
  private static final Pattern EXIT = Pattern.compile("\"ExitCode\":\\s*([0-9]{1,3})");
  private static final Pattern STOPPED_BY_USER =
      Pattern.compile("\"(StoppedByUser|HasBeenManuallyStopped)\":\\s*true");
  private static final int SIGTERM_EXIT_CODE = 128 + 15;

  private final Path root;
  private final Path program;
  private final boolean docker;

  /**
   * The main process of each container, cached so that checking a running container starts no
   * program.
   */
  private final Map<String, ProcessTable.Stat> mainProcessByName = new ConcurrentHashMap<>();

  Containers(Path root, String program) {
    this.root = root;
    this.program = root.resolve("usr/bin").resolve(program);
    this.docker = program.equals("docker");
  }

  @Override
  public Optional<Service> status(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    Optional<ProcessTable.Stat> main =
        Optional.ofNullable(mainProcessByName.get(name))
            .flatMap(old -> ProcessTable.stillAlive(List.of(old)).stream().findFirst());
    if (main.isPresent()) {
      return Optional.of(runningService(name, main.get()));
    }
    return uncachedStatus(name, deadlineNanos);
  }

  private boolean isAvailable() {
    return Files.isExecutable(program)
        && (!docker || Files.exists(root.resolve("run/docker.sock")));
  }

  @Override
  public List<String> names(long deadlineNanos) throws IOException, InterruptedException {
    return isAvailable()
        ? runCommand(deadlineNanos, "container", "ls", "--all", "--format", "{{.Names}}")
            .output()
            .lines()
            .filter(Services::isLegalName)
            .toList()
        : List.of();
  }

  @Override
  public Optional<Service> uncachedStatus(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!isAvailable()) {
      return Optional.empty();
    }
    Program.Result ended =
        runCommand(
            deadlineNanos, "container", "inspect", "--format", "{{.Id}} {{json .State}}", name);
    String state = ended.output();
    Optional<String> status = firstGroup(STATUS, state);
    if (ended.exit() != 0 && state.toLowerCase(Locale.ROOT).contains("no such container")) {
      return Optional.empty();
    }
    if (ended.timedOut() || status.isEmpty()) {
      throw new IOException(program + " did not respond: " + ended.lastLine());
    }
    if (status.get().equals("running")) {
      Optional<ProcessTable.Stat> main =
          firstGroup(PID, state).map(Long::parseLong).flatMap(ProcessTable::stat);
      main.ifPresent(found -> mainProcessByName.put(name, found));
      return Optional.of(
          main.map(found -> runningService(name, found))
              .orElseGet(() -> state(name, Service.State.RUNS, "running")));
    }
    String exit = firstGroup(EXIT, state).orElse("0");
    boolean intended = wasStoppedOnPurpose(state, Integer.parseInt(exit));
    return Optional.of(
        switch (status.get()) {
          case "restarting", "configured", "initialized" ->
              state(name, Service.State.STARTING, status.get());
          case "exited", "stopped", "dead" ->
              state(
                  name,
                  intended ? Service.State.STOPPED : Service.State.DOWN,
                  "ended with exit code " + exit);
          default -> state(name, Service.State.STOPPED, status.get());
        });
  }

  /** Whether the container was stopped on purpose. Docker records that only in its own file. */
  private boolean wasStoppedOnPurpose(String state, int exit) {
    if (STOPPED_BY_USER.matcher(state).find() || exit == 0 || exit == SIGTERM_EXIT_CODE) {
      return true;
    }
    String id = state.split(" ", 2)[0];
    Path file = root.resolve("var/lib/docker/containers").resolve(id).resolve("config.v2.json");
    // Without root, or with an engine that uses a custom data folder, only the exit code is known.
    return docker
        && id.matches("[0-9a-f]{64}")
        && STOPPED_BY_USER.matcher(KernelFiles.readAll(file)).find();
  }

  @Override
  public String stop(String name, long deadlineNanos) {
    // The engine stops the container as part of the restart, and kills what remains.
    return "";
  }

  @Override
  public String start(String name, long deadlineNanos) throws IOException, InterruptedException {
    // Podman has no daemon: this call spawns the processes that run the container.
    Program.Result ended =
        Program.launchAndRead(
            List.of(program.toString(), "restart", "--time", "5", name), "", deadlineNanos);
    if (ended.timedOut() || ended.exit() != 0) {
      throw new IOException(
          program
              + " restart "
              + name
              + (ended.timedOut() ? " timed out" : " failed: " + ended.lastLine()));
    }
    return "";
  }

  private Program.Result runCommand(long deadlineNanos, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(words));
    return Program.run(command, deadlineNanos);
  }

  private static Optional<String> firstGroup(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map((MatchResult found) -> found.group(1));
  }

  private static Service runningService(String name, ProcessTable.Stat main) {
    return Service.ofLiveProcess(
        name, Service.Kind.CONTAINER, main, ProcessTable.withDescendants(main.pid()));
  }

  private static Service state(String name, Service.State life, String reason) {
    return new Service(name, Service.Kind.CONTAINER, life, List.of(), 0, reason);
  }
}
