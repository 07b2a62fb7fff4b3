package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import io.echofield.swarmkit.machine.Daemons;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The thread of a connection that is not a link. It connects, and reconnects with a backoff until
 * it is closed.
 */
final class ConnectionLoop<L extends BrokerConnection.Listener> {
  private static final Logger log = LoggerFactory.getLogger(ConnectionLoop.class);

  private final MqttLinkSettings settings;
  private final RandomGenerator random;
  private final Function<BrokerConnection, L> listeners;
  private final Service<L> service;
  private final Consumer<String> onDisconnected;
  private final ConnectNegotiator negotiator;
  private final Thread thread;
  private final CountDownLatch closing = new CountDownLatch(1);

  // Confined to the thread.
  private String lastLoggedReason = "";
  private long upMillis;

  /** The work on a connection. */
  interface Service<L> {
    /** Uses a connection until it ends or the loop is closed, and returns why it ended. */
    String serve(AcceptedConnection<L> accepted) throws ConnectException, InterruptedException;
  }

  ConnectionLoop(
      MqttLinkSettings settings,
      ClientIdentity identity,
      RandomGenerator random,
      Function<BrokerConnection, L> listeners,
      Service<L> service,
      Consumer<String> onDisconnected) {
    this.settings = settings;
    this.random = random;
    this.listeners = listeners;
    this.service = service;
    this.onDisconnected = onDisconnected;
    this.negotiator =
        new ConnectNegotiator(
            settings.name().text(), settings.broker(), identity, new Traffic(), new LineSpeed());
    String threadName = "side-" + settings.name().text();
    this.thread = new Thread(PahoThreads.group(threadName), this::run, threadName);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  ConnectNegotiator negotiator() {
    return negotiator;
  }

  boolean isClosed() {
    return closing.getCount() == 0;
  }

  /**
   * Closes the connection and waits for the thread. {@code wake} must end any wait of the service.
   */
  void close(Runnable wake) {
    close(wake, 0);
  }

  /** Closes the connection, but first gives the service this long to finish its work on it. */
  void close(Runnable wake, long graceMillis) {
    closing.countDown();
    wake.run();
    if (graceMillis > 0) {
      Daemons.awaitEnd(thread, graceMillis);
    }
    negotiator.abort(); // Do not interrupt the thread, because it may be inside Paho.
    Daemons.awaitEnd(
        thread, BrokerConnection.DISCONNECT_TIMEOUT_MILLIS + PahoThreads.END_MILLIS_MAX);
  }

  /**
   * Logs the end of a logged failure once the connection has lasted. The service calls this
   * regularly.
   */
  void logIfStable() {
    if (!lastLoggedReason.isEmpty()
        && LinkThread.monoMillis() - upMillis >= MqttLink.STABLE_MILLIS) {
      log.info(
          "link={} beside=up broker={}", settings.name().text(), negotiator.parties().address());
      lastLoggedReason = "";
    }
  }

  private void run() {
    int failures = 0;
    try {
      while (!isClosed()) {
        long begin = LinkThread.monoMillis();
        String why = attempt();
        if (isClosed()) {
          return;
        }
        onDisconnected.accept(why);
        if (!why.equals(lastLoggedReason)) {
          log.warn("link={} beside=down reason=\"{}\"", settings.name().text(), why);
          lastLoggedReason = why;
        }
        boolean stable = LinkThread.monoMillis() - begin >= MqttLink.STABLE_MILLIS;
        failures = stable ? 1 : failures + 1;
        MqttLinkSettings.Times times = settings.times();
        long pause =
            Backoff.delayMillis(
                failures, times.backoffBaseMillis(), times.backoffCapMillis(), random.nextDouble());
        var _ = closing.await(pause, TimeUnit.MILLISECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // only the end of the process interrupts this thread
    }
  }

  /** Connects once and returns why the connection ended. */
  private String attempt() throws InterruptedException {
    try {
      AcceptedConnection<L> accepted = negotiator.connect(listeners);
      upMillis = LinkThread.monoMillis();
      try {
        return service.serve(accepted);
      } catch (ConnectException e) {
        return MqttFault.ofConnect(e, negotiator.parties()).text();
      } finally {
        accepted.connection().disconnect();
        negotiator.releaseConnection();
      }
    } catch (ConnectNegotiator.RefusedException e) {
      return e.fault().text();
    }
  }
}
