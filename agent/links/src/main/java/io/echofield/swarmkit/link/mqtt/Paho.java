package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.eclipse.paho.mqttv5.common.MqttException;

/**
 * Helpers for both Paho clients, MQTT 3.1.1 and 5. They share no type, not even their exception.
 */
final class Paho {
  /** Placeholder server URI. It is never dialled, because Paho gets a connected socket. */
  static final String PLACEHOLDER_URI = "tcp://127.0.0.1:1";

  /** Paho's logger, strongly referenced because the JDK would otherwise forget its level. */
  private static final Logger LOG = Logger.getLogger("org.eclipse.paho");

  private Paho() {}

  /** A call to the MQTT 3.1.1 or MQTT 5 client. */
  interface Call {
    void run() throws MqttException, org.eclipse.paho.client.mqttv3.MqttException;
  }

  /**
   * Stops Paho from writing a stack trace to stderr for each lost connection. The link gets the
   * same information as reason codes.
   */
  static void disableLogging() {
    LOG.setLevel(Level.OFF);
  }

  static void run(Call call) throws ConnectException {
    try {
      call.run();
    } catch (MqttException e) {
      throw failure(e.getReasonCode(), e);
    } catch (org.eclipse.paho.client.mqttv3.MqttException e) {
      throw failure(e.getReasonCode(), e);
    }
  }

  /**
   * Makes all calls in order, even if some fail: those that close a client fail if the connection
   * is gone already. Rethrows the first runtime exception at the end.
   */
  static void runAll(Call... calls) {
    RuntimeException fault = null;
    for (Call call : calls) {
      try {
        run(call);
      } catch (RuntimeException e) {
        fault = fault == null ? e : fault;
      } catch (ConnectException e) {
        // Nothing was left to close, or the broker was too slow.
      }
    }
    if (fault != null) {
      throw fault;
    }
  }

  /** Acknowledges a message. Any thread may call this, also after the connection has ended. */
  static void acknowledge(Call complete) {
    try {
      run(complete);
    } catch (ConnectException | RuntimeException e) {
      // A closed client throws various exceptions. The broker delivers the message again.
    }
  }

  static ConnectException failure(int reasonCode, Throwable e) {
    return new ConnectException(reasonCode, describe(e), e);
  }

  /**
   * Returns the message of the exception's cause, or Paho's own message if there is no cause.
   * Supplies a default for end-of-stream errors, which have no message.
   */
  static String describe(Throwable e) {
    return e.getCause() == null
        ? e.getMessage()
        : Objects.requireNonNullElse(e.getCause().getMessage(), "closed by the other side");
  }
}
