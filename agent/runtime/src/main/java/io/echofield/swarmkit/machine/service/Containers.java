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
  private static final Pattern BY_USER =
      Pattern.compile("\"(StoppedByUser|HasBeenManuallyStopped)\":\\s*true");
  private static final int AFTER_TERM = 128 + 15;

  private final Path root;
  private final Path program;
  private final boolean docker;

  /**
   * The main process of each container, cached so that checking a running container starts no
   * program.
   */
  private final Map<String, ProcessTable.Stat> known = new ConcurrentHashMap<>();

  Containers(Path root, String program) {
    this.root = root;
    this.program = root.resolve("usr/bin").resolve(program);
    this.docker = program.equals("docker");
  }

  @Override
  public Optional<Service> look(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    Optional<ProcessTable.Stat> main =
        Optional.ofNullable(known.get(name))
            .flatMap(old -> ProcessTable.remaining(List.of(old)).stream().findFirst());
    if (main.isPresent()) {
      return Optional.of(runs(name, main.get()));
    }
    return ask(name, deadlineNanos);
  }

  private boolean isHere() {
    return Files.isExecutable(program)
        && (!docker || Files.exists(root.resolve("run/docker.sock")));
  }

  @Override
  public List<String> names(long deadlineNanos) throws IOException, InterruptedException {
    return isHere()
        ? call(deadlineNanos, "container", "ls", "--all", "--format", "{{.Names}}")
            .output()
            .lines()
            .filter(Services::isLegalName)
            .toList()
        : List.of();
  }

  @Override
  public Optional<Service> ask(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!isHere()) {
      return Optional.empty();
    }
    Program.Ended ended =
        call(deadlineNanos, "container", "inspect", "--format", "{{.Id}} {{json .State}}", name);
    String state = ended.output();
    Optional<String> status = value(STATUS, state);
    if (ended.exit() != 0 && state.toLowerCase(Locale.ROOT).contains("no such container")) {
      return Optional.empty();
    }
    if (ended.late() || status.isEmpty()) {
      throw new IOException(program + " gives no answer: " + ended.lastLine());
    }
    if (status.get().equals("running")) {
      Optional<ProcessTable.Stat> main =
          value(PID, state).map(Long::parseLong).flatMap(ProcessTable::stat);
      main.ifPresent(found -> known.put(name, found));
      return Optional.of(
          main.map(found -> runs(name, found))
              .orElseGet(() -> state(name, Service.Life.RUNS, "running")));
    }
    String exit = value(EXIT, state).orElse("0");
    boolean wanted = wantedStop(state, Integer.parseInt(exit));
    return Optional.of(
        switch (status.get()) {
          case "restarting", "configured", "initialized" ->
              state(name, Service.Life.STARTING, status.get());
          case "exited", "stopped", "dead" ->
              state(
                  name,
                  wanted ? Service.Life.STOPPED : Service.Life.DOWN,
                  "ended with exit code " + exit);
          default -> state(name, Service.Life.STOPPED, status.get());
        });
  }

  /** Whether the container was stopped on purpose. Docker records that only in its own file. */
  private boolean wantedStop(String state, int exit) {
    if (BY_USER.matcher(state).find() || exit == 0 || exit == AFTER_TERM) {
      return true;
    }
    String id = state.split(" ", 2)[0];
    Path file = root.resolve("var/lib/docker/containers").resolve(id).resolve("config.v2.json");
    // Without root, or with an engine that uses a custom data folder, only the exit code is known.
    return docker && id.matches("[0-9a-f]{64}") && BY_USER.matcher(KernelFiles.whole(file)).find();
  }

  @Override
  public String stop(String name, long deadlineNanos) {
    // The engine stops the container as part of the restart, and kills what remains.
    return "";
  }

  @Override
  public String start(String name, long deadlineNanos) throws IOException, InterruptedException {
    // Podman has no daemon: this call spawns the processes that run the container.
    Program.Ended ended =
        Program.askAndLaunch(
            List.of(program.toString(), "restart", "--time", "5", name), "", deadlineNanos);
    if (ended.late() || ended.exit() != 0) {
      throw new IOException(
          program
              + " restart "
              + name
              + (ended.late() ? " did not end in time" : " failed: " + ended.lastLine()));
    }
    return "";
  }

  private Program.Ended call(long deadlineNanos, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(words));
    return Program.run(command, deadlineNanos);
  }

  private static Optional<String> value(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map((MatchResult found) -> found.group(1));
  }

  private static Service runs(String name, ProcessTable.Stat main) {
    return Service.alive(name, Service.Kind.CONTAINER, main, ProcessTable.family(main.pid()));
  }

  private static Service state(String name, Service.Life life, String reason) {
    return new Service(name, Service.Kind.CONTAINER, life, List.of(), 0, reason);
  }
}
