package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Traffic;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Hello;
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
  private final Guest guest;
  private final LineSpeed speed;

  private final ProtocolChoice protocol = new ProtocolChoice();
  private final DisabledFeatures concessions = new DisabledFeatures();
  private boolean reached;
  private volatile boolean aborted;

  /** The client that wants to connect. */
  interface Guest {
    /**
     * Returns what the next CONNECT sends.
     *
     * @param made features that the broker refused before, so that CONNECT does without them
     */
    Hello hello(DisabledFeatures made, boolean slowLine);

    MqttFault.Parties parties(String address);
  }

  /**
   * A connection that the broker accepted.
   *
   * @param answer the broker's CONNACK, if it could be parsed
   * @param liveness tells whether the broker still answers
   * @param line measures for how long the connection is idle
   * @param slowLine whether its keep-alive and timeouts are those of a slow link
   */
  record Admitted<L>(
      BrokerConnection connection,
      Optional<Connack> answer,
      BrokerLiveness liveness,
      ConnectionActivity line,
      AnswerTimer timer,
      Hello hello,
      boolean slowLine,
      L listener) {}

  /** No broker accepted this node. */
  static final class RefusedException extends Exception {
    private static final long serialVersionUID = 1L;
    private final transient MqttFault fault;
    private final boolean again;

    RefusedException(MqttFault fault, boolean again) {
      super(fault.reason());
      this.fault = fault;
      this.again = again;
    }

    MqttFault fault() {
      return fault;
    }

    /** Whether to try another address immediately. */
    boolean again() {
      return again;
    }
  }

  /**
   * Creates a negotiator.
   *
   * @param name the link's name, for logging
   * @param traffic counts the connections' bytes
   */
  ConnectNegotiator(
      String name, MqttLinkSettings.Broker broker, Guest guest, Traffic traffic, LineSpeed speed) {
    this.speed = speed;
    this.name = name;
    this.dialler = new Dialler(broker, traffic, speed);
    this.guest = guest;
  }

  DisabledFeatures concessions() {
    return concessions;
  }

  /** Moves on to the broker's next address; see {@link Dialler#avoid}. */
  boolean avoid() {
    return dialler.avoid();
  }

  /** Records that the broker serves this node over the current connection. */
  void worked() {
    dialler.worked();
  }

  MqttFault.Parties parties() {
    return guest.parties(dialler.current().text());
  }

  /** Returns the MQTT version of the last connection. */
  String version() {
    return protocol.version().text;
  }

  /** Whether the last attempt reached a server, so that it cost more than a few packets. */
  boolean reached() {
    return reached;
  }

  /** Ends the current attempt and all later ones. Thread-safe. */
  void abort() {
    aborted = true;
    dialler.abort();
  }

  /** Closes what is left of the last connection. */
  void leave() throws InterruptedException {
    dialler.hangUp();
    PahoThreads.endSenders();
  }

  /**
   * Makes one attempt, which may take several connections.
   *
   * @param listeners creates a listener for each connection
   * @throws RefusedException if the broker refused or did not answer; the connection is closed then
   */
  <L extends Listener> Admitted<L> enter(Function<BrokerConnection, L> listeners)
      throws RefusedException, InterruptedException {
    concessions.reconnects(LinkThread.monoMillis());
    boolean measured = false;
    while (true) {
      BrokerConnection connection = protocol.next();
      L listener = listeners.apply(connection);
      Supplier<Optional<Connack>> answer = Optional::empty;
      try {
        reached = false;
        DialledSocket socket = dialler.dial();
        reached = true;
        answer = socket::connack;
        if (aborted) {
          throw new IOException("stopped");
        }
        // The keep-alive is fixed by CONNECT, so reconnect once if the link speed was misjudged.
        boolean slowLine = measured ? speed.isSlow() : speed.seemsSlow();
        Hello hello =
            guest
                .hello(concessions, slowLine)
                .withKeepAliveOfAtLeast(slowLine ? speed.timeoutMillis(0) : 0);
        connection.open(socket, hello, listener, dialler.answerMillisMax());
        measure(connection, socket.timer());
        boolean misjudged = !measured && slowLine != speed.isSlow();
        measured = true;
        if (!protocol.connected() || misjudged) {
          connection.leave(); // Send DISCONNECT, so that the broker does not publish the will.
          close(connection);
          continue;
        }
        dialler.welcomed();
        return new Admitted<>(
            connection,
            answer.get(),
            socket.liveness(),
            socket.line(),
            socket.timer(),
            hello,
            slowLine,
            listener);
      } catch (IOException e) {
        throw refused(connection, MqttFault.ofDial(e, parties()).on(speed), false);
        // The password file, which is read for each attempt, is unreadable.
      } catch (UncheckedIOException e) {
        throw refused(
            connection, MqttFault.lasting(e.getMessage(), "make the file readable"), false);
      } catch (RuntimeException e) { // Paho throws unchecked exceptions with some broken brokers.
        log.warn("link={} failure=\"{}\"", name, e.toString(), e);
        throw refused(connection, MqttFault.passing("the MQTT client failed: " + e, ""), false);
      } catch (ConnectException e) {
        int code = code(e, answer.get());
        failed(code);
        if (aborted || !mayTryAgain(code)) {
          MqttFault fault =
              dialler.isKnown() || speed.seemsSlow()
                  ? MqttFault.ofReturn(code, e, answer.get(), parties())
                  : MqttFault.ofConnect(code, e, answer.get(), parties());
          throw refused(
              connection,
              answer.get().isEmpty() ? fault.on(speed) : fault,
              !aborted && dialler.avoid());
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
    speed.judge(timer.lastMillis(), ping, LinkThread.monoMillis());
  }

  /**
   * Records the code of a failed CONNECT or first SUBSCRIBE. After a timeout, the next attempt
   * waits longer.
   */
  void failed(int code) {
    if (code == MqttFault.NO_ANSWER) {
      speed.timedOut();
    }
  }

  /** Returns the code of the CONNACK, because Paho does not know all codes of brokers. */
  private static int code(ConnectException e, Optional<Connack> answer) {
    return answer
        .map(Connack::code)
        .filter(said -> said >= BrokerConnection.REASON_REFUSED_MIN)
        .orElse(e.code());
  }

  private boolean mayTryAgain(int code) {
    if (protocol.failed(code)) {
      log.info("link={} reason=\"refused; trying the other version of MQTT\"", name);
      return true;
    }
    return concessions.refused(code);
  }

  private RefusedException refused(BrokerConnection connection, MqttFault fault, boolean again)
      throws InterruptedException {
    close(connection);
    return new RefusedException(aborted ? MqttFault.STOPPED : fault, again);
  }

  private void close(BrokerConnection connection) throws InterruptedException {
    connection.abandon();
    leave();
  }
}
