package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Alert;
import io.echofield.swarmkit.notice.AlertSender;
import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.TopicPublisher;

/** Publishes on the MQTT brokers of this node. */
record TopicSender(String name, String topic, TopicPublisher publisher) implements AlertSender {

  @Override
  public String send(Alert alert, long deadlineNanos) throws DeliveryException {
    publisher.publish(
        topic, Template.fill(Template.usual(alert), Template.Form.JSON, alert), deadlineNanos);
    return "published";
  }
}
