package io.echofield.swarmkit.core.heal;

import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.id.Author;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which node may run a disruptive action next. Not thread-safe.
 *
 * <p>A node that is already running such an action has priority, then the waiting node with the
 * lowest key ID.
 */
public final class Turns {
  /** A node that was silent for this long loses its turn, since it may never return. */
  static final long EXPIRY_MILLIS = 600_000;

  private record AnnouncedTurn(Turn turn, long mono) {}

  private final SortedMap<Author, AnnouncedTurn> turnByPeer = new TreeMap<>();

  /** Records the turn announced in a peer's health report. */
  public void onReport(Author author, HealthReport report, long mono) {
    Turn turn = Turn.of(report);
    if (turn == Turn.NONE) {
      turnByPeer.remove(author);
    } else {
      turnByPeer.put(author, new AnnouncedTurn(turn, mono));
    }
  }

  /** Returns a peer that is ahead of this node in the queue; empty if it is this node's turn. */
  public Optional<Author> findNodeAhead(Author self, long mono) {
    turnByPeer.values().removeIf(announced -> mono - announced.mono() > EXPIRY_MILLIS);
    return turnByPeer.entrySet().stream()
        .filter(other -> other.getValue().turn() == Turn.ACTS || other.getKey().compareTo(self) < 0)
        .map(Map.Entry::getKey)
        .findFirst();
  }
}
