package io.echofield.swarmkit.link;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.TailFilter;
import java.util.List;
import java.util.Optional;

/**
 * Port: a configured connection to other nodes, such as an MQTT broker or a shared folder.
 *
 * <p>A link only carries payloads. It connects and reconnects on its own and reports its state, but
 * decides nothing about the ledger. It may lose, repeat or reorder payloads: the node notices and
 * sends them again.
 *
 * <p>The node calls {@link #start} at most once. It calls {@link #stop} even on a link that it
 * never started. Methods without a remark on threads are called only from the thread that owns the
 * node.
 */
public interface Link {
  /** Returns the name from the configuration, which is unique in this node. Any thread. */
  LinkName name();

  /**
   * Returns the largest frame and the amount of data that the link accepts at once. The values may
   * change while the link is running, for example after a broker refused a frame.
   */
  LinkLimits limits();

  /**
   * Starts to connect in the background and returns at once.
   *
   * @param hello identifies this node to the other side
   * @param events receives everything that the link reports to the node
   */
  void start(LinkHello hello, LinkEvents events);

  /**
   * Accepts a payload for sending. Never blocks and never throws.
   *
   * @return false if the link did not accept the payload; the node offers it again later. True does
   *     not mean that the payload was delivered
   */
  boolean offer(Outgoing outgoing);

  /**
   * Publishes the health of another node for people, where only this node can report it. Never
   * blocks and never throws. Does nothing on a link that has no place for it, or where this node
   * may not write there.
   *
   * @param json UTF-8; empty to delete the document
   */
  default void show(NodeId other, Bytes json) {}

  /**
   * Sets what a metered link receives; after each connection it is {@link Listening#FEED} until the
   * node says otherwise. Never blocks. Does nothing on other links.
   */
  default void listen(Listening listening) {}

  /**
   * Sets which tails a link that is not metered needs; at first none. Each new filter brings the
   * retained segments that match it. A link may deliver others too if that costs little. Never
   * blocks.
   */
  default void readTails(List<TailFilter> filters) {}

  /** Returns the size of the largest packet of a transfer; 0 if it carries none. Any thread. */
  default int packetBytesMax() {
    return 0;
  }

  /**
   * Accepts a packet of a transfer for one node on this link, which receives it as a payload of
   * {@link Channel#FEED}. Never blocks. Any thread.
   *
   * @return false if the link is down or has no room now
   */
  default boolean offerPacket(NodeId to, Bytes packet) {
    return false;
  }

  /**
   * Sets whether this node expects packets of transfers; at first it does not. A link may deliver
   * them anyway if that costs nothing. Never blocks.
   */
  default void expectPackets(boolean expected) {}

  /**
   * Deletes what the transport retains of a node that is gone for good, if the transport does not
   * do so itself. Never blocks.
   */
  default void clear(NodeId gone) {}

  /**
   * Deletes what the transport keeps of this node on a channel: the retained payload of this slot,
   * or else all that it has stored. Never blocks. Does nothing on a link that keeps nothing. Any
   * thread.
   */
  default void erase(Channel channel, int slot) {}

  /**
   * Sends accepted payloads for up to {@code graceMillis}, then closes the link. Blocks until it is
   * closed. Any thread.
   */
  void stop(long graceMillis);

  /**
   * Closes the link after this node failed. Sends no shutdown notice, so that peers learn from the
   * transport that the node is gone. Any thread.
   */
  default void abandon() {
    stop(0);
  }

  /**
   * Makes the transport report this node as gone until {@link #resume}, because the node hangs.
   * Never blocks. Any thread.
   */
  default void suspend() {}

  /**
   * Reconnects after {@link #suspend}. The node then sends its retained payloads again. Never
   * blocks. Any thread.
   */
  default void resume() {}

  /** Returns the current state and counters. Never blocks. Any thread. */
  LinkStatus status();

  /**
   * Returns how much of a radio channel this node has used; empty for links without a radio. Any
   * thread.
   */
  default Optional<Airtime> airtime() {
    return Optional.empty();
  }

  /** Returns what the link's radio tells of itself, while it works. Any thread. */
  default Optional<RadioState> radio() {
    return Optional.empty();
  }

  /**
   * Returns whether the link is down because the other side does not let this node in, with the
   * words that it sent; they may be empty. Any thread.
   */
  default Optional<String> denial() {
    return Optional.empty();
  }

  /** Returns the payloads that the link could not send although it is up. Any thread. */
  default List<SetAside> setAside() {
    return List.of();
  }
}
