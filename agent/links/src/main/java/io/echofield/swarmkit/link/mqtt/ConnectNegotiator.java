package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectOptions;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Listener;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens connections that the broker accepts: at an address that answers, with an MQTT version that
 * it supports, and without features that it refused before. Not thread-safe, except for {@link
 * #abort}.
 */
final class ConnectNegotiator {
  private static final Logger log = LoggerFactory.getLogger(ConnectNegotiator.class);

  // Set at construction.
  private final String name;
  private final Dialler dialler;
  private final Client client;
  private final LineSpeed speed;

  private final ProtocolChoice protocol = new ProtocolChoice();
  private final DisabledFeatures disabledFeatures = new DisabledFeatures();
  private boolean serverReached;
  private volatile boolean aborted;

  /** The client that wants to connect. */
  interface Client {
    /**
     * Returns the options for the next CONNECT packet.
     *
     * @param disabled features to omit because the broker refused them earlier
     */
    ConnectOptions connectOptions(DisabledFeatures disabled, boolean slowLine);

    MqttFault.Parties parties(String address);
  }

  /**
   * A connection that the broker accepted.
   *
   * @param connack the broker's CONNACK, if it could be parsed
   * @param liveness tells whether the broker still answers
   * @param activity measures for how long the connection is idle
   * @param flushTcpAck see {@link DialledSocket#flushTcpAck}
   * @param slowLine whether its keep-alive and timeouts are those of a slow link
   */
  record AcceptedConnection<L>(
      BrokerConnection connection,
      Optional<Connack> connack,
      BrokerLiveness liveness,
      ConnectionActivity activity,
      AnswerTimer timer,
      Runnable flushTcpAck,
      ConnectOptions options,
      boolean slowLine,
      L listener) {}

  /** No broker accepted this node. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient MqttFault fault;
    private final boolean retryNow;

    RefusedException(MqttFault fault, boolean retryNow) {
      super(fault.reason());
      this.fault = fault;
      this.retryNow = retryNow;
    }

    MqttFault fault() {
      return fault;
    }

    /** Whether to try another address immediately. */
    boolean shouldRetryNow() {
      return retryNow;
    }
  }

  /**
   * Creates a negotiator.
   *
   * @param name the link's name, for logging
   * @param traffic counts the connections' bytes
   */
  ConnectNegotiator(
      String name,
      MqttLinkSettings.Broker broker,
      Client client,
      Traffic traffic,
      LineSpeed speed) {
    this.speed = speed;
    this.name = name;
    this.dialler = new Dialler(broker, traffic, speed);
    this.client = client;
  }

  DisabledFeatures disabledFeatures() {
    return disabledFeatures;
  }

  /** Moves on to the broker's next address; see {@link Dialler#skipAddress}. */
  boolean skipAddress() {
    return dialler.skipAddress();
  }

  /** Records that the broker serves this node over the current connection. */
  void recordSuccess() {
    dialler.recordSuccess();
  }

  MqttFault.Parties parties() {
    return client.parties(dialler.current().text());
  }

  /** Returns the MQTT version of the last connection. */
  String version() {
    return protocol.version().text;
  }

  /** Whether the last attempt reached a server, so that it cost more than a few packets. */
  boolean wasServerReached() {
    return serverReached;
  }

  /** Ends the current attempt and all later ones. Thread-safe. */
  void abort() {
    aborted = true;
    dialler.abort();
  }

  /** Releases the socket and threads of the previous connection. */
  void releaseConnection() throws InterruptedException {
    dialler.closeSocket();
    PahoThreads.stopSenders();
  }

  /**
   * Makes one attempt, which may take several connections.
   *
   * @param listeners creates a listener for each connection
   * @throws RefusedException if the broker refused or did not answer; the connection is closed then
   */
  <L extends Listener> AcceptedConnection<L> connect(Function<BrokerConnection, L> listeners)
      throws RefusedException, InterruptedException {
    disabledFeatures.onReconnect(LinkThread.monoMillis());
    boolean measured = false;
    while (true) {
      BrokerConnection connection = protocol.newConnection();
      L listener = listeners.apply(connection);
      Supplier<Optional<Connack>> connack = Optional::empty;
      try {
        serverReached = false;
        DialledSocket socket = dialler.dial();
        serverReached = true;
        connack = socket::connack;
        if (aborted) {
          throw new IOException("stopped");
        }
        // The keep-alive is fixed by CONNECT, so reconnect once if the link speed was misjudged.
        boolean slowLine = measured ? speed.isSlow() : speed.seemsSlow();
        ConnectOptions options =
            client
                .connectOptions(disabledFeatures, slowLine)
                .withKeepAliveOfAtLeast(slowLine ? speed.timeoutMillis(0) : 0);
        connection.open(socket, options, listener, dialler.answerMillisMax());
        measure(connection, socket.timer());
        boolean misjudged = !measured && slowLine != speed.isSlow();
        measured = true;
        if (!protocol.onConnected() || misjudged) {
          connection.disconnect(); // Send DISCONNECT, so that the broker does not publish the will.
          close(connection);
          continue;
        }
        dialler.recordAccepted();
        return new AcceptedConnection<>(
            connection,
            connack.get(),
            socket.liveness(),
            socket.activity(),
            socket.timer(),
            socket::flushTcpAck,
            options,
            slowLine,
            listener);
      } catch (IOException e) {
        throw closeAndRefuse(
            connection, MqttFault.ofDial(e, parties()).withSlowLinkHint(speed), false);
        // The password file, which is read for each attempt, is unreadable.
      } catch (UncheckedIOException e) {
        throw closeAndRefuse(
            connection, MqttFault.persistent(e.getMessage(), "correct that password file"), false);
      } catch (RuntimeException e) { // Paho throws unchecked exceptions with some broken brokers.
        log.warn("link={} failure=\"{}\"", name, e.toString(), e);
        throw closeAndRefuse(
            connection, MqttFault.temporary("the MQTT client failed: " + e, ""), false);
      } catch (ConnectException e) {
        int code = code(e, connack.get());
        recordFailure(code);
        if (aborted || !mayTryAgain(code)) {
          MqttFault fault =
              dialler.isKnown() || speed.seemsSlow()
                  ? MqttFault.ofKnownBroker(code, e, connack.get(), parties())
                  : MqttFault.ofConnect(code, e, connack.get(), parties());
          throw closeAndRefuse(
              connection,
              connack.get().isEmpty() ? fault.withSlowLinkHint(speed) : fault,
              !aborted && dialler.skipAddress());
        }
        close(connection);
      }
    }
  }

  private void measure(BrokerConnection connection, AnswerTimer timer)
      throws ConnectException, InterruptedException {
    LineSpeed.Probe<ConnectException> ping =
        () -> {
          connection.pingAndWait();
          return timer.lastMillis();
        };
    speed.classify(timer.lastMillis(), ping, LinkThread.monoMillis());
  }

  /**
   * Records the code of a failed CONNECT or first SUBSCRIBE. After a timeout, the next attempt
   * waits longer.
   */
  void recordFailure(int code) {
    if (code == MqttFault.NO_ANSWER) {
      speed.onTimeout();
    }
  }

  /** Returns the reason code from the raw CONNACK, because Paho does not recognise every code. */
  private static int code(ConnectException e, Optional<Connack> connack) {
    return connack
        .map(Connack::code)
        .filter(connackCode -> connackCode >= BrokerConnection.REASON_REFUSED_MIN)
        .orElse(e.code());
  }

  private boolean mayTryAgain(int code) {
    if (protocol.onFailure(code)) {
      log.info("link={} reason=\"refused; trying the other version of MQTT\"", name);
      return true;
    }
    return disabledFeatures.onConnectRefused(code);
  }

  private RefusedException closeAndRefuse(
      BrokerConnection connection, MqttFault fault, boolean retryNow) throws InterruptedException {
    close(connection);
    return new RefusedException(aborted ? MqttFault.STOPPED : fault, retryNow);
  }

  private void close(BrokerConnection connection) throws InterruptedException {
    connection.abandon();
    releaseConnection();
  }
}
