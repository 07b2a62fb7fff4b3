package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.core.time.Spans;
import io.echofield.swarmkit.machine.process.ProcessTable;
import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Manages services that systemd runs. Finds no services if systemd is not the init system. */
final class SystemdUnits implements ServiceManager {
  /** Age up to which a service may still be starting, so that systemctl is always queried. */
  private static final long STARTUP_MILLIS = 90_000;

  private static final String SUFFIX = ".service";

  /** Time reserved at the end of a slow restart for starting the dependent units. */
  private static final long DEPENDENTS_RESERVE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Path systemdRunFolder;
  private final Path cgroupRoot;
  private final String systemctl;
  private final InitScripts scripts;
  private final UnfinishedRestarts unfinishedRestarts;

  /** The dependent units found during the latest restart of each service. */
  private final Map<String, UnitDependents> dependentsByName = new ConcurrentHashMap<>();

  /** The control group of each unit, cached so that checking a running unit starts no program. */
  private final Map<String, CachedUnit> cachedUnitByName = new ConcurrentHashMap<>();

  /**
   * A unit's control group and main PID. A different main PID shows that the unit was restarted.
   */
  private record CachedUnit(Path group, long main) {}

  private final Map<String, UnitRestarts> restartsByName = new ConcurrentHashMap<>();

  /** Units that systemd made from init scripts. */
  private final Set<String> initScriptUnits = ConcurrentHashMap.newKeySet();

  /**
   * @param scripts provides the state of services that systemd runs through an init script
   */
  SystemdUnits(Path root, InitScripts scripts, UnfinishedRestarts unfinishedRestarts) {
    this.unfinishedRestarts = unfinishedRestarts;
    this.scripts = scripts;
    this.systemdRunFolder = root.resolve("run/systemd/system");
    this.cgroupRoot = root.resolve("sys/fs/cgroup");
    this.systemctl = root.resolve("usr/bin/systemctl").toString();
  }

  @Override
  public Optional<Service> status(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    CachedUnit unit = cachedUnitByName.get(name);
    if (unit != null) {
      Service service = stateFromCgroup(name, unit.group());
      if (service.ageMillis() > STARTUP_MILLIS
          && service.state() == Service.State.RUNS
          && main(service) == unit.main()) {
        return Optional.of(service.withRestartLoop(history(name).suspectedLoop(System.nanoTime())));
      }
    }
    return uncachedStatus(name, deadlineNanos);
  }

  private static long main(Service service) {
    return service.pids().isEmpty() ? 0 : service.pids().getFirst();
  }

  private UnitRestarts history(String name) {
    return restartsByName.computeIfAbsent(name, key -> new UnitRestarts());
  }

