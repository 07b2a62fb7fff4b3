package io.echofield.swarmkit.feature.history;

import static io.echofield.swarmkit.api.call.CallSignature.Argument.number;
import static io.echofield.swarmkit.api.call.CallSignature.Argument.text;

import io.echofield.swarmkit.api.call.Call;
import io.echofield.swarmkit.api.call.CallSignature;
import io.echofield.swarmkit.api.call.CallSignature.Argument;
import io.echofield.swarmkit.api.node.HealthExplanation;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.List;
import java.util.Optional;

/** Answers calls about past health, and exchanges it with peers while the node runs. */
final class HistoryFeature implements Feature {
  private static final Argument[] ARGUMENTS = {
    text("node").withHelp("default: this node"),
    text("reading").withHelp("name of one reading"),
    number("since_s").withHelp("seconds to look back (default: a day)"),
    number("points").withHelp("maximum number of data points, 1 to 1000").onlyWith("reading"),
    number("wait_s").withHelp("seconds to wait for the other node")
  };

  private final HealthHistory history;
  private final HistoryExchange exchange;
  private final HistoryCalls calls;

  HistoryFeature(FeatureContext node, HealthHistory history, HistoryExchange exchange) {
    this.history = history;
    this.exchange = exchange;
    this.calls = new HistoryCalls(node, history, exchange);
    // Start here, not in start(): by then the links are up, and a peer may already have returned.
    if (node.isLive()) {
      exchange.start(node.driver());
    }
  }

  @Override
  public List<Call> calls() {
    return List.of(
        Call.of(
            CallSignature.of("health.history", ARGUMENTS)
                .supported(
                    "`periods` with a problem, newest first; the data points of a reading,"
                        + " if one is given; `scales` with the limits and units of readings;"
                        + " for another node, also the gaps in its history")
                .forReaders(),
            given -> calls.answer(given, false)),
        Call.of(
            CallSignature.of("health.fetch", ARGUMENTS)
                .mutating("fetch the history, even over metered links")
                .supported(
                    "`periods` and the other fields of health.history for the given node,"
                        + " fetched even over metered links"),
            given -> calls.answer(given, true)));
  }

  @Override
  public Optional<Record> extraFields(Record answer) {
    return answer instanceof HealthExplanation why ? calls.withStartTimes(why) : Optional.empty();
  }

  @Override
  public void stop() {
    exchange.close();
  }

  @Override
  public void close() {
    history.close();
  }
}
