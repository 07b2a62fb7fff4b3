package io.echofield.swarmkit.link.mqtt;

import java.lang.reflect.Field;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.eclipse.paho.mqttv5.client.IMqttToken;
import org.eclipse.paho.mqttv5.client.MqttActionListener;
import org.eclipse.paho.mqttv5.client.MqttAsyncClient;
import org.eclipse.paho.mqttv5.client.MqttCallback;
import org.eclipse.paho.mqttv5.client.MqttConnectionOptions;
import org.eclipse.paho.mqttv5.client.MqttDisconnectResponse;
import org.eclipse.paho.mqttv5.client.MqttToken;
import org.eclipse.paho.mqttv5.client.TimerPingSender;
import org.eclipse.paho.mqttv5.client.internal.ClientComms;
import org.eclipse.paho.mqttv5.client.internal.MqttConnectionState;
import org.eclipse.paho.mqttv5.client.persist.MemoryPersistence;
import org.eclipse.paho.mqttv5.common.MqttException;
import org.eclipse.paho.mqttv5.common.MqttMessage;
import org.eclipse.paho.mqttv5.common.MqttSubscription;
import org.eclipse.paho.mqttv5.common.packet.MqttPingReq;
import org.eclipse.paho.mqttv5.common.packet.MqttProperties;
import org.eclipse.paho.mqttv5.common.packet.MqttReturnCode;
import org.eclipse.paho.mqttv5.common.packet.UserProperty;

/** An MQTT 5 connection through Paho. The numbered rules avoid known bugs of that client. */
final class Mqtt5Connection implements BrokerConnection {
  /** Expiry of retained health JSON, after which the broker deletes that of an absent node. */
  static final long HEALTH_EXPIRY_SECONDS = 86_400;

  private static final int RETAIN_HANDLING_ALWAYS = 0;
  private static final int RETAIN_HANDLING_NEVER = 2;
  private static final long SESSION_EXPIRY_SECONDS = 30 * 86_400;

  /** Mosquitto would send only 20 messages at a time, and drop more of a burst. */
  private static final int SESSION_RECEIVE_MAXIMUM = 10_000;

  // Null unless the connection is open.
  private MqttAsyncClient client;
  private Pinger pinger;
  private Listener listener;
  private long timeoutMillis;
  private int receiveMaximum;

  // Whether the broker has reported a rate limit. Set by Paho's thread.
  private volatile boolean rateLimited;

  @Override
  public void open(
      DialledSocket socket, ConnectOptions hello, Listener eventListener, long answerMillisMax)
      throws ConnectException {
    Paho.disableLogging();
    listener = eventListener;
    timeoutMillis = Math.max(ANSWER_MILLIS_MAX, answerMillisMax);
    try {
      // Rule 6: use a new asynchronous client without stored state for each connection.
      pinger = new Pinger(!hello.ownPings());
      client =
          new MqttAsyncClient(
              Paho.PLACEHOLDER_URI, hello.clientId(), new MemoryPersistence(), pinger, null);
      client.setCallback(new Callback(client, listener, socket));
      client.setManualAcks(hello.session() == SessionMode.PERSISTENT);
      IMqttToken token = client.connect(options(socket, hello));
      PahoThreads.hurryConnector(token::isComplete);
      socket.awaitClientStart();
      token.waitForCompletion(answerMillisMax);
      receiveMaximum = socket.connack().map(Connack::receiveMaximum).orElse(1);
    } catch (MqttException e) {
      throw Paho.failure(e.getReasonCode(), e);
    }
  }

  private static MqttConnectionOptions options(DialledSocket socket, ConnectOptions hello) {
    MqttConnectionOptions options = new MqttConnectionOptions();
    options.setSocketFactory(socket.asFactory());
    options.setAutomaticReconnect(false); // Rule 6: the link reconnects, not Paho.
    // Rule 6: the link keeps unsent messages, not the session. Rule 3: topicAliasMaximum stays
    // unset, or messages arrive with empty topics.
    options.setCleanStart(hello.session() == SessionMode.CLEAN);
    if (hello.session() == SessionMode.PERSISTENT) {
      options.setSessionExpiryInterval(SESSION_EXPIRY_SECONDS);
      options.setReceiveMaximum(SESSION_RECEIVE_MAXIMUM);
    }
    options.setKeepAliveInterval(hello.keepAliveSeconds());
    hello.userName().ifPresent(options::setUserName);
    hello.password().ifPresent(password -> options.setPassword(utf8(password)));
    hello.will().ifPresent(will -> setWill(options, will));
    return options;
  }

  private static void setWill(MqttConnectionOptions options, Will will) {
    byte[] json = will.json().toArray();
    MqttProperties properties = messageProperties(true, will.retained());
    options.setWill(will.topic(), new MqttMessage(json, will.qos(), will.retained(), properties));
    options.setWillMessageProperties(messageProperties(true, will.retained()));
  }

