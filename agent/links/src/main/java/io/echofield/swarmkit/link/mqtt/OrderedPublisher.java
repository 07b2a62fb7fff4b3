package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.ConnectException;
import io.echofield.swarmkit.link.mqtt.ConnectNegotiator.AcceptedConnection;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Publishes other programs' messages in order at QoS 1, no faster than the broker acknowledges
 * them. For one calling thread.
 */
public final class OrderedPublisher implements AutoCloseable {
  // The MQTT 5 reason codes that blame the message.
  private static final int TOPIC_INVALID = 144;
  private static final int PACKET_TOO_LARGE = 149;
  private static final int PAYLOAD_INVALID = 153;
  private static final Set<Integer> BAD_MESSAGE_CODES =
      Set.of(TOPIC_INVALID, PACKET_TOO_LARGE, PAYLOAD_INVALID);

  /**
   * After a failure, this many messages are published one by one, which keeps their order and shows
   * the culprit.
   */
  private static final int CAUTIOUS_MESSAGES = 1_000;

  /**
   * A large message is given up when the broker has answered it this often by closing the
   * connection.
   */
  private static final int CLOSES_MAX = 3;

  private static final int SUSPECTS_MAX = 256;

  // Any broker takes messages within these limits, so a closed connection has another cause.
  private static final int SAFE_PACKET_BYTES = 1_024;
  private static final int SAFE_TOPIC_BYTES = 128;

  private static final long FIRST_CONNECT_MILLIS_MAX = 5_000;
  private static final long RATE_LIMIT_PAUSE_MILLIS = 200;

  private final int topicBytesMax;
  private final ConnectionLoop<Answers> loop;
  private final CountDownLatch attempted = new CountDownLatch(1);
  private final Semaphore wakeUps = new Semaphore(0);
  private final AtomicReference<Request> waiting = new AtomicReference<>();
  private volatile Optional<String> failure = Optional.of("the broker does not answer");

  // Confined to the connection's thread.
  private final Map<Integer, Integer> closesByMessageHash = BoundedMap.fifo(SUSPECTS_MAX);
  private int cautiousMessages;
  private long lastItem;

  /**
   * How far a list of messages has got.
   *
   * @param count how many of the first messages are published or refused
   * @param refused those that the broker will never take
   * @param failure why the rest must be tried again
   */
  public record Progress(int count, List<BrokerMessage> refused, Optional<String> failure) {}

  private static final class Request {
    private final List<BrokerMessage> messages;
    private final List<BrokerMessage> refused = new ArrayList<>();
    private final CompletableFuture<Progress> result = new CompletableFuture<>();
    private int done;

    Request(List<BrokerMessage> messages) {
      this.messages = messages;
    }

    void end(Optional<String> failure) {
      result.complete(new Progress(done, List.copyOf(refused), failure));
    }
  }

  /**
   * Starts to connect in the background. {@code topicBytesMax} is the broker's limit, which MQTT
   * does not announce.
   */
  public static OrderedPublisher start(
      MqttLinkSettings settings, String clientId, int topicBytesMax) {
    OrderedPublisher publisher = new OrderedPublisher(settings, clientId, topicBytesMax);
    publisher.loop.start();
    return publisher;
  }

  private OrderedPublisher(MqttLinkSettings settings, String clientId, int topicBytesMax) {
    this.topicBytesMax = topicBytesMax;
    this.loop =
        new ConnectionLoop<>(
            settings,
            new ClientIdentity(settings, clientId),
            new SecureRandom(),
            connection -> new Answers(),
            this::serve,
            this::onDisconnected);
  }

  /**
   * Returns why there is no connection; empty if there is one. Waits briefly for the first attempt.
   */
  public Optional<String> failure() throws InterruptedException {
    var _ = attempted.await(FIRST_CONNECT_MILLIS_MAX, TimeUnit.MILLISECONDS);
    attempted.countDown();
    return failure;
  }

  /** Publishes messages, and waits until the broker has answered them all or has failed. */
  public Progress publish(List<BrokerMessage> messages) throws InterruptedException {
    Request request = new Request(messages);
    waiting.set(request);
    wakeUps.release();
    failure().ifPresent(this::failWaiting);
    try {
      return request.result.get();
    } catch (ExecutionException e) {
      throw new IllegalStateException(e);
    }
  }

  private void onDisconnected(String reason) {
    failure = Optional.of(reason);
    attempted.countDown();
    failWaiting(reason);
  }

  private void failWaiting(String reason) {
    Optional.ofNullable(waiting.getAndSet(null))
        .ifPresent(request -> request.end(Optional.of(reason)));
  }

  private String serve(AcceptedConnection<Answers> accepted) throws InterruptedException {
    loop.negotiator().recordSuccess();
    failure = Optional.empty();
    attempted.countDown();
    Answers answers = accepted.listener();
    while (answers.isOpen()) {
      Request request = waiting.getAndSet(null);
      if (request == null) {
        sleep(MqttLink.STABLE_MILLIS);
        loop.logIfStable();
        continue;
      }
      try {
        request.end(send(accepted, request));
      } catch (ConnectException | RuntimeException e) {
        // Paho also throws unchecked exceptions while a connection breaks.
        answers.onConnectionLost(-1, String.valueOf(e.getMessage()));
        request.end(answers.endReason);
      }
      if (request.done < request.messages.size()) {
        cautiousMessages = CAUTIOUS_MESSAGES;
      }
    }
    return answers.endReason.orElse("closed");
  }