  @Override
  public Optional<Service> uncachedStatus(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!Files.isDirectory(systemdRunFolder)) {
      return Optional.empty();
    }
    Program.Result ended =
        systemctl(deadlineNanos, "show", "--property=" + UnitReport.PROPERTIES, "--", name);
    UnitReport unit = UnitReport.parse(ended.output());
    if (ended.timedOut() || unit.value("ActiveState").isEmpty()) {
      throw new IOException("systemctl did not respond: " + ended.lastLine());
    }
    if (unit.value("LoadState").equals("not-found")) {
      return Optional.empty();
    }
    String group = unit.value("ControlGroup");
    if (unit.isFromInitScript()) {
      initScriptUnits.add(name);
    }
    Service service = group.isEmpty() ? withoutProcess(name) : stateFromCgroup(name, group(group));
    // Do not cache an activating unit: only systemd knows when its startup has finished.
    if (!group.isEmpty() && !unit.value("ActiveState").equals("activating")) {
      cachedUnitByName.put(name, new CachedUnit(group(group), main(service)));
    }
    long now = System.nanoTime();
    Optional<String> restartLoop = history(name).observe(unit, now);
    Service derived = deriveState(service, unit, restartLoop, deadlineNanos);
    // With socket activation, systemd accepts the connection, so a response proves nothing.
    boolean canProve =
        derived.state() != Service.State.FAILING
            || unit.triggers().stream().noneMatch(SystemdUnits::isOnDemandTrigger);
    return Optional.of(
        canProve ? derived.withRestartLoop(history(name).suspectedLoop(now)) : derived);
  }

  /**
   * Derives the service state from systemd's report. {@code restartLoop} holds the reason if the
   * unit keeps failing.
   */
  private Service deriveState(
      Service service, UnitReport unit, Optional<String> restartLoop, long deadlineNanos)
      throws IOException, InterruptedException {
    Optional<Service> failing =
        restartLoop.map(reason -> withState(service, Service.State.FAILING, reason));
    return switch (unit.value("ActiveState")) {
      case "active", "reloading", "refreshing" ->
          failing.isPresent() ? failing.get() : activeState(service, unit, deadlineNanos);
      case "activating" ->
          failing.orElseGet(
              () -> withState(service, Service.State.STARTING, startingReason(service, unit)));
      case "deactivating" -> {
        if (unit.isSuccessful()) {
          yield withState(service, Service.State.STOPPED, unit.state());
        }
        // After a failure, systemd has yet to decide whether to restart the unit.
        yield failing.orElseGet(() -> withState(service, Service.State.STARTING, unit.state()));
      }
      case "failed" -> failedState(service, unit, deadlineNanos);
      default -> inactiveState(service, unit, deadlineNanos);
    };
  }

  private Service activeState(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    if (service.state() == Service.State.DOWN && !service.pids().isEmpty()) {
      return service;
    }
    if (service.pids().isEmpty() && unit.isFromInitScript()) {
      // Unless the script names its pid file, systemd reports a crashed service as running.
      Optional<Service> seen =
          scripts
              .status(service.name(), deadlineNanos)
              .filter(
                  one -> one.state() == Service.State.DOWN || one.state() == Service.State.STOPPED);
      if (seen.isPresent()) {
        return withState(service, seen.get().state(), seen.get().reason());
      }
    }
    return withState(service, Service.State.RUNS, unit.state());
  }

  /**
   * Describes a starting unit, with the duration if it is long: systemd aborts a start only if the
   * unit has a timeout.
   */
  private static String startingReason(Service service, UnitReport unit) {
    String fault = unit.isSuccessful() ? "" : ": " + unit.failureReason();
    return service.ageMillis() > STARTUP_MILLIS
        ? unit.state() + " for " + Spans.approximate(service.ageMillis())
        : unit.state() + fault;
  }

  private Service failedState(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    // A request would activate the failed unit again and make it look healthy.
    boolean isStartedByRequest =
        activeTriggers(unit, deadlineNanos).stream().anyMatch(SystemdUnits::isOnDemandTrigger);
    return withState(
        service,
        isStartedByRequest ? Service.State.FAILING : Service.State.DOWN,
        "failed: " + unit.failureReason());
  }

  /** Returns the state of an inactive unit, which may be waiting for on-demand activation. */
  private Service inactiveState(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    String name = service.name();
    String load = unit.value("LoadState");
    if (load.equals("masked")) {
      return withState(
          service,
          Service.State.STOPPED,
          "it is masked; to allow its start, " + unmaskAdvice(name));
    } else if (load.equals("bad-setting") || load.equals("error")) {
      String hint = "its unit file is invalid; type: systemctl status " + name;
      return withState(service, Service.State.STOPPED, hint);
    }
    List<String> triggers = activeTriggers(unit, deadlineNanos);
    Optional<String> request =
        triggers.stream().filter(SystemdUnits::isOnDemandTrigger).findFirst();
    if (request.isPresent()) {
      return withState(service, Service.State.IDLE, request.get() + " starts it when needed");
    }
    return triggers.isEmpty()
        ? withState(service, Service.State.STOPPED, unit.state())
        : withState(service, Service.State.RUNS, "waits for " + triggers.getFirst());
  }

  private static boolean isOnDemandTrigger(String trigger) {
    return !trigger.endsWith(".timer");
  }

  private List<String> activeTriggers(UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    List<String> triggers = unit.triggers();
    if (triggers.isEmpty()) {
      return triggers;
    }
    List<String> words = new ArrayList<>(List.of("is-active", "--"));
    words.addAll(triggers);
    // systemctl prints one line per unit, in the same order.
    List<String> states =
        systemctl(deadlineNanos, words.toArray(String[]::new)).output().lines().toList();
    return IntStream.range(0, Math.min(states.size(), triggers.size()))
        .filter(i -> states.get(i).equals("active"))
        .mapToObj(triggers::get)
        .toList();
  }

  /**
   * {@inheritDoc}
   *
   * <p>Leaves out templates such as wg-quick@, which run only with an instance name.
   */
  @Override
  public List<String> names(long deadlineNanos) throws IOException, InterruptedException {
    return Files.isDirectory(systemdRunFolder)
        ? systemctl(deadlineNanos, "list-unit-files", "--type=service", "--no-legend", "--no-pager")
            .output()
            .lines()
            .map(line -> line.strip().split("\\s", 2)[0])
            .filter(unit -> unit.endsWith(SUFFIX) && !unit.endsWith("@" + SUFFIX))
            .map(unit -> unit.substring(0, unit.length() - SUFFIX.length()))
            .toList()
        : List.of();
  }

  @Override
  public void prepareRestart(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    UnitDependents others = new UnitDependents(name, this::systemctl, unfinishedRestarts);
    others.find(deadlineNanos);
    dependentsByName.put(name, others);
  }

  @Override
  public String stop(String name, long deadlineNanos) throws IOException, InterruptedException {
    String remark = initScriptUnits.contains(name) ? scripts.renameStalePidFiles(name) : "";
    if (dependentsByName.get(name).mayStop()) {
      systemctl(deadlineNanos, "stop", "--no-block", "--", name);
    } else {
      // The dependent units keep running until systemd propagates the restart to them.
      systemctl(deadlineNanos, "stop", "--no-block", "--job-mode=ignore-dependencies", "--", name);
    }
    return remark;
  }

  @Override
  public String start(String name, long deadlineNanos) throws IOException, InterruptedException {
    // After five failures in a row systemd refuses a plain start.
    systemctl(deadlineNanos, "reset-failed", "--", name);
    UnitDependents others = dependentsByName.get(name);
    Program.Result ended =
        systemctl(
            deadlineNanos - (others.isEmpty() ? 0 : DEPENDENTS_RESERVE_NANOS),
            "restart",
            "--",
            name);
    // Start the dependents even after a failure: systemd may still be starting the service, and a
    // firewall may run without it.
    others.start(deadlineNanos);
    String remark = others.await(deadlineNanos);
    if (ended.timedOut() || ended.exit() != 0) {
      throw new IOException(
          "systemctl restart "
              + name
              + (ended.timedOut() ? " timed out" : " failed: " + firstLine(ended.output()))
              + (ended.output().contains(" is masked.")
                  ? " To allow it, " + unmaskAdvice(name)
                  : ""));
    }
    return remark;
  }

  private static String unmaskAdvice(String name) {
    return "type: sudo systemctl unmask " + name;
  }

  /** Returns the first line of systemctl's output, which holds the reason. */
  private static String firstLine(String output) {
    return output.strip().lines().findFirst().orElse("no reason given");
  }

  private Program.Result systemctl(long deadlineNanos, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(systemctl));
    command.addAll(List.of(words));
    return Program.run(command, deadlineNanos);
  }

  private Path group(String name) {
    Path legacy = cgroupRoot.resolve("systemd" + name);
    return Files.isDirectory(legacy) ? legacy : cgroupRoot.resolve(name.substring(1));
  }

  private static Service withoutProcess(String name) {
    return new Service(name, Service.Kind.UNIT, Service.State.DOWN, List.of(), 0, "no process");
  }

  private static Service stateFromCgroup(String name, Path group) {
    List<Long> pids = ProcessTable.cgroupPids(group);
    return ProcessTable.stats(pids).stream()
        .filter(stat -> !stat.isDead())
        .findFirst()
        .map(main -> Service.ofLiveProcess(name, Service.Kind.UNIT, main, pids))
        .orElseGet(() -> withoutProcess(name));
  }

  private static Service withState(Service service, Service.State state, String reason) {
    return new Service(
        service.name(), service.kind(), state, service.pids(), service.ageMillis(), reason);
  }
}
