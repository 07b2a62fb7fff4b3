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

/** Manages services that systemd runs. Finds none if systemd did not start the machine. */
final class SystemdUnits implements ServiceManager {
  /** Age up to which a service may still be starting, so that systemctl is always queried. */
  private static final long YOUNG_MILLIS = 90_000;

  private static final String SUFFIX = ".service";

  /** Time reserved at the end of a slow restart for starting the dependent units. */
  private static final long DEPENDENTS_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Path running;
  private final Path groups;
  private final String systemctl;
  private final InitScripts scripts;
  private final UnfinishedRestarts unfinished;

  /** The dependent units found during the latest restart of each service. */
  private final Map<String, UnitDependents> dependents = new ConcurrentHashMap<>();

  /** The control group of each unit, cached so that checking a running unit starts no program. */
  private final Map<String, Known> known = new ConcurrentHashMap<>();

  /**
   * A unit's control group and main PID. A different main PID shows that the unit was restarted.
   */
  private record Known(Path group, long main) {}

  private final Map<String, UnitRestarts> restarts = new ConcurrentHashMap<>();

  /** Units that systemd made from init scripts. */
  private final Set<String> ofScripts = ConcurrentHashMap.newKeySet();

  /**
   * @param scripts provides the state of services that systemd runs through an init script
   */
  SystemdUnits(Path root, InitScripts scripts, UnfinishedRestarts unfinished) {
    this.unfinished = unfinished;
    this.scripts = scripts;
    this.running = root.resolve("run/systemd/system");
    this.groups = root.resolve("sys/fs/cgroup");
    this.systemctl = root.resolve("usr/bin/systemctl").toString();
  }

  @Override
  public Optional<Service> look(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    Known unit = known.get(name);
    if (unit != null) {
      Service service = runs(name, unit.group());
      if (service.ageMillis() > YOUNG_MILLIS
          && service.life() == Service.Life.RUNS
          && main(service) == unit.main()) {
        return Optional.of(service.with(history(name).unproven(System.nanoTime())));
      }
    }
    return ask(name, deadlineNanos);
  }

  private static long main(Service service) {
    return service.pids().isEmpty() ? 0 : service.pids().get(0);
  }

  private UnitRestarts history(String name) {
    return restarts.computeIfAbsent(name, key -> new UnitRestarts());
  }

