package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The states of an agent's sensors. They outlive its checks, so that new settings lose no value.
 * Thread-safe.
 */
public final class SensorStates {
  private final LongSupplier clock;
  private final Map<SensorTopic, SensorState> stateBySource = new ConcurrentHashMap<>();
  private final Map<String, SensorCheck> checkByName = new ConcurrentHashMap<>();

  public SensorStates() {
    this(() -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  SensorStates(LongSupplier clock) {
    this.clock = clock;
  }

  /** Returns the state of a source. The first call starts the wait for its first value. */
  public SensorState of(SensorTopic source) {
    return stateBySource.computeIfAbsent(source, added -> new SensorState(added, clock));
  }

  /** Forgets all other sources. */
  public void retain(List<SensorTopic> sources) {
    stateBySource.keySet().retainAll(sources);
    checkByName.values().removeIf(check -> !sources.contains(check.source()));
  }

  /** Saves the sensors' last messages for the next start. */
  public void save() {
    checkByName.values().forEach(SensorCheck::save);
  }

  /** Creates a configured check of any kind. That of a sensor reads these states. */
  public HealthCheck check(NamedCheck definition, Path dataFolder) {
    String name = definition.name();
    return definition.subject() instanceof MqttSensor sensor
        ? check(name, sensor, dataFolder)
        : definition.subject().check(name);
  }

  SensorCheck check(String name, MqttSensor sensor, Path dataFolder) {
    SensorCheck check =
        new SensorCheck(
            name,
            sensor,
            this::of,
            new SensorDownFile(dataFolder, name, sensor),
            new SensorMessageFile(dataFolder, name, sensor, clock));
    checkByName.put(name, check);
    return check;
  }
}
