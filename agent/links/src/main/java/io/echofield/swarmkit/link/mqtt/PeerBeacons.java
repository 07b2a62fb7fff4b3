package io.echofield.swarmkit.link.mqtt;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Remembers peers' beacon topics, so that the link can subscribe to each exact topic after a
 * reconnect.
 *
 * <p>RabbitMQ and AWS IoT Core deliver a retained message only to a subscription of its exact
 * topic. With wildcards alone a node would show the old state of a peer for minutes, because peers
 * count on the retained beacon. Thread-safe.
 */
final class PeerBeacons {
  /**
   * Maximum number of beacon topics to subscribe to individually; AWS IoT Core allows 50
   * subscriptions in all.
   */
  static final int TOPICS_MAX = 32;

  /** Maximum number of topics in one SUBSCRIBE, as limited by AWS IoT Core. */
  static final int PACKET_TOPICS_MAX = 8;

  private final String beaconPrefix;
  private final String ledgerPrefix;

  // The beacon topics, least recently seen first.
  private final Set<String> topics = Collections.newSetFromMap(BoundedMap.lru(TOPICS_MAX));

  @GuardedBy("this")
  private boolean wildcardsSuffice;

  PeerBeacons(Topics topics) {
    this.beaconPrefix = topics.qualify("beacon/");
    this.ledgerPrefix = topics.qualify("ledger/");
  }

  /**
   * Records a received message, to detect whether the broker delivers retained messages to wildcard
   * subscriptions. Beacons, tails and the node's own head are no evidence, because they also have
   * exact subscriptions.
   */
  synchronized void onMessage(String topic, boolean retained) {
    if (wildcardsSuffice) {
      return;
    }
    if (topic.startsWith(beaconPrefix)) {
      topics.add(topic);
    } else if (retained && !topic.startsWith(ledgerPrefix)) {
      wildcardsSuffice = true;
      topics.clear();
    }
  }

  /**
   * Returns the exact-topic subscriptions that follow the wildcards, grouped by SUBSCRIBE packet.
   *
   * @param self this node, which reads its own beacon anyway
   */
  synchronized List<List<Filter>> exactSubscriptions(NodeId self) {
    List<Filter> all =
        topics.stream()
            .filter(topic -> !topic.equals(beaconPrefix + self))
            .map(topic -> new Filter(topic, true, false))
            .toList();
    List<List<Filter>> packets = new ArrayList<>();
    for (int at = 0; at < all.size(); at += PACKET_TOPICS_MAX) {
      packets.add(all.subList(at, Math.min(at + PACKET_TOPICS_MAX, all.size())));
    }
    return packets;
  }
}
