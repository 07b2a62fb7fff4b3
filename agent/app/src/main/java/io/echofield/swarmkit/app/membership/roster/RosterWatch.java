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
  private final RosterResender resender;

  // State observed at the previous call.
  private int lastRevision = -1;
  private Optional<Boolean> wasEncrypted = Optional.empty();
  private List<Member> lastMembers = List.of();

  public RosterWatch(SwarmKeys keys, RosterResender resender) {
    this.keys = keys;
    this.resender = resender;
  }

  @Override
  public long afterCommit(NodeDriver driver, SwarmNode node, Now now) {
    return attend(RosterPort.of(driver), node, now);
  }

  /** Applies any roster change, and returns the monotonic time of the next call. */
  public long attend(RosterPort port, SwarmNode node, Now now) {
    if (node.roster().revision() != lastRevision) {
      lastRevision = node.roster().revision();
      applyRoster(port, node.roster(), now.monoMillis());
    }
    if (keys.switchIfDue(now.monoMillis())) {
      resender.onKeyChanged(now.monoMillis());
      port.resendRetained();
    } else if (wasEncrypted.filter(before -> before != keys.get().encrypted()).isPresent()) {
      port.resendRetained();
    }
    wasEncrypted = Optional.of(keys.get().encrypted());
    return Math.min(keys.switchDueMono(), resender.process(port, node, now));
  }

  private void applyRoster(RosterPort port, RosterState roster, long nowMono) {
    if (keys.updateFrom(roster, nowMono) && resender.hasCaughtUpByRequest()) {
      keys.endOverlap();
    }
    formerNames(roster).forEach(port::clearRetained);
    lastMembers = roster.members();
  }

  /** Returns the names that no member has any more. */
  private List<NodeId> formerNames(RosterState roster) {
    Set<NodeId> names = roster.members().stream().map(Member::name).collect(Collectors.toSet());
    return lastMembers.stream().map(Member::name).filter(name -> !names.contains(name)).toList();
  }
}
