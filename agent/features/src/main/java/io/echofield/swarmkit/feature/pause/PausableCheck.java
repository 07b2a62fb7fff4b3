package io.echofield.swarmkit.feature.pause;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.alert.Maintenance;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.Reading;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A health check that is skipped while it is paused. Its readings are then absent, so that they
 * trigger no rule or alert, and the reading {@code NAME_pause} tells all nodes why. An empty name
 * stands for the whole node.
 */
final class PausableCheck implements HealthCheck {
  private final Optional<String> name;
  private final HealthCheck check;
  private final Pauses pauses;

  PausableCheck(Optional<String> name, HealthCheck check, Pauses pauses) {
    this.name = name;
    this.check = check;
    this.pauses = pauses;
  }

  /** Returns a check that only reports whether the whole node is paused. */
  static HealthCheck ofNode(Pauses pauses) {
    return new PausableCheck(Optional.empty(), deadlineNanos -> List.of(), pauses);
  }

  @Override
  public List<Reading> run(long deadlineNanos) throws CheckException {
    return look(deadlineNanos).readings();
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    Optional<Pause> pause = pauses.find(name);
    return pause.isPresent() ? pausedFindings(pause.get()) : check.look(deadlineNanos);
  }

  private Findings pausedFindings(Pause pause) {
    String reading = name.map(one -> one + "_").orElse("") + Maintenance.PAUSE;
    SortedMap<String, String> reasons = new TreeMap<>();
    String words = pause.details(pauses.now());
    if (!words.isEmpty()) {
      reasons.put(reading, words);
    }
    return new Findings(List.of(pause.reading(reading, pauses.now())), List.of(), reasons);
  }
}
