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

/** Tracks, in memory, since when each machine has been reachable. */
final class ReturnTracker {
  /** A machine that is reachable for this long is back. */
  static final long STEADY_MILLIS = 20_000;

  /**
   * {@link #STEADY_MILLIS} for a machine that is known through a gateway's feed. The gateway may
   * take this long to notice that there was only one message.
   */
  private static final long STEADY_FED_MILLIS = 900_000;

  /**
   * The first message after a silence, by this node's wall clock.
   *
   * @param seenMillis when the message arrived; a retained message may have been sent much earlier
   */
  private record First(long sentMillis, long seenMillis) {
    First earlier(First other) {
      return new First(
          Math.min(sentMillis, other.sentMillis), Math.min(seenMillis, other.seenMillis));
    }
  }

  private final SortedMap<Author, First> first = new TreeMap<>();

  /** The machines that were known through a gateway's feed at the last update. */
  private final SortedSet<Author> fed = new TreeSet<>();

  void follow(List<PeerView> views, long nowWallMillis) {
    for (PeerView view : views) {
      Author machine = AlertedMachine.idOf(view);
      if (fed.remove(machine) && !view.fed()) {
        // The feed has ended, so only the machine's own messages apply from now on.
        first.remove(machine);
      }
      if (view.state().isThere()) {
        view.peer()
            .ifPresent(
                peer ->
                    first.merge(
                        machine, new First(peer.heardWallMillis(), nowWallMillis), First::earlier));
      } else {
        first.remove(machine);
      }
      if (view.fed()) {
        fed.add(machine);
      }
    }
  }

  /**
   * Returns since when a machine is reachable; empty if it is not, or if only one message came.
   * When two brokers are joined again, each publishes the last message of every machine once more,
   * also of those that are gone.
   */
  Optional<Long> since(PeerView view) {
    long steadyMillis = view.fed() ? STEADY_FED_MILLIS : STEADY_MILLIS;
    return view.peer()
        .flatMap(
            (Peer peer) ->
                Optional.ofNullable(first.get(peer.author()))
                    .filter(since -> peer.heardWallMillis() - since.seenMillis() >= steadyMillis)
                    .map(First::sentMillis));
  }
}
