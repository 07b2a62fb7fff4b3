package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.HealthJson;
import java.util.Optional;

/**
 * Turns arriving messages into events for the node. Drops messages that are not for this swarm, but
 * decides nothing else. Called from Paho's thread.
 */
final class Receiver {
  private final MqttLink link;
  private final NodeId self;
  private final DeliveryGate gate;
  private final EchoFilter echoes;

  Receiver(MqttLink link, DeliveryGate gate, EchoFilter echoes) {
    this.link = link;
    this.self = link.node().node();
    this.gate = gate;
    this.echoes = echoes;
  }

  void onMessage(String topic, byte[] payload, boolean retained) {
    Optional<Topics.ParsedTopic> source =
        link.topics
            .writerOfPacket(topic, self)
            .map(writer -> new Topics.ParsedTopic(Channel.FEED, Optional.of(writer), 0))
            .or(() -> link.topics.parse(topic));
    if (source.isEmpty() || payload.length > FrameCodec.FRAME_BYTES_MAX) {
      link.recorder.recordRefused(1);
      return;
    }
    boolean health = source.get().channel() == Channel.HEALTH;
    // An empty payload means that a retained topic was cleared.
    if (payload.length == 0 && !health) {
      return;
    }
    Bytes bytes = Bytes.adopt(payload);
    if (BrokerProbe.isTest(bytes)) {
      return;
    }
    // MQTT 3.1.1 lacks the no-local option, so drop echoes here. The node still needs its own
    // retained messages, to see how old they are; beacons with its name, to detect a duplicate
    // node; and its health document, which a bridge may restore.
    boolean own = source.get().writer().filter(self::equals).isPresent();
    boolean echo = own && !retained && echoes.contains(bytes);
    if (echo && !health && source.get().channel() != Channel.BEACON) {
      return;
    }
    if (source.get().channel() == Channel.SYNC
        && link.ignoresSync()
        && !EnrolWire.isEnrolment(bytes)) {
      return; // Ignore other nodes' sync requests, because answering them would cost traffic.
    }
    if (health) {
      link.peerDocuments.withdraw(topic);
    }
    Runnable delivery =
        health
            ? () -> deliverHealth(source.get(), retained, bytes)
            : () -> deliver(source.get(), retained, bytes, echo);
    if (!gate.deliver(delivery, payload.length)) {
      link.recorder.recordRefused(1);
    }
  }

  private void deliver(Topics.ParsedTopic source, boolean retained, Bytes payload, boolean echo) {
    if (link.events()
        .received(new Incoming(source.channel(), source.writer(), retained, payload))) {
      if (!echo) {
        link.recorder.recordReceived(payload.size());
      }
    } else {
      link.recorder.recordRefused(1);
    }
  }

  private void deliverHealth(Topics.ParsedTopic source, boolean retained, Bytes payload) {
    reportOfflineHint(source, payload);
    source.writer().ifPresent(node -> link.events().published(node, retained, payload));
  }

  /**
   * Reports a node as offline if its own health topic says so, unless that refers to this node's
   * current session.
   */
  private void reportOfflineHint(Topics.ParsedTopic source, Bytes payload) {
    HealthJson.offlineHint(payload)
        .filter(hint -> source.writer().filter(hint.node()::equals).isPresent())
        .filter(hint -> !hint.node().equals(self) || hint.session() != link.node().session())
        .ifPresent(hint -> link.events().vanished(hint.node(), hint.session()));
  }
}
