package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Records everything that nodes send over links, in order. */
final class Overheard implements SwarmWatcher {
  final List<Saying> sayings = new ArrayList<>();
  private long beginMillis;

  /** One frame; {@code afterMillis}: since the last {@link #begin}. */
  record Saying(
      long atMillis,
      long afterMillis,
      VirtualNode node,
      VirtualCell cell,
      Channel channel,
      Frame frame) {
    Message message() {
      return frame.message();
    }

    /** Returns the entries of any kind of message. */
    List<Entry> entries() {
      if (message() instanceof Message.Delta delta) {
        return delta.entries();
      }
      return message() instanceof Message.Entries entries ? entries.entries() : List.of();
    }
  }

  /** Forgets earlier messages and starts the clock. */
  void begin(VirtualSwarm swarm) {
    sayings.clear();
    beginMillis = swarm.nowMillis();
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    Frame read = node.swarm().decode(frame).fold(f -> f, reason -> failed(reason));
    long now = node.swarm().nowMillis();
    sayings.add(new Saying(now, now - beginMillis, node, cell, channel, read));
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    throw why;
  }

  private static Frame failed(String reason) {
    throw new IllegalStateException(reason);
  }

  <T extends Message> List<T> of(Class<T> kind) {
    return sayings.stream().map(Saying::message).filter(kind::isInstance).map(kind::cast).toList();
  }

  List<Saying> on(Channel channel) {
    return sayings.stream().filter(outgoing -> outgoing.channel() == channel).toList();
  }

  /** Returns the times of messages on a channel, each time once. */
  List<Long> times(Channel channel) {
    return on(channel).stream().map(Saying::atMillis).distinct().toList();
  }

  /** Returns the times of messages on a channel from the beginning on, each time once. */
  List<Long> waits(Channel channel) {
    return waits(outgoing -> outgoing.channel() == channel);
  }

  /** Returns the same for messages that match. */
  List<Long> waits(Predicate<Saying> which) {
    return sayings.stream().filter(which).map(Saying::afterMillis).distinct().toList();
  }

  /** Returns new and requested entries, not retained ones. */
  List<Entry> entries() {
    return on(Channel.DELTA).stream().flatMap(outgoing -> outgoing.entries().stream()).toList();
  }
}
