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
 * A configured connection to other nodes, such as an MQTT broker or a shared folder.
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
  /** Returns the name from the configuration, which is unique in this node. Thread-safe. */
  LinkName name();

  /**
   * Returns the largest frame and the amount of data that the link accepts at once. The values may
   * change while the link is running, for example after a broker refused a frame.
   */
  LinkLimits limits();

  /**
   * Starts to connect in the background and returns immediately.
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
   * Publishes the health document of another node that only this node can report on. Never blocks
   * and never throws. Does nothing if the link does not support that, or this node lacks
   * permission.
   *
   * @param json UTF-8; empty to delete the document
   */
  default void show(NodeId other, Bytes json) {}

  /**
   * Sets the subscription mode of a metered link, which resets to {@link Listening#FEED} on each
   * connection. Never blocks. Does nothing on other links.
   */
  default void listen(Listening listening) {}

  /**
   * Sets the log tails to which an unmetered link subscribes; initially none. Each new filter
   * delivers the retained segments that match it. A link may deliver others too if that costs
   * little. Never blocks.
   */
  default void readTails(List<TailFilter> filters) {}

  /**
   * Returns the maximum size of a transfer packet; 0 if the link does not support transfers.
   * Thread-safe.
   */
  default int packetBytesMax() {
    return 0;
  }

  /**
   * Accepts a transfer packet for one node on this link, which receives it as a payload of {@link
   * Channel#FEED}. Never blocks. Thread-safe.
   *
   * @return false if the link is down or has no room now
   */
  default boolean offerPacket(NodeId to, Bytes packet) {
    return false;
  }

  /**
   * Sets whether this node expects transfer packets; initially it does not. A link may deliver them
   * anyway if that costs nothing. Never blocks.
   */
  default void expectPackets(boolean expected) {}

  /**
   * Deletes the retained messages of a permanently removed node, if the transport does not do so
   * itself. Never blocks.
   */
  default void clear(NodeId gone) {}

  /**
   * Deletes this node's stored payloads on a channel: that of the given slot on a retained channel,
   * otherwise all of them. Never blocks. Does nothing if the transport stores nothing. Thread-safe.
   */
  default void erase(Channel channel, int slot) {}

  /**
   * Sends accepted payloads for up to {@code graceMillis}, then closes the link. Blocks until it is
   * closed. Thread-safe.
   */
  void stop(long graceMillis);

  /**
   * Closes the link after this node failed. Sends no shutdown notice, so that peers learn from the
   * transport that the node is gone. Thread-safe.
   */
  default void abandon() {
    stop(0);
  }

  /**
   * Makes the transport report this node as gone until {@link #resume}, because the node hangs.
   * Never blocks. Thread-safe.
   */
  default void suspend() {}

  /**
   * Reconnects after {@link #suspend}. The node then sends its retained payloads again. Never
   * blocks. Thread-safe.
   */
  default void resume() {}

  /** Returns the current state and counters. Never blocks. Thread-safe. */
  LinkStatus status();

  /**
   * Returns how much of a radio channel this node has used; empty for links without a radio.
   * Thread-safe.
   */
  default Optional<Airtime> airtime() {
    return Optional.empty();
  }

  /**
   * Returns the state that the link's radio reports; empty without a working radio. Thread-safe.
   */
  default Optional<RadioState> radio() {
    return Optional.empty();
  }

  /**
   * Returns the other side's message, possibly an empty string, if the link is down because this
   * node was denied access. Thread-safe.
   */
  default Optional<String> denial() {
    return Optional.empty();
  }

  /** Returns the payloads that the link could not send although it is up. Thread-safe. */
  default List<SetAside> setAside() {
    return List.of();
  }
}
