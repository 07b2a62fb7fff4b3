package io.echofield.swarmkit.notice.host;

import io.echofield.swarmkit.notice.Notice;
import io.echofield.swarmkit.notice.TopicPublisher;
import io.echofield.swarmkit.notice.Way;
import io.echofield.swarmkit.notice.WayException;

/** Publishes on the MQTT brokers of this node. */
record TopicWay(String name, String topic, TopicPublisher publisher) implements Way {

  @Override
  public String send(Notice notice, long deadlineNanos) throws WayException {
    publisher.publish(
        topic, Template.fill(Template.USUAL, Template.Form.JSON, notice), deadlineNanos);
    return "published";
  }
}
