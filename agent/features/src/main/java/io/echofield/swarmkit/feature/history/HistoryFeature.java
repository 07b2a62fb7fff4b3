package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.feature.Call;
import io.echofield.swarmkit.feature.Feature;
import io.echofield.swarmkit.feature.FeatureContext;
import java.util.List;
import java.util.Map;

/** Answers calls about past health, and exchanges it with peers while the node runs. */
final class HistoryFeature implements Feature {
  private final HealthHistory history;
  private final HistoryExchange exchange;
  private final HistoryCalls calls;

  HistoryFeature(FeatureContext node, HealthHistory history, HistoryExchange exchange) {
    this.history = history;
    this.exchange = exchange;
    this.calls = new HistoryCalls(node, history, exchange);
    // Not in start(): the links are up by then, and a peer may already have returned.
    if (node.isLive()) {
      exchange.start(node.driver());
    }
  }

  @Override
  public List<Call> calls() {
    return List.of(
        Call.supported("health.history", given -> calls.answer(given, false)),
        Call.supported("health.fetch", given -> calls.answer(given, true)));
  }

  @Override
  public void describe(String call, Map<String, Object> answer) {
    if (call.equals("why.health")) {
      calls.addSince(answer);
    }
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
