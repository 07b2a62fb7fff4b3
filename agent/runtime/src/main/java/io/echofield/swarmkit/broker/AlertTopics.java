package io.echofield.swarmkit.broker;

/**
 * The topics for notices to people, which members may use on the swarm's own broker in addition to
 * the swarm's topics. Other topics could control devices, such as those of Home Assistant.
 */
public final class AlertTopics {
  /** Prefix of all these topics. */
  public static final String BEGINNING = "alarms/";

  private AlertTopics() {}

  public static boolean contains(String topic) {
    return topic.startsWith(BEGINNING);
  }
}
