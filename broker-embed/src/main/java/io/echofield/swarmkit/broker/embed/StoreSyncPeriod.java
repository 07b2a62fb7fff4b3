package io.echofield.swarmkit.broker.embed;

import com.google.inject.Injector;
import com.hivemq.persistence.clientqueue.ClientQueueLocalPersistence;
import com.hivemq.persistence.payload.PublishPayloadLocalPersistence;
import com.hivemq.persistence.retained.RetainedMessageLocalPersistence;
import io.echofield.swarmkit.broker.BrokerAccess;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the broker sync its message stores less often. HiveMQ syncs each of their files once a
 * second while it changes, and has no setting for that. So one message a second at QoS 1 would wear
 * out an SD card.
 *
 * <p>A power cut then loses more, so this applies only once the node collects topics from this
 * broker, and until the broker stops. Thread-safe.
 */
final class StoreSyncPeriod {
  private static final Logger LOG = LoggerFactory.getLogger(StoreSyncPeriod.class);

  /** The same delay as that of Linux, on which the last write to each file depends anyway. */
  private static final long MILLIS = 30_000;

  private final CompletableFuture<Void> collecting = new CompletableFuture<>();

  /** Handles an admitted client. The agent uses a persistent session only to collect topics. */
  void onLogin(Account account, boolean cleanStart) {
    if (account.name().equals(BrokerAccess.AGENT_ACCOUNT) && !cleanStart) {
      collecting.complete(null);
    }
  }

  /** Runs an action once the node collects topics, which may begin while the broker starts. */
  void whenCollecting(Runnable action) {
    var _ = collecting.thenRun(action);
  }

  static void lengthen(Injector parts) {
    try {
      apply(parts);
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.warn("broker=in-process sync-period=unchanged reason=\"{}\"", e.toString());
    }
  }

  private static void apply(Injector parts) throws ReflectiveOperationException {

    for (Class<?> store :
        List.of(
            ClientQueueLocalPersistence.class,
            PublishPayloadLocalPersistence.class,
            RetainedMessageLocalPersistence.class)) {
      for (Object bucket : StoreBuckets.of(parts, store)) {
        Object log = StoreBuckets.call(StoreBuckets.call(bucket, "getEnvironment"), "getLog");
        Object config = StoreBuckets.call(log, "getConfig");
        config.getClass().getMethod("setSyncPeriod", long.class).invoke(config, MILLIS);
      }
    }
  }
}
