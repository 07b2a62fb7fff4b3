package io.echofield.swarmkit.broker.embed;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import com.hivemq.configuration.service.InternalConfigurations;
import com.hivemq.migration.meta.PersistenceType;
import java.util.List;
import org.slf4j.LoggerFactory;

/** Sets process-wide options of the broker that its configuration file does not offer. */
final class BrokerTuning {
  /**
   * The persistence type: the pure Java store, for all data. Determines the layout on disk, like
   * {@link #STORE_BUCKETS}.
   *
   * <p>The default for retained messages, RocksDB, uses a share of the machine's memory instead of
   * the heap: with 24 GB, 910 MB of files for 50 MB of messages, and up to 750 MB of memory.
   */
  private static final PersistenceType STORE_TYPE = PersistenceType.FILE;

  /**
   * Number of buckets in each store. Determines the layout on disk, so it must never change between
   * two starts with the same folder.
   *
   * <p>The default of 64 needs 1,230 open files and 60 MB.
   */
  static final int STORE_BUCKETS = 4;

  /** Grace period for pending writes at shutdown. The default of 2 s doubles the shutdown time. */
  static final int STOP_GRACE_MILLIS = 100;

  /** Longest wait for one of the broker's executors when stopping; the default is 5 minutes. */
  static final int STOP_WAIT_SECONDS_MAX = 10;

  /** Publishes to one client that may wait for an acknowledgement; the default is 50. */
  static final int IN_FLIGHT_MESSAGES_MAX = BrokerLimits.RECEIVE_MAXIMUM;

  /**
   * Bytes of QoS 0 messages that may wait for a client that reads slowly; further ones are dropped.
   * It leaves room for the values behind the largest message.
   */
  static final int QOS_0_BYTES_PER_CLIENT_MAX = BrokerLimits.TOOL_PACKET_BYTES_MAX + 256 * 1024;

  private static final List<String> LOGGERS =
      List.of("com.hivemq", "migrations", "jetbrains.exodus", "io.netty", "oshi", "com.sun.jna");

  private BrokerTuning() {}

  /** Applies the options. Must be called before the broker's classes are used. */
  static void apply() {
    InternalConfigurations.RETAINED_MESSAGE_PERSISTENCE_TYPE.set(STORE_TYPE);
    InternalConfigurations.PAYLOAD_PERSISTENCE_TYPE.set(STORE_TYPE);
    InternalConfigurations.PERSISTENCE_BUCKET_COUNT.set(STORE_BUCKETS);
    InternalConfigurations.PAYLOAD_PERSISTENCE_BUCKET_COUNT.set(STORE_BUCKETS);
    InternalConfigurations.PERSISTENCE_SHUTDOWN_GRACE_PERIOD_MSEC.set(STOP_GRACE_MILLIS);
    InternalConfigurations.PERSISTENCE_SHUTDOWN_TIMEOUT_SEC.set(STOP_WAIT_SECONDS_MAX);
    InternalConfigurations.PERSISTENCE_STARTUP_SHUTDOWN_TIMEOUT_SEC.set(STOP_WAIT_SECONDS_MAX);
    InternalConfigurations.MANAGED_EXTENSION_EXECUTOR_SHUTDOWN_TIMEOUT_SEC.set(
        STOP_WAIT_SECONDS_MAX);
    InternalConfigurations.QOS_0_MEMORY_LIMIT_PER_CLIENT_BYTES.set(QOS_0_BYTES_PER_CLIENT_MAX);
    InternalConfigurations.MAX_INFLIGHT_WINDOW_SIZE_MESSAGES = IN_FLIGHT_MESSAGES_MAX;
    InternalConfigurations.JMX_REPORTER_ENABLED.set(false);
  }

  /** Sets the broker's loggers to WARN unless they have a level; changes no other logging. */
  static void quietLogs() {
    for (String name : LOGGERS) {
      if (LoggerFactory.getLogger(name) instanceof Logger logger && logger.getLevel() == null) {
        logger.setLevel(Level.WARN);
      }
    }
  }

  /**
   * Refuses clients while no authenticator is registered. Creating a broker object resets this
   * option.
   */
  static void denyWithoutAuthenticator() {
    InternalConfigurations.AUTH_DENY_UNAUTHENTICATED_CONNECTIONS.set(true);
  }
}
