package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.DeliveryException;
import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.NoticeSender;
import io.echofield.swarmkit.notice.TopicPublisher;

/** Publishes on the MQTT brokers of this node. */
record TopicSender(String name, String topic, TopicPublisher publisher) implements NoticeSender {

  @Override
  public String send(Notice notice, long deadlineNanos) throws DeliveryException {
    publisher.publish(
        topic, Template.fill(Template.usual(notice), Template.Form.JSON, notice), deadlineNanos);
    return "published";
  }
}
