package io.echofield.swarmkit.app.links;

import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.broker.BrokerSettings;
import java.util.Optional;

/**
 * Holds an agent's broker while its node restarts, so that members keep their links. Thread-safe.
 */
public final class BrokerSlot {
  private Optional<BrokerRunner> held = Optional.empty();

  /** Returns the held broker if it works and has these settings; otherwise replaces it. */
  synchronized BrokerRunner run(BrokerSettings wanted, BrokerFactory factory) {
    if (held.isEmpty() || !held.get().continueWith(wanted)) {
      stop();
      held = Optional.of(new BrokerRunner(factory.create(wanted), wanted));
      held.get().start();
    }
    return held.get();
  }

  /** Stops the broker, if there is one, and returns when its ports and its folder are free. */
  public synchronized void stop() {
    held.ifPresent(BrokerRunner::close);
    held = Optional.empty();
  }
}
