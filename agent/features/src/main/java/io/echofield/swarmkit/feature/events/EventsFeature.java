package io.echofield.swarmkit.feature.events;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.node.Overview;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Maintains the event log, and records when each machine and link entered its state. */
final class EventsFeature implements Feature {
  /**
   * The event log's directory. It and {@link #CAUSES_FILE} may be deleted while the node is
   * stopped.
   */
  private static final String FOLDER = "events";

  private static final String CAUSES_FILE = "causes.json";
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);
  private static final int EVENTS_MAX = 1_000;

  private final FeatureContext node;
  private volatile Optional<EventLogger> logger = Optional.empty();

  EventsFeature(FeatureContext node) {
    this.node = node;
  }

  @Override
  public void start() {
    CausesFile causes = new CausesFile(node.dataDir().resolve(CAUSES_FILE));
    node.api().restoreHistory(causes.read());
    if (node.isLive()) {
      EventLogger started = new EventLogger(node, node.dataDir().resolve(FOLDER), causes);
      logger = Optional.of(started);
      node.schedulePeriodic("events", Duration.ZERO, POLL_INTERVAL, started::poll);
    }
  }

  @Override
  public List<Call> calls() {
    return List.of(
        Call.of(
                CallSignature.of("log.list", Argument.number("after"), Argument.number("limit"))
                    .forReaders(),
                this::list)
            .asShortRunning());
  }

  private Map<String, Object> list(Arguments arguments) {
    long after = arguments.number("after", 0, 0, Long.MAX_VALUE);
    int limit = (int) arguments.number("limit", EVENTS_MAX, 1, EVENTS_MAX);
    return Documents.of("log.list")
        .with("events", logger.map(log -> log.rows(after, limit)).orElse(List.of()));
  }

  @Override
  public Optional<Record> extraFields(Record answer) {
    if (!(answer instanceof Overview)) {
      return Optional.empty();
    }
    return logger.map(EventLogger::repairs);
  }
}
