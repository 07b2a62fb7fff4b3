package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.MissedMessages;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Holds an agent's broker while its node restarts, so that members keep their links. Thread-safe.
 */
public final class BrokerSlot {
  private static final int PASSWORD_BYTES = 16;

  /** Written under this object's monitor, which is held for seconds while a broker stops. */
  private volatile Optional<BrokerRunner> runner = Optional.empty();

  @GuardedBy("this")
  private String agentPassword = "";

  /**
   * Returns the password of the agent's own account. It outlives the node, so that the broker keeps
   * the account's sessions.
   */
  synchronized String agentPassword() {
    if (agentPassword.isEmpty()) {
      byte[] secret = new byte[PASSWORD_BYTES];
      new SecureRandom().nextBytes(secret);
      agentPassword = HexFormat.of().formatHex(secret);
    }
    return agentPassword;
  }

  /** Returns the held broker if it works and has these settings; otherwise replaces it. */
  synchronized BrokerRunner run(BrokerSettings wanted, BrokerFactory factory) {
    if (runner.isEmpty() || !runner.get().tryReuse(wanted)) {
      stop();
      runner = Optional.of(new BrokerRunner(factory.create(wanted), wanted));
      runner.get().start();
    }
    return runner.get();
  }

  Optional<MissedMessages> takeMissed(String clientId) {
    return runner.flatMap(held -> held.takeMissed(clientId));
  }

  /** Stops the broker, if there is one, and returns when its ports and its folder are free. */
  public synchronized void stop() {
    runner.ifPresent(BrokerRunner::close);
    runner = Optional.empty();
  }
}
