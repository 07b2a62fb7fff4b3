package io.echofield.swarmkit.feature.collect.messages.base;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.feature.MachineBrokers;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.link.mqtt.OrderedPublisher;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;

/**
 * The real {@link MessageOutlet}: the embedded broker, or that of the link in {@code
 * collected.broker}. It connects at its first use. Not thread-safe.
 */
public final class BrokerOutlet implements MessageOutlet {
  private static final long START_MILLIS_MAX = 120_000;

  private final MachineBrokers brokers;
  private final String clientId;
  private final Optional<LinkName> link;
  private final CompletableFuture<MqttLinkSettings> embedded;
  private final long startMillis = LinkThread.monoMillis();
  private Optional<OrderedPublisher> publisher = Optional.empty();
  private String prefix = "";

  public BrokerOutlet(MachineBrokers brokers, String clientId, Optional<LinkName> link) {
    this.brokers = brokers;
    this.clientId = clientId;
    this.link = link;
    this.embedded = brokers.clientSettings(Optional.empty(), new LinkName("collected"));
  }

  @Override
  public boolean isConfigured() {
    return link.isPresent() || brokers.hasEmbedded();
  }

  @Override
  public boolean isStarting() {
    return link.isEmpty()
        && brokers.hasEmbedded()
        && !embedded.isDone()
        && LinkThread.monoMillis() - startMillis < START_MILLIS_MAX;
  }

  private MqttLinkSettings settings() throws IOException {
    if (link.isPresent()) {
      return brokers
          .linkSettings(link.get())
          .orElseThrow(() ->
              new IOException(
                  "it has no link " + link.get().text() + " to an external MQTT broker"));
    } else if (!embedded.isDone()) {
      throw new IOException(
          brokers.hasEmbedded()
              ? "the embedded broker has not started"
              : "it has no embedded broker, and collected.broker names no link");
    }
    return embedded.join();
  }

  private OrderedPublisher publisher() throws IOException {
    if (publisher.isEmpty()) {
      MqttLinkSettings settings = settings();
      prefix = settings.naming().topicPrefix();
      publisher =
          Optional.of(
              OrderedPublisher.start(
                  settings,
                  clientId,
                  link.isEmpty() ? MachineBrokers.EMBEDDED_TOPIC_BYTES_MAX : Integer.MAX_VALUE));
    }
    return publisher.get();
  }

  @Override
  public void requireConnection() throws IOException {
    try {
      Optional<String> failure = publisher().failure();
      if (failure.isPresent()) {
        throw new IOException(failure.get());
      }
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  @Override
  public OrderedPublisher.Progress publish(List<BrokerMessage> messages) throws IOException {
    OrderedPublisher open = publisher();
    try {
      return open.publish(
          prefix.isEmpty() ? messages : messages.stream().map(this::withPrefix).toList());
    } catch (InterruptedException e) {
      throw stopping();
    }
  }

  private BrokerMessage withPrefix(BrokerMessage message) {
    return new BrokerMessage(
        prefix + "/" + message.topic(),
        message.payload(),
        message.retained(),
        message.properties());
  }

  private static CancellationException stopping() {
    Thread.currentThread().interrupt();
    return new CancellationException("the node is stopping");
  }

  @Override
  public void close() {
    publisher.ifPresent(OrderedPublisher::close);
  }
}
