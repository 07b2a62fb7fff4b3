package io.echofield.swarmkit.link.mqtt;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntConsumer;
import java.util.function.ObjIntConsumer;
import org.eclipse.paho.client.mqttv3.IMqttActionListener;
import org.eclipse.paho.client.mqttv3.IMqttDeliveryToken;
import org.eclipse.paho.client.mqttv3.IMqttToken;
import org.eclipse.paho.client.mqttv3.MqttAsyncClient;
import org.eclipse.paho.client.mqttv3.MqttCallback;
import org.eclipse.paho.client.mqttv3.MqttConnectOptions;
import org.eclipse.paho.client.mqttv3.MqttException;
import org.eclipse.paho.client.mqttv3.MqttMessage;
import org.eclipse.paho.client.mqttv3.MqttToken;
import org.eclipse.paho.client.mqttv3.TimerPingSender;
import org.eclipse.paho.client.mqttv3.internal.ClientComms;
import org.eclipse.paho.client.mqttv3.internal.wire.MqttPingReq;
import org.eclipse.paho.client.mqttv3.persist.MemoryPersistence;

/**
 * An MQTT 3.1.1 connection through Paho, for brokers that do not support MQTT 5. The numbered rules
 * are those of {@link Mqtt5Connection}.
 *
 * <p>MQTT 3.1.1 cannot refuse a single publish: the broker accepts and discards it, or closes the
 * connection.
 */
final class Mqtt3Connection implements BrokerConnection {
  private static final int PAHO_IN_FLIGHT_MAX = 1_000;

  // Null unless the connection is open.
  private MqttAsyncClient client;
  private Pinger pinger;
  private Listener listener;
  private long timeoutMillis;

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
              Paho.PLACEHOLDER_URI, hello.clientId(), new MemoryPersistence(), pinger);
      client.setCallback(new Callback(client, listener, socket));
      client.setManualAcks(hello.session() == SessionMode.PERSISTENT);
      IMqttToken token = client.connect(options(socket, hello));
      PahoThreads.hurryConnector(token::isComplete);
      socket.awaitClientStart();
      token.waitForCompletion(answerMillisMax);
    } catch (MqttException e) {
      throw Paho.failure(e.getReasonCode(), e);
    }
  }

  private static MqttConnectOptions options(DialledSocket socket, ConnectOptions hello) {
    MqttConnectOptions options = new MqttConnectOptions();
    options.setMqttVersion(MqttConnectOptions.MQTT_VERSION_3_1_1);
    options.setSocketFactory(socket.asFactory());
    options.setAutomaticReconnect(false); // Rule 6: the link reconnects, not Paho.
    // Rule 6: a link keeps unsent messages itself, not in the session.
    options.setCleanSession(hello.session() == SessionMode.CLEAN);
    // Rule 2: keep Paho's limit far above the link's own window.
    options.setMaxInflight(PAHO_IN_FLIGHT_MAX);
    options.setKeepAliveInterval(hello.keepAliveSeconds());
    hello.userName().ifPresent(options::setUserName);
    hello.password().ifPresent(options::setPassword);
    hello
        .will()
        .ifPresent(will ->
            options.setWill(will.topic(), will.json().toArray(), will.qos(), will.retained()));
    return options;
  }

  @Override
  public List<Integer> subscribe(List<Filter> filters) throws ConnectException {
    String[] topics = filters.stream().map(Filter::topic).toArray(String[]::new);
    int[] levels = filters.stream().mapToInt(Filter::qos).toArray();
    try {
      IMqttToken token = client.subscribe(topics, levels);
      token.waitForCompletion(timeoutMillis);
      // Rule 5: Paho reports a refused subscription as granted QoS 128, not as an exception.
      return Arrays.stream(token.getGrantedQos()).boxed().toList();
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
      Ack ack = new Ack(code -> answers.accept(filter, code));
      Paho.run(() -> client.subscribe(filter.topic(), filter.qos(), null, ack));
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
   * {@inheritDoc}
   *
   * <p>Always true: MQTT 3.1.1 has no receive maximum, and Paho's own is far above the link's
   * window.
   */
  @Override
  public boolean canPublish() {
    return true;
  }

  @Override
  public void publish(SendQueue.Item item, boolean retained, int qos) throws ConnectException {
    MqttMessage message = new MqttMessage(item.payload().toArray());
    message.setQos(qos);
    message.setRetained(retained);
    Ack ack = new Ack(code -> listener.onPublishAck(item.id(), code));
    Paho.run(() -> client.publish(item.topic(), message, null, ack));
  }

  @Override
  public void forward(long itemId, BrokerMessage message, ConnectionLimits limits)
      throws ConnectException {
    boolean retained = message.retained() && limits.retainAvailable();
    Ack ack = new Ack(code -> listener.onPublishAck(itemId, code));
    Paho.run(() ->
        client.publish(
            message.topic(), message.payload().toArray(), limits.qosMax(), retained, null, ack));
  }

  @Override
  public boolean isOpen() {
    return client != null && client.isConnected();
  }

  @Override
  public void disconnect() {
    Paho.runAll(() -> client.disconnect(0).waitForCompletion(DISCONNECT_TIMEOUT_MILLIS));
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

  /**
   * Sends pings on demand. Paho's ping timer supports only a fixed interval, so it can be disabled.
   */
  private static final class Pinger extends TimerPingSender {
    private final boolean timerEnabled;
    private volatile ClientComms comms;

    Pinger(boolean timerEnabled) {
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

  private static final class Ack implements IMqttActionListener {
    private final IntConsumer reasonCodeConsumer;

    Ack(IntConsumer reasonCodeConsumer) {
      this.reasonCodeConsumer = reasonCodeConsumer;
    }

    @Override
    public void onSuccess(IMqttToken token) {
      int[] codes = token.getGrantedQos(); // The array is empty for a publish.
      reasonCodeConsumer.accept(codes.length == 0 ? 0 : codes[0]);
    }

    @Override
    public void onFailure(IMqttToken token, Throwable cause) {
      // The connection closed before the acknowledgement; connectionLost() reports the failure.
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
    public void connectionLost(Throwable cause) {
      boolean known = cause instanceof MqttException;
      listener.onConnectionLost(-1, known ? Paho.describe(cause) : String.valueOf(cause));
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
    public void deliveryComplete(IMqttDeliveryToken token) {
      // Each publish has its own listener.
    }
  }
}
