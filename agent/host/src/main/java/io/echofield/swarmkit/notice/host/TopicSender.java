package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.TopicPublisher;

/** Publishes alerts to a topic on this node's MQTT brokers. */
record TopicSender(String name, String topic, TopicPublisher publisher) implements AlertSender {

  @Override
  public String send(Alert alert, long deadlineNanos) throws DeliveryException {
    publisher.publish(
        topic, Template.fill(Template.usual(alert), Template.Form.JSON, alert), deadlineNanos);
    return "published";
  }
}
