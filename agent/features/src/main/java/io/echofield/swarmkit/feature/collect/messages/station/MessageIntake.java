package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.broker.MissedMessages;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.link.mqtt.BrokerMessage;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.io.IOException;
import java.util.List;

/**
 * Decides which of a broker's messages enter the spool, and counts those beyond a limit. Not
 * thread-safe.
 */
final class MessageIntake {
  /**
   * The sustained rate, which is one message a millisecond, may be exceeded by this many messages.
   */
  static final int BURST_MESSAGES_MAX = 100_000;

  private final MessageSpool spool;
  private final List<String> ownPrefixes;
  private long allowance = BURST_MESSAGES_MAX;
  private long countedMillis;

  /**
   * {@code ownPrefixes} begin the topics that the swarm itself publishes, which would cause a loop.
   */
  MessageIntake(MessageSpool spool, List<String> ownPrefixes) {
    this.spool = spool;
    this.ownPrefixes = ownPrefixes;
    this.countedMillis = spool.now();
  }

  void accept(BrokerMessage message, long wallMillis) throws IOException {
    if (isOwn(message)) {
      return;
    }
    long now = spool.now();
    allowance = Math.min(BURST_MESSAGES_MAX, allowance + now - countedMillis);
    countedMillis = now;
    if (!message.hasLegalTopic() || message.topicBytes() > MessageBatch.TOPIC_BYTES_MAX) {
      spool.countDropped(1, "a topic has more than 1,024 bytes, or an unsupported character");
    } else if (message.payload().size() > MessageBatch.PAYLOAD_BYTES_MAX) {
      spool.countTooLarge(message.topic());
    } else if (allowance == 0) {
      spool.countDropped(1, "more than 1,000 messages a second, such as on " + message.topic());
    } else {
      allowance--;
      spool.append(
          CollectedMessage.newBuilder()
              .setTopic(message.topic())
              .setPayload(ProtoBytes.proto(message.payload()))
              .setRetained(message.retained())
              .setTime(wallMillis)
              .build());
    }
  }

  private boolean isOwn(BrokerMessage message) {
    return ownPrefixes.stream().anyMatch(message.topic()::startsWith);
  }

  /** Counts a message that cannot be written, and that the broker will not send again. */
  void countUnwritten(BrokerMessage message) {
    if (!isOwn(message)) {
      spool.countDropped(1, "the spool could not be written");
    }
  }

  /** Counts messages at QoS 0 that have not arrived. */
  void countLost(long count) {
    if (count > 0) {
      spool.countDropped(count, "the connection to the broker ended with messages under way");
    }
  }

  /** Counts messages that the embedded broker has dropped. */
  void count(MissedMessages missed) {
    if (missed.other() > 0) {
      spool.countDropped(
          missed.other(), "the embedded broker dropped messages, such as on " + missed.topic());
    }
    for (long i = 0; i < missed.tooLarge(); i++) {
      spool.countTooLarge(missed.topic());
    }
  }
}
