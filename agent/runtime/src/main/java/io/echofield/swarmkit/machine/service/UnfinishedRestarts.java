package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Remembers services that this program stopped for a restart and that have not run since. Otherwise
 * they would count as stopped on purpose, and nothing would start them again.
 *
 * <p>Stored in files below /run, so that they survive a restart of the agent but not of the
 * machine, which starts its services itself. Root writes them, and other users read them. Safe for
 * use by multiple threads and processes.
 */
final class UnfinishedRestarts {
  private static final String SUFFIX = ".service";

  /**
   * Matches the record of a dependent unit: its name, the restarted service, and the unit's last
   * start time.
   */
  private static final Pattern DEPENDENT = Pattern.compile("(\\S+) with (\\S+) (\\S*)");

  private final Path folder;

  /**
   * Start times of restarts after which the service has run again, in case their file cannot be
   * deleted.
   */
  private final Map<String, FileTime> finishedRestartByName = new ConcurrentHashMap<>();

  UnfinishedRestarts(Path root) {
    this.folder = root.resolve("run/echofield-restarts");
  }

  /**
   * Records the start of a restart and the processes to stop.
   *
   * @return the given processes plus any survivors of an earlier restart, which may still hold the
   *     service's port although its manager no longer tracks them
   */
  List<ProcessTable.Stat> begin(String name, List<ProcessTable.Stat> processes) {
    List<ProcessTable.Stat> all = new ArrayList<>(leftoverProcesses(name));
    all.removeIf(left -> processes.stream().anyMatch(other -> other.pid() == left.pid()));
    all.addAll(processes);
    write(name, all.stream().map(process -> process.pid() + " " + process.startTicks()).toList());
    return all;
  }

  /**
   * Records a dependent unit that stops with a service.
   *
   * @param startTimestamp the unit's last start time, as reported by systemd
   */
  void beginDependent(String unit, String service, String startTimestamp) {
    write(unit, List.of(unit + " with " + stripSuffix(service) + " " + startTimestamp));
  }

  void endDependent(String unit) {
    deleteQuietly(file(unit));
  }

  /**
   * Returns the units that earlier restarts of a service left stopped, mapped to their last start
   * timestamps.
   */
  Map<String, String> dependents(String service) {
    Map<String, String> units = new TreeMap<>();
    for (String name : Objects.requireNonNullElse(folder.toFile().list(), new String[0])) {
      Matcher line = DEPENDENT.matcher(KernelFiles.readAll(folder.resolve(name)).strip());
      if (line.matches() && line.group(2).equals(stripSuffix(service))) {
        units.put(line.group(1), line.group(3));
      }
    }
    return units;
  }

  private void write(String name, List<String> lines) {
    try {
      Files.createDirectories(folder);
      Files.write(file(name), lines);
    } catch (IOException e) {
      // Without the file, an interrupted restart merely looks like an intended stop.
      return;
    }
  }

  private Path file(String name) {
    return folder.resolve(stripSuffix(name));
  }

  /** Removes the optional {@code .service} suffix from a unit name. */
  private static String stripSuffix(String name) {
    return name.endsWith(SUFFIX) ? name.substring(0, name.length() - SUFFIX.length()) : name;
  }

  private List<ProcessTable.Stat> leftoverProcesses(String name) {
    return KernelFiles.readAll(file(name))
        .lines()
        .flatMap(line -> ProcessTable.findByIdentity(line).stream())
        .toList();
  }

  void end(String name) throws IOException {
    Files.deleteIfExists(file(name));
  }

  private static void deleteQuietly(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The file belongs to root, and this process may not delete it.
      return;
    }
  }

  /**
   * Returns the reported state, changed to down if an unfinished restart left the service stopped.
   *
   * <p>Once the service has been started by other means, its next stop is treated as deliberate.
   */
  Service correctState(Service service) throws IOException {
    Path file = file(service.name());
    if (!Files.exists(file)) {
      return service;
    }
    FileTime restartTime = Files.getLastModifiedTime(file);
    long sinceMillis = System.currentTimeMillis() - restartTime.toMillis();
    if (service.state() == Service.State.RUNS && service.ageMillis() < sinceMillis) {
      finishedRestartByName.put(service.name(), restartTime);
      deleteQuietly(file);
    }
    boolean isOver = restartTime.equals(finishedRestartByName.get(service.name()));
    return !isOver
            && (service.state() == Service.State.STOPPED
                || service.state() == Service.State.UNREPORTED)
        ? new Service(
            service.name(), service.kind(), Service.State.DOWN, List.of(), 0, "its restart failed")
        : service;
  }
}
