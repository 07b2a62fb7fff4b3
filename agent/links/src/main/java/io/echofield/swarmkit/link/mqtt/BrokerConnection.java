package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ObjIntConsumer;

/**
 * A single-use connection to a broker.
 *
 * <p>Hides the two Paho clients. All methods are called from the link's thread only, and each
 * returns within its time limit.
 */
interface BrokerConnection {
  /** The timeout for CONNACK and SUBACK on a fast link. */
  long ANSWER_MILLIS_MAX = 10_000;

  /** Timeout for sending the final DISCONNECT. */
  long DISCONNECT_TIMEOUT_MILLIS = 1_000;

  /**
   * Lowest MQTT reason code of a refusal. Lower ones, such as 16 "no matching subscribers", mean
   * success.
   */
  int REASON_REFUSED_MIN = 0x80;

  /** Retry delays for a subscription that the broker refused because of a rate limit or quota. */
  List<Integer> SUBSCRIBE_PAUSES_MILLIS = List.of(250, 1_000, 2_000);

  /**
   * Sends CONNECT and waits for the answer.
   *
   * @param answerMillisMax also the timeout for later answers, if it exceeds {@link
   *     #ANSWER_MILLIS_MAX}
   */
  void open(DialledSocket socket, ConnectOptions hello, Listener listener, long answerMillisMax)
      throws ConnectException;

  /** Subscribes and waits. Returns one reason code for each filter, in order. */
  List<Integer> subscribe(List<Filter> filters) throws ConnectException;

  /**
   * Subscribes like {@link #subscribe}, but retries for a few seconds if a broker limit rejects a
   * required filter.
   */
  default List<Integer> subscribeWithRetries(List<Filter> filters, Pause pause)
      throws ConnectException, InterruptedException {
    List<Integer> codes = new ArrayList<>(subscribe(filters));
    for (int i = 0; i < Math.min(codes.size(), filters.size()); i++) {
      for (int retry = 0; filters.get(i).required() && ReasonCodes.isLimit(codes.get(i)); retry++) {
        if (retry == SUBSCRIBE_PAUSES_MILLIS.size()) {
          return codes;
        }
        pause.pause(SUBSCRIBE_PAUSES_MILLIS.get(retry));
        codes.set(i, subscribe(List.of(filters.get(i))).stream().findFirst().orElse(0));
      }
    }
    return codes;
  }

  /** Waits between two attempts. */
  interface Pause {
    void pause(long millis) throws InterruptedException;
  }

  /** Unsubscribes and waits for the broker's confirmation. */
  void unsubscribe(List<Filter> filters) throws ConnectException;

  /**
   * Unsubscribes from some filters and subscribes to others, without waiting; either list may be
   * empty. Paho's thread passes the reason code of each added one to {@code answers}.
   */
  void resubscribe(List<Filter> removed, List<Filter> added, ObjIntConsumer<Filter> answers)
      throws ConnectException;

  /**
   * Sends a ping without waiting. Only with {@link ConnectOptions#ownPings}; otherwise Paho sends
   * them.
   */
  void ping() throws ConnectException;

  /** Sends a ping and waits for the answer. */
  void pingAndWait() throws ConnectException;

  /** Whether {@link #publish} may be called now. A false result is temporary. */
  boolean canPublish();

  /**
   * Sends a payload without waiting; the listener receives the answer.
   *
   * @param retained whether the broker should store it
   * @param qos 0 or 1
   */
  void publish(SendQueue.Item item, boolean retained, int qos) throws ConnectException;

  /**
   * Sends another program's message, like {@link #publish}. MQTT 3.1.1 leaves out its properties.
   */
  void forward(long itemId, BrokerMessage message, ConnectionLimits limits) throws ConnectException;

  boolean isOpen();

  /** Sends DISCONNECT, so that the broker does not publish the will, and closes. */
  void disconnect();

