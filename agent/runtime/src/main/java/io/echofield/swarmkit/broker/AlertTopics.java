package io.echofield.swarmkit.broker;

/**
 * The MQTT topics for alerts, which members may use on the embedded broker in addition to the
 * swarm's topics. All other topics are denied because they could control devices, such as those of
 * Home Assistant.
 */
public final class AlertTopics {
  /** Prefix of all alert topics. */
  public static final String PREFIX = "alarms/";

  private AlertTopics() {}

  public static boolean contains(String topic) {
    return topic.startsWith(PREFIX);
  }
}
