package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * The dependent units to start again after a service is restarted, because systemd propagates stops
 * but not starts. Not thread-safe.
 */
final class UnitDependents {
  /**
   * The inverses of Requires, Requisite, BindsTo, PartOf and StopPropagatedFrom: systemd.unit(5).
   */
  private static final List<String> RELATIONS =
      List.of("RequiredBy", "RequisiteOf", "BoundBy", "ConsistsOf", "PropagatesStopTo");

  /** The property with a unit's last start time; 0 once systemd has unloaded the unit. */
  private static final String START_TIME_PROPERTY = "ActiveEnterTimestampMonotonic";

  private static final String PROPERTIES =
      "Id,ActiveState,Job,Result,CanStart,Transient,ControlGroup,"
          + START_TIME_PROPERTY
          + ","
          + String.join(",", RELATIONS);

  /**
   * Glob for the device units of network interfaces. A VPN removes its interface when it stops,
   * which stops the units that are bound to that.
   */
  private static final String INTERFACE_UNITS = "sys-subsystem-net-devices-*.device";

  /** Maximum number of units per systemctl call, so that its output is not truncated. */
  private static final int UNITS_PER_CALL = 32;

  /** Maximum wait for the dependent units to start. systemd continues to start them afterwards. */
  private static final long START_MILLIS_MAX = 10_000;

  private static final long POLL_MILLIS = 200;

  /** Runs systemctl. */
  interface Systemctl {
    Program.Result run(long deadlineNanos, String... words)
        throws IOException, InterruptedException;
  }

  private final String service;
  private final Systemctl systemctl;
  private final UnfinishedRestarts unfinishedRestarts;
  private final Map<String, UnitReport> unitById = new TreeMap<>();

  UnitDependents(String service, Systemctl systemctl, UnfinishedRestarts unfinishedRestarts) {
    this.service = service;
    this.systemctl = systemctl;
    this.unfinishedRestarts = unfinishedRestarts;
  }

  /**
   * Finds the dependent units that are running, and those that an earlier restart left stopped.
   * Call before the stop.
   */
  void find(long deadlineNanos) throws IOException, InterruptedException {
    List<UnitReport> level = show(List.of(service, INTERFACE_UNITS), deadlineNanos);
    Set<String> seen = new HashSet<>();
    level.forEach(unit -> seen.add(unit.value("Id")));
    while (!level.isEmpty()) {
      // A stop also propagates through inactive units.
      List<String> next =
          level.stream().flatMap(UnitDependents::dependentsOf).filter(seen::add).toList();
      level = show(next, deadlineNanos);
      level.stream().filter(UnitDependents::isActive).forEach(this::add);
    }
    Map<String, String> left = unfinishedRestarts.dependents(service);
    for (UnitReport unit : show(left.keySet(), deadlineNanos)) {
      String started = unit.value(START_TIME_PROPERTY);
      if (started.equals("0") || started.equals(left.get(unit.value("Id")))) {
        add(unit);
      } else if (!isActive(unit)) {
        // The unit was started and stopped again since that restart.
        unfinishedRestarts.endDependent(unit.value("Id"));
      }
    }
  }

  private static Stream<String> dependentsOf(UnitReport unit) {
    return RELATIONS.stream().flatMap(relation -> unit.units(relation).stream());
  }

  private static boolean isActive(UnitReport unit) {
    return List.of("active", "activating", "reloading", "refreshing")
        .contains(unit.value("ActiveState"));
  }

  private void add(UnitReport unit) {
    unitById.put(unit.value("Id"), unit);
    unfinishedRestarts.beginDependent(unit.value("Id"), service, unit.value(START_TIME_PROPERTY));
  }

  boolean isEmpty() {
    return unitById.isEmpty();
  }

  /**
   * Whether all dependent units can be started again after a stop. This fails for transient units,
   * units that refuse a manual start, and this process's own unit.
   */
  boolean mayStop() {
    String groups = KernelFiles.readAll(Path.of("/proc/self/cgroup"));
    return unitById.values().stream()
        .noneMatch(unit ->
            unit.value("Transient").equals("yes")
                || unit.value("CanStart").equals("no")
                || groups.contains(":" + unit.value("ControlGroup") + "\n"));
  }

  /** Asks systemd to start the dependent units, without waiting. */
  void start(long deadlineNanos) throws IOException, InterruptedException {
    if (!unitById.isEmpty()) {
      // Reset the units first, or their start rate limit may prevent the start.
      runSystemctl(deadlineNanos, unitById.keySet(), "reset-failed");
      runSystemctl(deadlineNanos, unitById.keySet(), "start", "--no-block");
    }
  }

  /**
   * Waits briefly for the dependent units to start. Those that failed stay in {@link
   * UnfinishedRestarts}.
   *
   * @return a note for the user about failed units; empty if none failed
   */
  String await(long deadlineNanos) throws IOException, InterruptedException {
    long now = System.nanoTime();
    long end =
        now + Math.min(TimeUnit.MILLISECONDS.toNanos(START_MILLIS_MAX), (deadlineNanos - now) / 2);
    List<UnitReport> after = show(unitById.keySet(), deadlineNanos);
    while (after.stream().anyMatch(UnitDependents::hasJob) && System.nanoTime() - end < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      after = show(unitById.keySet(), deadlineNanos);
    }
    List<String> failed = new ArrayList<>();
    for (UnitReport unit : after) {
      String id = unit.value("Id");
      if (isActive(unit) || hasJob(unit) || hasEnded(unit)) {
        unfinishedRestarts.endDependent(id);
      } else {
        unfinishedRestarts.beginDependent(id, service, unit.value(START_TIME_PROPERTY));
        failed.add(id);
      }
    }
    String names = String.join(" ", failed);
    return failed.isEmpty()
        ? ""
        : "not all that depends on it runs again; type: systemctl status " + names;
  }

  private static boolean hasJob(UnitReport unit) {
    return !unit.value("Job").isEmpty();
  }

  /**
   * Whether the unit is a job that was running before the restart and has now finished
   * successfully.
   */
  private boolean hasEnded(UnitReport unit) {
    UnitReport before = unitById.getOrDefault(unit.value("Id"), unit);
    return before.value("ActiveState").equals("activating") && unit.isSuccessful();
  }

  private List<UnitReport> show(Collection<String> names, long deadlineNanos)
      throws IOException, InterruptedException {
    List<String> all = List.copyOf(names);
    List<UnitReport> reports = new ArrayList<>();
    for (int from = 0; from < all.size(); from += UNITS_PER_CALL) {
      List<String> some = all.subList(from, Math.min(all.size(), from + UNITS_PER_CALL));
      Stream.of(runSystemctl(deadlineNanos, some, "show", "--property=" + PROPERTIES).split("\n\n"))
          .map(UnitReport::parse)
          .filter(unit -> !unit.value("Id").isEmpty())
          .forEach(reports::add);
    }
    return reports;
  }

  private String runSystemctl(long deadlineNanos, Collection<String> names, String... command)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(command));
    words.add("--");
    words.addAll(names);
    Program.Result ended = systemctl.run(deadlineNanos, words.toArray(String[]::new));
    if (ended.timedOut()) {
      throw new IOException("systemctl did not list the units that depend on " + service);
    }
    return ended.output();
  }
}