  @Override
  public List<Integer> subscribe(List<Filter> filters) throws ConnectException {
    MqttSubscription[] subscriptions =
        filters.stream().map(Mqtt5Connection::subscription).toArray(MqttSubscription[]::new);
    try {
      IMqttToken token = client.subscribe(subscriptions, null, null, new MqttProperties());
      token.waitForCompletion(timeoutMillis);
      // Rule 5: Paho reports a refused subscription only as a reason code, not as an exception.
      return Arrays.stream(token.getReasonCodes()).mapToObj(ReasonCodes::ofSuback).toList();
    } catch (MqttException e) {
      throw Paho.failure(e.getReasonCode(), e);
    }
  }

  @Override
  public void unsubscribe(List<Filter> filters) throws ConnectException {
    String[] topics = filters.stream().map(Filter::topic).toArray(String[]::new);
    Paho.run(() -> client.unsubscribe(topics).waitForCompletion(timeoutMillis));
  }

  @Override
  public void resubscribe(List<Filter> removed, List<Filter> added, ObjIntConsumer<Filter> answers)
      throws ConnectException {
    for (Filter filter : removed) {
      Paho.run(() -> client.unsubscribe(filter.topic()));
    }
    for (Filter filter : added) {
      MqttSubscription[] one = {subscription(filter)};
      Ack ack = new Ack(code -> answers.accept(filter, ReasonCodes.ofSuback(code)));
      Paho.run(() -> client.subscribe(one, null, ack, new MqttProperties()));
    }
  }

  @Override
  public void ping() throws ConnectException {
    Paho.run(pinger::ping);
  }

  @Override
  public void pingAndWait() throws ConnectException {
    Paho.run(() -> pinger.ping().waitForCompletion(timeoutMillis));
  }

  /**
   * Creates a subscription. A link has retain-as-published off. The retain flag then means "stored
   * by the broker, may be stale", as in MQTT 3.1.1, and not that the sender asked for it, which the
   * topic shows anyway.
   */
  private static MqttSubscription subscription(Filter filter) {
    MqttSubscription subscription = new MqttSubscription(filter.topic(), filter.qos());
    subscription.setNoLocal(filter.noLocal());
    subscription.setRetainAsPublished(filter.retain() != RetainMode.MARK_STORED);
    subscription.setRetainHandling(
        filter.retain() == RetainMode.ONLY_NEW ? RETAIN_HANDLING_NEVER : RETAIN_HANDLING_ALWAYS);
    return subscription;
  }

  /**
   * {@inheritDoc}
   *
   * <p>Rule 2: Paho counts a publish as answered only after it has reported the answer, and its
   * topic aliases are wrong after it refused one.
   */
  @Override
  public boolean canPublish() {
    return client.getInFlightMessageCount() < receiveMaximum;
  }

  @Override
  public void publish(SendQueue.Item item, boolean retained, int qos) throws ConnectException {
    // Rule 1: new properties for each publish. Paho writes topic aliases into them, so shared ones
    // would send messages to wrong topics.
    MqttMessage message =
        new MqttMessage(
            item.payload().lend(), qos, retained, messageProperties(item.json(), retained));
    if (rateLimited) {
      stopTopicAliases();
    }
    Ack ack = new Ack(code -> onPublishAck(item.id(), code));
    Paho.run(() -> client.publish(item.topic(), message, null, ack));
  }

  @Override
  public void forward(long itemId, BrokerMessage message, ConnectionLimits limits)
      throws ConnectException {
    MqttProperties properties = new MqttProperties();
    properties.setUserProperties(
        message.properties().stream()
            .map(pair -> new UserProperty(pair.getKey(), pair.getValue()))
            .toList());
    MqttMessage packet =
        new MqttMessage(
            message.payload().toArray(),
            limits.qosMax(),
            message.retained() && limits.retainAvailable(),
            properties);
    stopTopicAliases();
    Ack ack = new Ack(code -> listener.onPublishAck(itemId, code));
    Paho.run(() -> client.publish(message.topic(), packet, null, ack));
  }

  private void onPublishAck(long itemId, int code) {
    if (ReasonCodes.isLimit(code)) {
      rateLimited = true;
    }
    listener.onPublishAck(itemId, code);
  }

  /**
   * Disables topic aliases by reflection, since Paho has no option for it. A broker may have
   * dropped the message that defined an alias, and would close the connection when the alias is
   * used.
   */
  private void stopTopicAliases() {
    try {
      Field state = MqttAsyncClient.class.getDeclaredField("mqttConnection");
      state.setAccessible(true);
      ((MqttConnectionState) state.get(client)).setOutgoingTopicAliasMaximum(0);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("unknown version of Paho", e);
    }
  }

