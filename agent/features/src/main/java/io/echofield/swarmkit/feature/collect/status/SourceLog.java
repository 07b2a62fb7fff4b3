package io.echofield.swarmkit.feature.collect.status;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.health.CollectReading;
import io.echofield.swarmkit.data.delivery.SourceRow;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.KnownSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs each change of a source's problems, hold or losses. Thread-safe. */
public final class SourceLog {
  private static final Logger LOG = LoggerFactory.getLogger(SourceLog.class);

  @GuardedBy("this")
  private Map<String, String> stateBySource = Map.of();

  @GuardedBy("this")
  private Set<SourceLoss> losses = Set.of();

  public synchronized void update(CollectStatus status) {
    List<SourceLoss> current = status.losses();
    for (SourceLoss loss : current) {
      if (!loss.provisional() && !losses.contains(loss)) {
        SourceRow.Loss row = loss.row();
        LOG.warn(
            "collect={}/{} lost_{}={} cause={} earliest={} latest={}",
            loss.key().station(),
            loss.key().source(),
            loss.ofMessages() ? "messages" : "files",
            row.files(),
            row.cause(),
            row.earliest(),
            row.latest());
      }
    }
    losses = Set.copyOf(current);

    Map<String, String> states = new HashMap<>();
    for (KnownSource source : status.sources()) {
      String name = source.getStation() + "/" + source.getSource();
      Map<CollectReading, String> problems = status.problemsOf(source);
      String state = state(problems.keySet(), SourceProblems.hold(source));
      states.put(name, state);
      if (state.equals(stateBySource.get(name))) {
        continue;
      }
      String detail =
          problems.values().stream()
              .findFirst()
              .orElse(
                  source.getHoldDetail().isEmpty()
                      ? SourceProblems.rows(source).getFailure()
                      : source.getHoldDetail());
      if (problems.isEmpty() && detail.isEmpty()) {
        LOG.info("collect={} state={}", name, state);
      } else {
        LOG.warn("collect={} state={} reason=\"{}\"", name, state, detail);
      }
    }
    stateBySource.keySet().stream()
        .filter(name -> !states.containsKey(name))
        .forEach(name -> LOG.info("collect={} state=removed", name));
    stateBySource = states;
  }

  private static String state(Set<CollectReading> problems, CollectHold hold) {
    List<String> words = new ArrayList<>(problems.stream().map(CollectReading::name).toList());
    if (hold != CollectHold.NOT_HELD && hold != CollectHold.QUOTA_REACHED) {
      words.add(hold.name());
    }
    return words.isEmpty()
        ? "ok"
        : String.join(",", words).toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
