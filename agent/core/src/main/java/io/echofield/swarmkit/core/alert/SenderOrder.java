package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.SwarmNode;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.Optional;

/**
 * Decides which node sends an alert. All nodes compute the same sender order for an incident; a
 * node sends only if no record from an earlier sender arrives in time.
 */
final class SenderOrder {
  /** How long a node waits for the record of each sender before it. */
  static final long TURN_MILLIS = 2 * 60_000;

  /** {@link #TURN_MILLIS} for a sender that is reachable only by radio. */
  static final long TURN_RADIO_MILLIS = 10 * 60_000;

  private final AlertIndex alertIndex;
  private final LastLinks links;

  SenderOrder(AlertIndex alertIndex, LastLinks links) {
    this.alertIndex = alertIndex;
    this.links = links;
  }

  /**
   * Returns how long this node waits for other senders to send an alert; 0 if it is first in line.
   *
   * @param machine the first machine of the incident, by key ID
   * @param reporter the node that reported the incident: it goes first
   */
  long waitMillis(
      SwarmNode node, AlertedMachine machine, Optional<Author> reporter, long nowWallMillis) {
    Bytes incident = rankingKey(machine);
    Comparator<Author> byRank =
        Comparator.comparing((Author each) -> reporter.filter(each::equals).isEmpty())
            .thenComparing(
                each -> node.rank(incident, each),
                (one, other) -> Long.compareUnsigned(other, one));
    long wait = 0;
    for (Author sender : alertIndex.senders()) {
      if (!sender.equals(node.self()) && byRank.compare(sender, node.self()) < 0) {
        Optional<PeerView> view = node.board().viewIfReachable(sender, nowWallMillis);
        wait +=
            view.map(each -> links.isOnRadio(each) ? TURN_RADIO_MILLIS : TURN_MILLIS).orElse(0L);
      }
    }
    return wait;
  }

  /** Whether another node that can send alerts is reachable. */
  boolean hasOtherSenders(SwarmNode node, long nowWallMillis) {
    return alertIndex.senders().stream()
        .filter(sender -> !sender.equals(node.self()))
        .anyMatch(sender -> node.board().viewIfReachable(sender, nowWallMillis).isPresent());
  }

  private static Bytes rankingKey(AlertedMachine machine) {
    ByteBuffer bytes = ByteBuffer.allocate(Author.BYTES + Long.BYTES);
    machine.id().bytes().copyTo(bytes.array(), 0);
    bytes.putLong(Author.BYTES, machine.session());
    return Bytes.copyOf(bytes.array());
  }
}
