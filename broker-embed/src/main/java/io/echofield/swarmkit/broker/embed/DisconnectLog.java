package io.echofield.swarmkit.broker.embed;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import com.hivemq.logging.EventLog;
import io.echofield.swarmkit.core.text.Texts;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.slf4j.LoggerFactory;

/**
 * Reports why the broker refuses or closes a connection, which an MQTT 3.1.1 client is never told.
 *
 * <p>It reads HiveMQ's event log, because extensions learn nothing of a failed TLS handshake or an
 * unsupported protocol. Logback calls it from one thread at a time.
 */
final class DisconnectLog extends AppenderBase<ILoggingEvent> {
  /** Rate limit window, in which each reason is reported once per account and address. */
  static final long WINDOW_MILLIS = 60_000;

  /**
   * Maximum lines per window, counted separately for tools and other clients. Further ones are
   * dropped.
   */
  static final int LINES_MAX = 20;

  private static final int TEXT_CHARACTERS_MAX = 300;

  /** The format of {@link EventLog#clientWasDisconnected}. */
  private static final String CLOSED_BY_BROKER =
      "Client ID: {}, IP: {} was disconnected. reason: {}.";

  private final Consumer<String> output;
  private final LongSupplier monoMillis;

  // Time of each recent report. Tools have their own map, so that a port scanner cannot crowd them
  // out.
  private final Map<String, Long> toolReportTimes = new HashMap<>();
  private final Map<String, Long> otherReportTimes = new HashMap<>();

  DisconnectLog(Consumer<String> output, LongSupplier monoMillis) {
    this.output = output;
    this.monoMillis = monoMillis;
  }

  /** Attaches the appender to this JVM's broker. Call it after {@link ChildLogging#install}. */
  static void install(Consumer<String> output) {
    listen(
        EventLog.EVENT_CLIENT_DISCONNECTED,
        new DisconnectLog(output, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime())));
  }

  /** Reports a connection that was closed without HiveMQ. */
  static void report(String clientId, SocketAddress address, String reason) {
    String host = address instanceof InetSocketAddress remote ? remote.getHostString() : "UNKNOWN";
    LoggerFactory.getLogger(EventLog.EVENT_CLIENT_DISCONNECTED)
        .debug(CLOSED_BY_BROKER, clientId, host, reason);
  }

  /** Sends one kind of HiveMQ's events only to this appender. */
  static void listen(String kind, AppenderBase<ILoggingEvent> log) {
    Logger events = (Logger) LoggerFactory.getLogger(kind);
    log.setContext(events.getLoggerContext());
    log.start();
    events.setAdditive(false);
    events.setLevel(Level.DEBUG);
    events.addAppender(log);
  }

  @Override
  protected void append(ILoggingEvent event) {
    if (CLOSED_BY_BROKER.equals(event.getMessage())) {
      Object[] values = event.getArgumentArray();
      onClosed(String.valueOf(values[0]), String.valueOf(values[1]), String.valueOf(values[2]));
    }
  }

  /**
   * Reports a closed connection, subject to the rate limit. {@code clientId} includes the prefix of
   * {@link ClientIds}.
   */
  void onClosed(String clientId, String address, String reason) {
    // HiveMQ also reports a failed handshake when a client hangs up. A client with an ID has
    // completed its handshake.
    boolean hungUp = !clientId.equals("UNKNOWN") && reason.startsWith("SSL handshake failed");
    if (hungUp || clientId.startsWith(ListenerProbe.ID_PREFIX)) {
      return;
    }
    boolean tool = ClientIds.isTool(clientId);
    String who =
        tool ? "account=" + quote(ClientIds.ownerOf(clientId)) : "client=" + quote(clientId);
    String what = " from=" + address + " reason=" + quote(reason);
    Map<String, Long> recent = tool ? toolReportTimes : otherReportTimes;
    long now = monoMillis.getAsLong();
    recent.values().removeIf(reported -> now - reported >= WINDOW_MILLIS);
    // Other clients are deduplicated without their ID, because many choose a new one for each
    // attempt.
    if (recent.size() < LINES_MAX && recent.putIfAbsent(tool ? who + what : what, now) == null) {
      output.accept(who + what);
    }
  }

  private static String quote(String text) {
    return '"' + sanitise(text) + '"';
  }

  /** Truncates and cleans text for the log, since client IDs and topics are untrusted. */
  static String sanitise(String text) {
    String cut = text.substring(0, Math.min(text.length(), TEXT_CHARACTERS_MAX));
    return Texts.withoutControls(cut).replace('"', '\'');
  }
}
