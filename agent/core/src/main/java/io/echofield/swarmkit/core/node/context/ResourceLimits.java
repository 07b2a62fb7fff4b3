package io.echofield.swarmkit.core.node.context;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Evaluates the most recently reported heap and disk usage against their limits. Not thread-safe.
 *
 * <p>At a limit, the node accepts no new tasks from users or peers. The remaining reserve is for
 * repairs, alerts and finishing existing tasks.
 */
public final class ResourceLimits {
  /**
   * Maximum number of gaps in a log, beyond which a full node accepts only roster and floor
   * entries. Accepting an entry after a refused one leaves a gap, and every write of the log's
   * state includes all gaps.
   */
  static final int GAPS_MAX = 1_024;

  /** Minimum number of waiting tasks that use a noticeable part of the smallest heap. */
  private static final long WAITING_TASKS_MIN = 1_000;

  /** The status of each resource that is degraded or worse. */
  private final SortedMap<Resource, Status> statusByResource = new TreeMap<>();

  private record Status(Usage usage, HealthState state, boolean full) {}

  /** Whether {@link #set} would change a reading. */
  public boolean changesReading(Usage usage) {
    Status last = statusByResource.get(usage.resource());
    return last == null
        ? usage.percent() >= Usage.DEGRADED_PERCENT
        : usage.percent() != last.usage().percent();
  }

  /** Records a measurement; returns whether the state of a reading changed. */
  public boolean set(Usage usage) {
    Status last =
        statusByResource.getOrDefault(usage.resource(), new Status(usage, HealthState.OK, false));
    HealthState state = HealthState.OK;
    if (reaches(usage, Usage.CRITICAL_PERCENT, last.state() == HealthState.CRITICAL)) {
      state = HealthState.CRITICAL;
    } else if (reaches(usage, Usage.DEGRADED_PERCENT, last.state() != HealthState.OK)) {
      state = HealthState.DEGRADED;
    }
    boolean full = reaches(usage, Usage.FULL_PERCENT, last.full());
    if (state == HealthState.OK) {
      statusByResource.remove(usage.resource());
    } else {
      statusByResource.put(usage.resource(), new Status(usage, state, full));
    }
    return state != last.state() || full != last.full();
  }

  private static boolean reaches(Usage usage, int percent, boolean wasReached) {
    return usage.percent() >= (wasReached ? percent - Usage.HYSTERESIS_POINTS : percent);
  }

  /** Returns the usage of a resource if it is degraded or worse. */
  public Optional<Usage> highUsage(Resource resource) {
    return Optional.ofNullable(statusByResource.get(resource)).map(Status::usage);
  }

  public boolean isFull(Resource resource) {
    return statusByResource.containsKey(resource) && statusByResource.get(resource).full();
  }

  /** Returns the usage of a resource that is at its limit; empty if new tasks are accepted. */
  public Optional<Usage> full() {
    return statusByResource.isEmpty()
        ? Optional.empty()
        : statusByResource.values().stream().filter(Status::full).map(Status::usage).findFirst();
  }

  /**
   * Returns the number of waiting tasks, if there are enough for cancelling them to free
   * significant heap.
   */
  public static Optional<Long> tasksWorthCancelling(Ledger ledger) {
    return Optional.of(ledger.index().openTasks()).filter(tasks -> tasks >= WAITING_TASKS_MIN);
  }

  /** Whether a health report shows that its node refuses new tasks. */
  public static boolean reportsFull(HealthReport report) {
    return Stream.of(Resource.values())
        .anyMatch(resource -> report.criticalNames().contains(resource.fullReading()));
  }

  /** Whether the ledger may accept an entry that another process wrote. */
  public boolean admits(Entry entry, Ledger ledger) {
    if (full().isEmpty()
        || entry.body() instanceof Body.RosterItem
        || FloorNotes.isFloorNote(entry)
        || ledger.floor().forgets(entry)) {
      return true;
    } else if (ledger.log(entry.log()).held().ranges().size() > GAPS_MAX) {
      return ledger.reader().contains(entry.id());
    }
    boolean internal =
        entry.body() instanceof Body.Create create
            && InternalTasks.isInternal(create.action(), TaskStatus.DONE);
    return internal || entry.key().filter(key -> ledger.reader().live(key).isEmpty()).isEmpty();
  }

  /** Returns the readings for the node's health; none while all is well. */
  public List<Reading> readings() {
    List<Reading> readings = new ArrayList<>();
    statusByResource.forEach((resource, status) -> {
      long percent = Math.min(Usage.FULL_PERCENT, status.usage().percent());
      readings.add(new Reading(resource.percentReading(), percent * 1_000, status.state()));
      if (status.full()) {
        readings.add(new Reading(resource.fullReading(), 1_000, HealthState.CRITICAL));
      }
    });
    return readings;
  }

  /** Takes over the state of the instance that this one replaces. */
  public void resume(ResourceLimits earlier) {
    statusByResource.putAll(earlier.statusByResource);
  }
}
