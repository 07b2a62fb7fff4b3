package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Creates the built-in checks (battery, disk, load, memory, temperature, voltage) and the
 * user-defined ones, by name.
 *
 * <p>The built-in checks read kernel files, which takes less than a millisecond in total. On a
 * system without {@code /proc/meminfo}, memory and load come from the JVM.
 */
public final class HostChecks {
  private HostChecks() {}

  /**
   * Returns the checks of this machine. With {@code -Dechofield.fixed-load=N}, the check of the
   * load reports N: agents under test then stay healthy on a busy machine.
   */
  public static SortedMap<String, HealthCheck> all(Path dataFolder, CheckSettings settings) {
    return all(dataFolder, settings, Optional.empty());
  }

  /**
   * Like {@link #all(Path, CheckSettings)}. {@code sensors} is present in an agent, which
   * subscribes to their topics.
   */
  public static SortedMap<String, HealthCheck> all(
      Path dataFolder, CheckSettings settings, Optional<SensorStates> sensors) {
    SortedMap<String, HealthCheck> checks =
        all(Path.of("/proc"), Path.of("/sys"), dataFolder, settings, sensors);
    Integer load = Integer.getInteger("echofield.fixed-load");
    if (load != null) {
      Hysteresis hysteresis = Hysteresis.high(settings.thresholds().loadPerCore());
      checks.put("load", deadlineNanos -> List.of(LoadCheck.reading(load, 1, hysteresis)));
    }
    return checks;
  }

  /**
   * Returns the checks, reading kernel files from the given folders.
   *
   * @param proc the folder to use as {@code /proc}
   * @param sys the folder to use as {@code /sys}
   */
  public static SortedMap<String, HealthCheck> all(
      Path proc, Path sys, Path dataFolder, CheckSettings settings) {
    return all(proc, sys, dataFolder, settings, Optional.empty());
  }

  private static SortedMap<String, HealthCheck> all(
      Path proc,
      Path sys,
      Path dataFolder,
      CheckSettings settings,
      Optional<SensorStates> sensors) {
    HostThresholds thresholds = settings.thresholds();
    SortedMap<String, HealthCheck> checks = new TreeMap<>();
    checks.put("battery", new BatteryCheck(sys, thresholds.batteryPct()));
    checks.put("disk", DiskCheck.ofData(proc, dataFolder, thresholds.diskFreePct()));
    checks.put(
        "temperature",
        new TemperatureCheck(sys, thresholds.temperatureC(), settings.ignoredSensors()));
    checks.put("voltage", new VoltageCheck(sys));
    if (Files.exists(proc.resolve("meminfo"))) {
      checks.put("load", new LoadCheck(proc, sys, thresholds.loadPerCore()));
      checks.put("memory", new MemoryCheck(proc, sys, thresholds.memoryPct()));
    } else {
      checks.put("load", LoadCheck.ofJvm(thresholds.loadPerCore()));
      checks.put("memory", new JvmMemoryCheck(thresholds.memoryPct()));
    }
    Map<String, ScheduledCheck> checkByName = new TreeMap<>();
    for (NamedCheck check : settings.named()) {
      Optional<ScheduledCheck> dependency = check.after().map(checkByName::get);
      HealthCheck plain =
          sensors.isPresent()
              ? sensors.get().check(check, dataFolder)
              : check.subject().check(check.name());
      checkByName.put(
          check.name(), new ScheduledCheck(check, plain, settings.cycleMillis(), dependency));
    }
    checks.putAll(checkByName);
    return checks;
  }

  /**
   * Returns the settings key of a user-defined check, as used by {@code config show} and {@code
   * keep}.
   */
  public static String keyOf(NamedCheck check) {
    String kind = check.subject() instanceof ResourceUsage ? "" : check.subject().kind() + ".";
    return "health.checks." + kind + check.name();
  }
}
