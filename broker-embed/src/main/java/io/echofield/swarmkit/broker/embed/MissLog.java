package io.echofield.swarmkit.broker.embed;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.hivemq.logging.EventLog;
import io.echofield.swarmkit.broker.MissedMessages;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Reports the messages that the agent's own subscribers have missed. It reads HiveMQ's event log,
 * because extensions learn nothing of a full queue. Thread-safe.
 */
final class MissLog extends AppenderBase<ILoggingEvent> {
  /** Time for which misses are added up, so that an overflow causes few reports. */
  private static final long REPORT_MILLIS = 200;

  /** The format of {@link EventLog#messageDropped}. */
  private static final String DROPPED =
      "Outgoing publish message was dropped. Receiving client: {}, topic: {}, qos: {}, reason: {}.";

  /** With this reason, HiveMQ names the sender as the receiving client. */
  private static final String PREVENTED = "Extension prevented onward delivery";

  private final BiConsumer<String, MissedMessages> output;
  private final Map<String, MissedMessages> unreportedByClient = new ConcurrentHashMap<>();

  private volatile Consumer<String> qos0Listener = clientId -> {};

  private MissLog(BiConsumer<String, MissedMessages> output) {
    this.output = output;
  }

  /**
   * Attaches the appender to this JVM's broker. Call it after {@link ChildLogging#install}.
   *
   * @param output receives the ID that the subscriber has chosen, and what it has missed
   */
  static MissLog install(BiConsumer<String, MissedMessages> output) {
    MissLog log = new MissLog(output);
    DisconnectLog.listen(EventLog.EVENT_MESSAGE_DROPPED, log);
    return log;
  }

  /** Sets who gets the client's ID whenever HiveMQ drops a message at QoS 0 for the agent. */
  void onQos0Dropped(Consumer<String> listener) {
    qos0Listener = listener;
  }

  @Override
  protected void append(ILoggingEvent event) {
    Object[] values = event.getArgumentArray();
    if (DROPPED.equals(event.getMessage())
        && values[0] instanceof String clientId
        && ClientIds.isAgent(clientId)
        && !PREVENTED.equals(values[3])) {
      count(clientId, new MissedMessages(1, 0, String.valueOf(values[1])));
      if (values[2].equals(0)) {
        qos0Listener.accept(clientId);
      }
    }
  }

  /** Adds to the next report. {@code clientId} includes the prefix of {@link ClientIds}. */
  void count(String clientId, MissedMessages missed) {
    if (unreportedByClient.merge(clientId, missed, MissedMessages::plus).equals(missed)) {
      CompletableFuture.delayedExecutor(REPORT_MILLIS, TimeUnit.MILLISECONDS).execute(this::flush);
    }
  }

  /** Reports what has been counted. */
  synchronized void flush() {
    for (String clientId : Set.copyOf(unreportedByClient.keySet())) {
      output.accept(ClientIds.withoutPrefix(clientId), unreportedByClient.remove(clientId));
    }
  }
}
