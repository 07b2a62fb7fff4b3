package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.TopicPublisher;

/** Publishes alerts to a topic on this node's MQTT brokers. */
final class TopicSender implements AlertSender {
  private final String name;
  private final String topic;
  private final TopicPublisher publisher;

  TopicSender(String name, String topic, TopicPublisher publisher) {
    this.name = name;
    this.topic = topic;
    this.publisher = publisher;
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String send(Alert alert, long deadlineNanos) throws DeliveryException {
    publisher.publish(
        topic,
        Template.fill(Template.defaultTemplate(alert), Template.Format.JSON, alert),
        deadlineNanos);
    return "published";
  }
}
