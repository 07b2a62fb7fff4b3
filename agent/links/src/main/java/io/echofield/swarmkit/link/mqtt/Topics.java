package io.echofield.swarmkit.link.mqtt;

import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.link.mqtt.BrokerConnection.Filter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Maps the channels of one swarm to topics and back. Has no side effects.
 *
 * <p>A topic has at most {@value #TOPIC_BYTES_MAX} bytes and 7 slashes, the limit of the most
 * restrictive known radio MQTT proxy. A prefix required by a shared broker is not included.
 *
 * <pre>
 * root/health/node             HEALTH
 * root/beacon/node             BEACON
 * root/ledger/head/node        HEAD
 * root/ledger/tail/node/slot   TAIL
 * root/ledger/delta/node       DELTA and PULSE; read as DELTA
 * root/ledger/file/node/to     packets of transfers
 * root/sync/cell               SYNC
 * root/feed/node               FEED
 * root/r/node                  everything sent by radio; read as DELTA
 * root/tasks/node              changes of tasks, for other programs
 * </pre>
 *
 * @param prefix levels before the root, without a slash at either end; may be empty
 */
record Topics(String prefix, String root, String cell) {
  static final int TOPIC_BYTES_MAX = 59;

  /** Extra length allowed for a transfer topic, which contains a second node name. */
  static final int PACKET_TOPIC_EXTRA_BYTES = 32;

  /**
   * Maximum number of subscriptions that a link needs at a time; EMQX Serverless allows no more.
   */
  static final int SUBSCRIPTIONS_MAX = 10;

  private static final String RADIO = "r";
  private static final String PACKETS = "ledger/file/";

  /**
   * The parts of a parsed topic. {@code writer} is absent on the shared sync topic; {@code slot} is
   * 0 except for the tail.
   */
  record ParsedTopic(Channel channel, Optional<NodeId> writer, int slot) {}

  /**
   * Returns the topic on which {@code writer} publishes.
   *
   * @throws IllegalArgumentException if the channel has no such slot
   */
  String topic(Channel channel, int slot, NodeId writer) {
    if (slot < 0 || slot >= channel.slots()) {
      throw new IllegalArgumentException(
          "slot of " + channel + " must be 0 to " + (channel.slots() - 1) + " but was " + slot);
    }
    return switch (channel) {
      case HEALTH -> qualify("health/" + writer);
      case BEACON -> qualify("beacon/" + writer);
      case HEAD -> qualify("ledger/head/" + writer);
      case TAIL -> qualify("ledger/tail/" + writer + "/" + slot);
      case DELTA, PULSE -> qualify("ledger/delta/" + writer);
      case SYNC -> qualify("sync/" + cell);
      case FEED -> qualify("feed/" + writer);
    };
  }

  /** Returns the single topic on which {@code writer} publishes everything by radio. */
  String radio(NodeId writer) {
    return qualify(RADIO + "/" + writer);
  }

  /**
   * Returns the topic on which {@code writer} reports changes of tasks to other programs; nodes do
   * not read it.
   */
  String tasks(NodeId writer) {
    return qualify("tasks/" + writer);
  }

  /** Returns the topic on which {@code writer} sends transfer packets to one node. */
  String packets(NodeId writer, NodeId to) {
    return qualify(PACKETS + writer + "/" + to);
  }

  /** Returns the filter for transfer packets addressed to a node. */
  Filter packetsFor(NodeId self) {
    return new Filter(qualify(PACKETS + "+/" + self), false, false);
  }

  /** Returns the sender if the topic carries transfer packets for {@code self}; otherwise empty. */
  Optional<NodeId> writerOfPacket(String topic, NodeId self) {
    if (!topic.contains(PACKETS) || !topic.startsWith(qualify(PACKETS))) {
      return Optional.empty();
    }
    String[] names = topic.substring(qualify(PACKETS).length()).split("/", -1);
    return names.length == 2 && NodeId.isLegal(names[0]) && names[1].equals(self.text())
        ? Optional.of(new NodeId(names[0]))
        : Optional.empty();
  }

  /** Returns a topic or filter of this swarm, given the part after its root. */
  String qualify(String suffix) {
    return prefixWithSlash() + root + "/" + suffix;
  }

  /** Returns the length of the longest topic in bytes. */
  int bytesMax() {
    return prefixWithSlash().getBytes(StandardCharsets.UTF_8).length + TOPIC_BYTES_MAX;
  }

  /**
   * Returns a node's subscriptions in order. Its own retained topics come first, so that it learns
   * its last published log position before it receives peers' messages.
   */
  List<List<Filter>> subscriptions(NodeId self) {
    return List.of(
        List.of(
            new Filter(qualify("beacon/" + self), false, true),
            new Filter(qualify("ledger/head/" + self), false, true)),
        List.of(
            new Filter(qualify("beacon/+"), true, true),
            new Filter(qualify("ledger/head/+"), true, true),
            new Filter(qualify("ledger/delta/+"), true, true),
            new Filter(qualify("sync/" + cell), true, true),
            // Health topics are optional: they only reveal vanished nodes sooner.
            new Filter(qualify("health/+"), true, false)));
  }

  /**
   * Returns a node's subscriptions on a metered link.
   *
   * @param includeOwn whether to include the node's own retained topics, which each connection
   *     reads once. The beacon comes last, so its arrival marks the end
   * @param enrolment whether the node waits for an enrolment message
   * @param allTails whether to read all tails while there is no feed
   */
  List<Filter> meteredSubscriptions(
      NodeId self, Listening listening, boolean includeOwn, boolean enrolment, boolean allTails) {
    List<Filter> all = new ArrayList<>();
    if (includeOwn) {
      all.add(new Filter(qualify("ledger/head/" + self), false, true));
      all.add(new Filter(qualify("beacon/" + self), false, true));
    }
    all.add(new Filter(qualify("feed/+"), true, false));
    if (allTails && listening != Listening.FEED) {
      all.add(new Filter(qualify("ledger/tail/+/+"), true, true));
    }
    if (listening == Listening.ALL) {
      all.add(new Filter(qualify("beacon/+"), true, true));
      all.add(new Filter(qualify("ledger/head/+"), true, true));
      all.add(new Filter(qualify("ledger/delta/+"), true, true));
    }
    if (listening == Listening.ALL || enrolment) {
      all.add(new Filter(qualify("sync/" + cell), true, true));
    }
    return all;
  }

  /** Returns the subscription for the selected tail segments. */
  Filter tails(TailFilter filter) {
    String writer = filter.writer().map(NodeId::text).orElse("+");
    String slot = filter.slot().isPresent() ? Integer.toString(filter.slot().getAsInt()) : "+";
    return new Filter(qualify("ledger/tail/" + writer + "/" + slot), true, false);
  }

  /** Returns a node's subscriptions on a radio link. */
  List<List<Filter>> radioSubscriptions() {
    return List.of(List.of(new Filter(qualify(RADIO + "/+"), true, true, 1)));
  }

  /** Whether this is the health topic of a node other than {@code self}. */
  boolean isHealthOfPeer(String topic, NodeId self) {
    return parse(topic)
        .filter(place -> place.channel() == Channel.HEALTH)
        .filter(place -> place.writer().filter(self::equals).isEmpty())
        .isPresent();
  }

  private String prefixWithSlash() {
    return prefix.isEmpty() ? "" : prefix + "/";
  }

  /**
   * Parses a topic; empty for every topic that this swarm and cell do not use. Accepts any text.
   */
  Optional<ParsedTopic> parse(String topic) {
    String before = prefixWithSlash();
    if (!topic.startsWith(before) || topic.length() - before.length() > TOPIC_BYTES_MAX) {
      return Optional.empty();
    }
    List<String> levels = List.of(topic.substring(before.length()).split("/", -1));
    if (levels.size() < 3 || !levels.get(0).equals(root)) {
      return Optional.empty();
    }
    return levels.get(1).equals("ledger") ? parseLedger(levels) : parseTopLevel(levels);
  }

  private Optional<ParsedTopic> parseTopLevel(List<String> levels) {
    if (levels.size() != 3) {
      return Optional.empty();
    }
    String last = levels.get(2);
    return switch (levels.get(1)) {
      case "health" -> parsedTopic(Channel.HEALTH, last, 0);
      case "beacon" -> parsedTopic(Channel.BEACON, last, 0);
      case RADIO -> parsedTopic(Channel.DELTA, last, 0);
      case "feed" -> parsedTopic(Channel.FEED, last, 0);
      case "sync" ->
          last.equals(cell)
              ? Optional.of(new ParsedTopic(Channel.SYNC, Optional.empty(), 0))
              : Optional.empty();
      default -> Optional.empty();
    };
  }

  private static Optional<ParsedTopic> parseLedger(List<String> levels) {
    boolean slotted = levels.get(2).equals("tail");
    if (levels.size() != (slotted ? 5 : 4)) {
      return Optional.empty();
    }
    String writer = levels.get(3);
    return switch (levels.get(2)) {
      case "head" -> parsedTopic(Channel.HEAD, writer, 0);
      case "delta" -> parsedTopic(Channel.DELTA, writer, 0);
      case "tail" -> slot(levels.get(4)).flatMap(slot -> parsedTopic(Channel.TAIL, writer, slot));
      default -> Optional.empty();
    };
  }

  private static Optional<ParsedTopic> parsedTopic(Channel channel, String writer, int slot) {
    return NodeId.isLegal(writer)
        ? Optional.of(new ParsedTopic(channel, Optional.of(new NodeId(writer)), slot))
        : Optional.empty();
  }

  /**
   * Parses a slot number. Accepts only the form that {@link #topic} writes, so that each slot has
   * exactly one topic.
   */
  private static Optional<Integer> slot(String text) {
    for (int slot = 0; slot < Channel.TAIL.slots(); slot++) {
      if (text.equals(Integer.toString(slot))) {
        return Optional.of(slot);
      }
    }
    return Optional.empty();
  }
}
