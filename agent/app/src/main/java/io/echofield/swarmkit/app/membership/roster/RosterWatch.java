package io.echofield.swarmkit.app.membership.roster;

import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.driver.AfterCommitHook;
import io.echofield.swarmkit.driver.NodeDriver;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reacts to roster changes in a closed swarm: switches to new keys and to encryption, clears the
 * retained messages of removed members, and runs the {@link RosterResender}. Confined to the driver
 * thread.
 */
public final class RosterWatch implements AfterCommitHook {
  // Set at construction.
  private final SwarmKeys keys;
  private final RosterResender router;

  // State observed at the previous call.
  private int items = -1;
  private Optional<Boolean> encrypted = Optional.empty();
  private List<Member> members = List.of();

  public RosterWatch(SwarmKeys keys, RosterResender router) {
    this.keys = keys;
    this.router = router;
  }

  @Override
  public long attend(NodeDriver driver, SwarmNode node, Now now) {
    return attend(RosterPort.of(driver), node, now);
  }

  /** Applies any roster change, and returns the monotonic time of the next call. */
  public long attend(RosterPort port, SwarmNode node, Now now) {
    if (node.roster().items() != items) {
      items = node.roster().items();
      follow(port, node.roster(), now.monoMillis());
    }
    if (keys.switchIfDue(now.monoMillis())) {
      router.keyChanged(now.monoMillis());
      port.introduceAgain();
    } else if (encrypted.filter(before -> before != keys.get().encrypted()).isPresent()) {
      port.introduceAgain();
    }
    encrypted = Optional.of(keys.get().encrypted());
    return Math.min(keys.switchMono(), router.attend(port, node, now));
  }

  private void follow(RosterPort port, RosterState roster, long nowMono) {
    if (keys.follow(roster, nowMono) && router.isLate()) {
      keys.switchAtOnce();
    }
    gone(roster).forEach(port::clear);
    members = roster.members();
  }

  /** Returns the names that no member has any more. */
  private List<NodeId> gone(RosterState roster) {
    Set<NodeId> names = roster.members().stream().map(Member::name).collect(Collectors.toSet());
    return members.stream().map(Member::name).filter(name -> !names.contains(name)).toList();
  }
}
