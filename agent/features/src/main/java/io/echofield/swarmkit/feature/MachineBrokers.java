package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.mqtt.MqttLinkSettings;
import io.echofield.swarmkit.setting.BrokerAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * Gives checks and features access to the brokers that sensors and other programs use. Thread-safe.
 */
public interface MachineBrokers {
  /**
   * The only first topic level below which the agent may publish with this access to its embedded
   * broker.
   */
  String COLLECTED_ROOT = "collected";

  /** Maximum length of a topic on the embedded broker. */
  int EMBEDDED_TOPIC_BYTES_MAX = 128;

  /**
   * Returns the beginnings of the topics on which nodes publish their own and collected messages.
   */
  List<String> ownTopicPrefixes();

  /**
   * Returns the address and login for a separate connection to a link's broker; empty unless that
   * is an external one.
   */
  Optional<MqttLinkSettings> linkSettings(LinkName link);

  /** Whether the node is configured to run an embedded broker. */
  boolean hasEmbedded();

  /**
   * Returns what the embedded broker has dropped instead of delivering it to this client of {@link
   * #clientSettings}, since the last call; empty if nothing.
   */
  Optional<MissedMessages> takeMissed(String clientId);

  /**
   * Tells the embedded broker that this client is about to disconnect, or has lost its connection.
   * Returns how many messages at QoS 0 were meant for that connection, apart from the swarm's own;
   * 0 if that is unknown. May block briefly.
   */
  long beginLeave(String clientId);

  /**
   * Returns the address and login for a separate connection. On the embedded broker, it may read
   * all topics.
   *
   * @param broker empty for the embedded broker
   * @param name the connection's name in the log
   * @return a future that completes immediately for another broker. For the embedded one it
   *     completes when that listens, and so never without {@link #hasEmbedded}
   */
  CompletableFuture<MqttLinkSettings> clientSettings(Optional<BrokerAddress> broker, LinkName name);
}
