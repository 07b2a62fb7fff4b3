package io.echofield.swarmkit.app.links;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.app.BrokerFactory;
import io.echofield.swarmkit.broker.BrokerSettings;
import io.echofield.swarmkit.broker.MissedMessages;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Holds an agent's broker while its node restarts, so that members keep their links. Thread-safe.
 */
public final class BrokerSlot {
  private static final int PASSWORD_BYTES = 16;

  /** Written under this object's monitor, which is held for seconds while a broker stops. */
  private volatile Optional<BrokerRunner> runner = Optional.empty();

  /** The last broker that was stopped, which has counted the messages that it still held. */
  private volatile Optional<BrokerRunner> former = Optional.empty();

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
    return Stream.concat(former.stream(), runner.stream())
        .flatMap(held -> held.takeMissed(clientId).stream())
        .reduce(MissedMessages::plus);
  }

  long beginLeave(String clientId) {
    return runner.map(held -> held.beginLeave(clientId)).orElse(0L);
  }

  /**
   * Ends the intake from devices. Call it before the broker stops, while the node still reads their
   * messages. The next {@link #run} replaces the broker.
   */
  public void disconnectDevices() {
    runner.ifPresent(BrokerRunner::disconnectDevices);
  }

  /** Stops the broker, if there is one, and returns when its ports and its folder are free. */
  public synchronized void stop() {
    runner.ifPresent(BrokerRunner::close);
    former = runner.or(() -> former);
    runner = Optional.empty();
  }
}