  @Override
  public Optional<Service> ask(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!Files.isDirectory(running)) {
      return Optional.empty();
    }
    Program.Ended ended =
        systemctl(deadlineNanos, "show", "--property=" + UnitReport.PROPERTIES, "--", name);
    UnitReport unit = UnitReport.read(ended.output());
    if (ended.late() || unit.value("ActiveState").isEmpty()) {
      throw new IOException("systemctl gives no answer: " + ended.lastLine());
    }
    if (unit.value("LoadState").equals("not-found")) {
      return Optional.empty();
    }
    String group = unit.value("ControlGroup");
    if (unit.isOfScript()) {
      ofScripts.add(name);
    }
    Service service = group.isEmpty() ? none(name) : runs(name, group(group));
    // Only systemd can tell when a start is over, however long it takes.
    if (!group.isEmpty() && !unit.value("ActiveState").equals("activating")) {
      known.put(name, new Known(group(group), main(service)));
    }
    long now = System.nanoTime();
    Optional<String> loop = history(name).seen(unit, now);
    Service judged = judged(service, unit, loop, deadlineNanos);
    // With socket activation, systemd accepts the connection, so a response proves nothing.
    boolean canProve =
        judged.life() != Service.Life.FAILING
            || unit.triggers().stream().noneMatch(SystemdUnits::isByRequest);
    return Optional.of(canProve ? judged.with(history(name).unproven(now)) : judged);
  }

  /**
   * Derives the service state from systemd's report. {@code loop} holds the reason if the unit
   * keeps failing.
   */
  private Service judged(
      Service service, UnitReport unit, Optional<String> loop, long deadlineNanos)
      throws IOException, InterruptedException {
    Optional<Service> failing = loop.map(reason -> with(service, Service.Life.FAILING, reason));
    return switch (unit.value("ActiveState")) {
      case "active", "reloading", "refreshing" ->
          failing.isPresent() ? failing.get() : active(service, unit, deadlineNanos);
      case "activating" ->
          failing.orElseGet(() -> with(service, Service.Life.STARTING, starting(service, unit)));
      case "deactivating" -> {
        if (unit.isWell()) {
          yield with(service, Service.Life.STOPPED, unit.state());
        }
        // After a failure systemd decides next whether to restart it.
        yield failing.orElseGet(() -> with(service, Service.Life.STARTING, unit.state()));
      }
      case "failed" -> failed(service, unit, deadlineNanos);
      default -> inactive(service, unit, deadlineNanos);
    };
  }

  private Service active(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    if (service.life() == Service.Life.DOWN && !service.pids().isEmpty()) {
      return service;
    }
    if (service.pids().isEmpty() && unit.isOfScript()) {
      // Unless the script names its pid file, systemd takes a crashed service for a running one.
      Optional<Service> seen =
          scripts
              .look(service.name(), deadlineNanos)
              .filter(one -> one.life() == Service.Life.DOWN || one.life() == Service.Life.STOPPED);
      if (seen.isPresent()) {
        return with(service, seen.get().life(), seen.get().reason());
      }
    }
    return with(service, Service.Life.RUNS, unit.state());
  }

  /**
   * Describes a starting unit, with the duration if it is long: systemd aborts a start only if the
   * unit has a timeout.
   */
  private static String starting(Service service, UnitReport unit) {
    String fault = unit.isWell() ? "" : ": " + unit.fault();
    return service.ageMillis() > YOUNG_MILLIS
        ? unit.state() + " for " + Spans.approximate(service.ageMillis())
        : unit.state() + fault;
  }

  private Service failed(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    // A request would activate the failed unit again and make it look healthy.
    boolean isStartedByRequest =
        activeTriggers(unit, deadlineNanos).stream().anyMatch(SystemdUnits::isByRequest);
    return with(
        service,
        isStartedByRequest ? Service.Life.FAILING : Service.Life.DOWN,
        "failed: " + unit.fault());
  }

  /** Returns the state of a unit that does not run, perhaps because nothing needs it now. */
  private Service inactive(Service service, UnitReport unit, long deadlineNanos)
      throws IOException, InterruptedException {
    String name = service.name();
    String load = unit.value("LoadState");
    if (load.equals("masked")) {
      return with(
          service, Service.Life.STOPPED, "it is masked; to allow its start, " + unmask(name));
    } else if (load.equals("bad-setting") || load.equals("error")) {
      String hint = "its unit file has a mistake; type: systemctl status " + name;
      return with(service, Service.Life.STOPPED, hint);
    }
    List<String> triggers = activeTriggers(unit, deadlineNanos);
    Optional<String> request = triggers.stream().filter(SystemdUnits::isByRequest).findFirst();
    if (request.isPresent()) {
      return with(service, Service.Life.IDLE, request.get() + " starts it when needed");
    }
    return triggers.isEmpty()
        ? with(service, Service.Life.STOPPED, unit.state())
        : with(service, Service.Life.RUNS, "waits for " + triggers.get(0));
  }

  private static boolean isByRequest(String trigger) {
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
    return Files.isDirectory(running)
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
    UnitDependents others = new UnitDependents(name, this::systemctl, unfinished);
    others.find(deadlineNanos);
    dependents.put(name, others);
  }

  @Override
  public String stop(String name, long deadlineNanos) throws IOException, InterruptedException {
    String remark = ofScripts.contains(name) ? scripts.putOldPidFilesAside(name) : "";
    if (dependents.get(name).mayStop()) {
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
    UnitDependents others = dependents.get(name);
    Program.Ended ended =
        systemctl(deadlineNanos - (others.isEmpty() ? 0 : DEPENDENTS_NANOS), "restart", "--", name);
    // Start the dependents even after a failure: systemd may still be starting the service, and a
    // firewall may run without it.
    others.start(deadlineNanos);
    String remark = others.await(deadlineNanos);
    if (ended.late() || ended.exit() != 0) {
      throw new IOException(
          "systemctl restart "
              + name
              + (ended.late() ? " did not end in time" : " failed: " + first(ended.output()))
              + (ended.output().contains(" is masked.") ? " To allow it, " + unmask(name) : ""));
    }
    return remark;
  }

  private static String unmask(String name) {
    return "type: sudo systemctl unmask " + name;
  }

  /** Returns the first line of systemctl's output, which holds the reason. */
  private static String first(String output) {
    return output.strip().lines().findFirst().orElse("no reason given");
  }

  private Program.Ended systemctl(long deadlineNanos, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(systemctl));
    command.addAll(List.of(words));
    return Program.run(command, deadlineNanos);
  }

  private Path group(String name) {
    Path legacy = groups.resolve("systemd" + name);
    return Files.isDirectory(legacy) ? legacy : groups.resolve(name.substring(1));
  }

  private static Service none(String name) {
    return new Service(name, Service.Kind.UNIT, Service.Life.DOWN, List.of(), 0, "no process");
  }

  private static Service runs(String name, Path group) {
    List<Long> pids = ProcessTable.members(group);
    return ProcessTable.stats(pids).stream()
        .filter(stat -> !stat.isDead())
        .findFirst()
        .map(main -> Service.alive(name, Service.Kind.UNIT, main, pids))
        .orElseGet(() -> none(name));
  }

  private static Service with(Service service, Service.Life life, String reason) {
    return new Service(
        service.name(), service.kind(), life, service.pids(), service.ageMillis(), reason);
  }
}