  private void sleep(long millis) throws InterruptedException {
    if (wakeUps.tryAcquire(millis, TimeUnit.MILLISECONDS)) {
      wakeUps.drainPermits();
    }
  }

  /** Publishes a request's messages, and returns why it stopped early. */
  private Optional<String> send(AcceptedConnection<Answers> accepted, Request request)
      throws ConnectException, InterruptedException {
    ConnectionLimits limits =
        ConnectionLimits.of(accepted.connack(), loop.negotiator().disabledFeatures(), 0);
    Answers answers = accepted.listener();
    Deque<CompletableFuture<Integer>> inFlight = new ArrayDeque<>();
    long deadline = LinkThread.monoMillis() + BrokerConnection.ANSWER_MILLIS_MAX;
    while (request.done < request.messages.size()) {
      int next = request.done + inFlight.size();
      BrokerMessage oldest = request.messages.get(request.done);
      boolean maySend =
          next < request.messages.size()
              && inFlight.size() < (cautiousMessages > 0 ? 1 : limits.window());
      if (!inFlight.isEmpty() && inFlight.element().isDone()) {
        int code = inFlight.remove().join();
        if (code < BrokerConnection.REASON_REFUSED_MIN || BAD_MESSAGE_CODES.contains(code)) {
          if (BAD_MESSAGE_CODES.contains(code)) {
            request.refused.add(oldest);
          }
          request.done++;
          cautiousMessages = Math.max(0, cautiousMessages - 1);
          deadline = LinkThread.monoMillis() + BrokerConnection.ANSWER_MILLIS_MAX;
        } else if (ReasonCodes.isLimit(code)) {
          cautiousMessages = CAUTIOUS_MESSAGES;
          inFlight.clear();
          TimeUnit.MILLISECONDS.sleep(RATE_LIMIT_PAUSE_MILLIS);
        } else {
          return Optional.of(
              MqttFault.ofDeniedPublish(oldest.topic(), loop.negotiator().parties()).text());
        }
      } else if (!answers.isOpen()) {
        if (inFlight.size() == 1) {
          suspect(oldest);
        }
        return Optional.of(answers.endReason.orElse("closed"));
      } else if (LinkThread.monoMillis() > deadline) {
        answers.endReason = Optional.of("the broker does not acknowledge messages");
        return answers.endReason;
      } else if (maySend && accepted.connection().canPublish()) {
        inFlight.add(forward(accepted, request.messages.get(next), limits));
      } else {
        if (next == request.messages.size()) {
          // No further message will carry TCP's acknowledgement.
          accepted.flushTcpAck().run();
        }
        sleep(maySend ? 1 : BrokerConnection.ANSWER_MILLIS_MAX);
      }
    }
    return Optional.empty();
  }

  private void suspect(BrokerMessage message) {
    if (message.packetBytes() > SAFE_PACKET_BYTES || message.topicBytes() > SAFE_TOPIC_BYTES) {
      closesByMessageHash.merge(message.hashCode(), 1, Integer::sum);
    }
  }

  /** Sends a message unless the broker cannot take it, and returns its reason code. */
  private CompletableFuture<Integer> forward(
      AcceptedConnection<Answers> accepted, BrokerMessage message, ConnectionLimits limits)
      throws ConnectException {
    if (!message.hasLegalTopic() || message.topicBytes() > topicBytesMax) {
      return CompletableFuture.completedFuture(TOPIC_INVALID);
    } else if (message.packetBytes()
            > accepted.connack().map(Connack::packetBytesMax).orElse(Integer.MAX_VALUE)
        || closesByMessageHash.getOrDefault(message.hashCode(), 0) >= CLOSES_MAX) {
      return CompletableFuture.completedFuture(PACKET_TOO_LARGE);
    }
    CompletableFuture<Integer> code = new CompletableFuture<>();
    lastItem++;
    accepted.listener().codeByItem.put(lastItem, code);
    accepted.connection().forward(lastItem, message, limits);
    return code;
  }

  @Override
  public void close() {
    loop.close(wakeUps::release);
    onDisconnected("closed");
  }

  /** Receives the events of one connection from Paho's threads. */
  private final class Answers implements BrokerConnection.Listener {
    private final Map<Long, CompletableFuture<Integer>> codeByItem = new ConcurrentHashMap<>();
    private volatile Optional<String> endReason = Optional.empty();

    boolean isOpen() {
      return endReason.isEmpty() && !loop.isClosed();
    }

    @Override
    public void onMessage(String topic, byte[] payload, boolean retained) {}

    @Override
    public void onPublishAck(long itemId, int reasonCode) {
      Optional.ofNullable(codeByItem.remove(itemId)).ifPresent(code -> code.complete(reasonCode));
      wakeUps.release();
    }

    @Override
    public void onConnectionLost(int reasonCode, String why) {
      endReason =
          Optional.of(MqttFault.ofLoss(reasonCode, why, loop.negotiator().parties()).text());
      wakeUps.release();
    }
  }
}
