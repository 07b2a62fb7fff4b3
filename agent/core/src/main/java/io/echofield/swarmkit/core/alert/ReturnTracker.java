package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Tracks, in memory, since when each machine has been reachable. */
final class ReturnTracker {
  /** How long a machine must stay reachable to count as recovered. */
  static final long STABLE_MILLIS = 20_000;

  /**
   * {@link #STABLE_MILLIS} for a machine that is known through a gateway's feed. The gateway may
   * take this long to notice that there was only one message.
   */
  private static final long STABLE_VIA_FEED_MILLIS = 900_000;

  /**
   * The send and receive times of a machine's first message after a silence, by this node's wall
   * clock.
   *
   * @param receivedMillis when the message arrived; a retained message may have been sent much
   *     earlier
   */
  private record FirstMessage(long sentMillis, long receivedMillis) {
    FirstMessage earlier(FirstMessage other) {
      return new FirstMessage(
          Math.min(sentMillis, other.sentMillis), Math.min(receivedMillis, other.receivedMillis));
    }
  }

  private final SortedMap<Author, FirstMessage> firstMessageByMachine = new TreeMap<>();

  /** The machines that were known through a gateway's feed at the last update. */
  private final SortedSet<Author> machinesInFeed = new TreeSet<>();

  /**
   * Notes which machines have returned.
   *
   * @param isOverdue whether a machine's next message should have come
   */
  void update(List<PeerView> views, Predicate<Author> isOverdue, long nowWallMillis) {
    for (PeerView view : views) {
      Author machine = AlertedMachine.idOf(view);
      if (machinesInFeed.remove(machine) && !view.viaFeed()) {
        // The feed has ended, so only the machine's own messages apply from now on.
        firstMessageByMachine.remove(machine);
      }
      // A message after a gap does not confirm the one before it, because it may be a replay.
      boolean hasGap = reachableSince(view).isEmpty() && isOverdue.test(machine);
      if (view.state().isReachable() && !hasGap) {
        view.peer()
            .ifPresent(peer ->
                firstMessageByMachine.merge(
                    machine,
                    new FirstMessage(peer.lastSeenWallMillis(), nowWallMillis),
                    FirstMessage::earlier));
      } else {
        firstMessageByMachine.remove(machine);
      }
      if (view.viaFeed()) {
        machinesInFeed.add(machine);
      }
    }
  }

  /**
   * Returns when a machine became reachable; empty if it is unreachable or has sent only one
   * message. A single message proves nothing, because reconnecting brokers republish the last
   * message of every machine, even an offline machine.
   */
  Optional<Long> reachableSince(PeerView view) {
    long steadyMillis = view.viaFeed() ? STABLE_VIA_FEED_MILLIS : STABLE_MILLIS;
    return view.peer()
        .flatMap((Peer peer) ->
            Optional.ofNullable(firstMessageByMachine.get(peer.author()))
                .filter(since -> peer.lastSeenWallMillis() - since.receivedMillis() >= steadyMillis)
                .map(FirstMessage::sentMillis));
  }
}
