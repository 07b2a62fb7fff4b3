package io.echofield.swarmkit.remedy;

import java.util.Optional;

/** Validates MQTT topics for alerts. Has no side effects. */
public final class AlertTopic {
  /** Maximum length of a topic. The embedded broker closes connections that use longer topics. */
  private static final int CHARACTERS_MAX = 128;

  private AlertTopic() {}

  /** Returns why the topic is invalid for alerts, as a phrase; empty if it is valid. */
  public static Optional<String> validate(String topic) {
    boolean legal =
        !topic.isEmpty()
            && topic.length() <= CHARACTERS_MAX
            && !topic.startsWith("$")
            && topic.chars().noneMatch(c -> c == '+' || c == '#' || Character.isISOControl(c));
    return legal
        ? Optional.empty()
        : Optional.of(
            "must be an MQTT topic like alarms/pump: 1 to "
                + CHARACTERS_MAX
                + " characters without +, # or a leading $");
  }

  /**
   * Like {@link #validate(String)}, and also refuses the topics that the swarm uses itself.
   *
   * @param root first level of the swarm's topics
   */
  public static Optional<String> validate(String topic, String root) {
    return topic.equals(root) || topic.startsWith(root + "/")
        ? Optional.of("must not be below " + root + "/, where the nodes exchange their own data")
        : validate(topic);
  }
}