  /**
   * Closes without DISCONNECT, so that the broker publishes the will. May be called again and after
   * any failure.
   */
  void abandon();

  /**
   * The parameters of the CONNECT packet.
   *
   * @param password empty without a user name
   * @param ownPings whether the link sends the pings, not Paho
   */
  record ConnectOptions(
      String clientId,
      Optional<String> userName,
      Optional<char[]> password,
      int keepAliveSeconds,
      boolean ownPings,
      Optional<Will> will,
      SessionMode session) {
    /** Creates the options of a clean session. */
    ConnectOptions(
        String clientId,
        Optional<String> userName,
        Optional<char[]> password,
        int keepAliveSeconds,
        boolean ownPings,
        Optional<Will> will) {
      this(clientId, userName, password, keepAliveSeconds, ownPings, will, SessionMode.CLEAN);
    }

    /** Returns a copy whose keep-alive is at least {@code millis}. */
    ConnectOptions withKeepAliveOfAtLeast(long millis) {
      int seconds = Math.max(keepAliveSeconds, (int) (millis / 1_000));
      return new ConnectOptions(clientId, userName, password, seconds, ownPings, will, session);
    }
  }

  /** Whether the broker queues messages while the client is away. */
  enum SessionMode {
    CLEAN,
    /** Resumes the session. The listener must acknowledge each message. */
    PERSISTENT
  }

  /** How a subscription treats retained messages. MQTT 3.1.1 has only the first choice. */
  enum RetainMode {
    /** The broker sends its stored messages, and only those have the retain flag. */
    MARK_STORED,
    /** The broker sends its stored messages, and new ones keep their publisher's flag. */
    STORED_AND_NEW,
    /** The broker sends only new messages, with their publisher's flag. */
    ONLY_NEW
  }

  /**
   * The MQTT last will, which the broker publishes if this client disconnects unexpectedly.
   *
   * @param json the payload, as JSON in UTF-8
   * @param qos 0 or 1
   */
  record Will(String topic, Bytes json, boolean retained, int qos) {}

  /**
   * A subscription.
   *
   * @param noLocal asks the broker not to return the link's own messages, if it supports that
   * @param required whether the link cannot work without this subscription
   * @param qos the maximum QoS of delivered messages, 0 or 1
   */
  record Filter(String topic, boolean noLocal, boolean required, int qos, RetainMode retain) {
    Filter(String topic, boolean noLocal, boolean required, int qos) {
      this(topic, noLocal, required, qos, RetainMode.MARK_STORED);
    }

    /**
     * Creates a QoS 0 subscription; the next digest comparison detects lost messages. QoS 1 would
     * add an acknowledgement per message, which a cluster such as NATS would also replicate.
     */
    Filter(String topic, boolean noLocal, boolean required) {
      this(topic, noLocal, required, 0);
    }
  }

  /** Receives events from Paho's threads. Never blocks for long and never throws. */
  interface Listener {
    void onMessage(String topic, byte[] payload, boolean retained);

    /**
     * Receives a message above QoS 0 with the action that acknowledges it, which only a persistent
     * session needs.
     */
    default void onMessage(String topic, byte[] payload, boolean retained, Runnable acknowledge) {
      onMessage(topic, payload, retained);
    }

    /** Reports the broker's answer to a publish. */
    void onPublishAck(long itemId, int reasonCode);

    /**
     * Reports that the connection ended without {@link #disconnect} or {@link #abandon}. {@code
     * reasonCode} is that of a DISCONNECT, or -1.
     */
    void onConnectionLost(int reasonCode, String reason);
  }

  /** The connection could not be made or used. {@code code} is the reason code of Paho or MQTT. */
  final class ConnectException extends Exception {
    private static final long serialVersionUID = 1L;
    private final int code;

    ConnectException(int code, String message, Throwable cause) {
      super(message, cause);
      this.code = code;
    }

    int code() {
      return code;
    }
  }
}