  @Override
  public boolean isOpen() {
    return client != null && client.isConnected();
  }

  @Override
  public void disconnect() {
    Paho.runAll(() ->
        client
            .disconnect(0, null, null, MqttReturnCode.RETURN_CODE_SUCCESS, new MqttProperties())
            .waitForCompletion(DISCONNECT_TIMEOUT_MILLIS));
    abandon();
  }

  @Override
  public void abandon() {
    MqttAsyncClient closing = client;
    client = null; // Closing a Paho client twice would throw, because it clears its fields.
    if (closing != null) {
      // Rule 6: disconnect, then close; otherwise Paho leaks threads and timers.
      Paho.runAll(() -> closing.disconnectForcibly(0, 0, false), () -> closing.close(true));
    }
  }

  private static MqttProperties messageProperties(boolean json, boolean retained) {
    MqttProperties properties = new MqttProperties();
    if (json) {
      properties.setContentType("application/json");
      properties.setPayloadFormat(true);
    }
    if (json && retained) {
      properties.setMessageExpiryInterval(HEALTH_EXPIRY_SECONDS);
    }
    return properties;
  }

  /** Encodes a password. MQTT 5 passwords are bytes, conventionally UTF-8. */
  private static byte[] utf8(char[] password) {
    ByteBuffer encoded = StandardCharsets.UTF_8.encode(CharBuffer.wrap(password));
    byte[] bytes = new byte[encoded.remaining()];
    encoded.get(bytes);
    return bytes;
  }

  /**
   * Sends pings on demand. Paho's ping timer supports only a fixed interval, so it can be disabled.
   */
  private static final class Pinger extends TimerPingSender {
    private final boolean timerEnabled;
    private volatile ClientComms comms;

    Pinger(boolean timerEnabled) {
      super(null);
      this.timerEnabled = timerEnabled;
    }

    MqttToken ping() throws MqttException {
      MqttToken token = new MqttToken(comms.getClient().getClientId());
      comms.sendNoWait(new MqttPingReq(), token);
      return token;
    }

    @Override
    public void init(ClientComms created) {
      super.init(created);
      comms = created;
    }

    @Override
    public void start() {
      if (timerEnabled) {
        super.start();
      }
    }
  }

  /**
   * Forwards the reason code of an acknowledgement. Rule 5: Paho reports a denied publish as a
   * success; only the reason code shows it.
   */
  private static final class Ack implements MqttActionListener {
    private final IntConsumer reasonCodeConsumer;

    Ack(IntConsumer reasonCodeConsumer) {
      this.reasonCodeConsumer = reasonCodeConsumer;
    }

    @Override
    public void onSuccess(IMqttToken token) {
      int[] codes = token.getReasonCodes();
      reasonCodeConsumer.accept(codes == null || codes.length == 0 ? 0 : codes[0]);
    }

    @Override
    public void onFailure(IMqttToken token, Throwable cause) {
      // The connection closed before the acknowledgement; disconnected() reports the failure.
    }
  }

  /** Forwards Paho's events to the listener, and does nothing else (rule 6). */
  private static final class Callback implements MqttCallback {
    private final MqttAsyncClient client;
    private final Listener listener;
    private final DialledSocket socket;

    Callback(MqttAsyncClient client, Listener listener, DialledSocket socket) {
      this.client = client;
      this.listener = listener;
      this.socket = socket;
    }

    @Override
    public void messageArrived(String topic, MqttMessage message) {
      byte[] payload = socket.restore(message.getPayload());
      if (message.getQos() == 0) {
        listener.onMessage(topic, payload, message.isRetained());
        return;
      }
      listener.onMessage(
          topic,
          payload,
          message.isRetained(),
          () ->
              Paho.acknowledge(
                  () -> client.messageArrivedComplete(message.getId(), message.getQos())));
    }

    @Override
    public void disconnected(MqttDisconnectResponse response) {
      MqttException exception = response.getException();
      if (exception == null) {
        listener.onConnectionLost(response.getReturnCode(), "closed by the broker");
      } else {
        listener.onConnectionLost(-1, Paho.describe(exception));
      }
    }

    @Override
    public void mqttErrorOccurred(MqttException exception) {
      // Nothing to do: Paho either recovers or calls disconnected().
    }

    @Override
    public void deliveryComplete(IMqttToken token) {
      // Each publish has its own listener.
    }

    @Override
    public void connectComplete(boolean reconnect, String serverUri) {
      // Rule 6: never subscribe here, it deadlocks; open() waits for the token instead.
    }

    @Override
    public void authPacketArrived(int reasonCode, MqttProperties properties) {
      // Enhanced authentication is not used.
    }
  }
}
