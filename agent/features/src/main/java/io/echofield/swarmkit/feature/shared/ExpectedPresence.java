package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertTasks;
import io.echofield.swarmkit.core.alert.Availability;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Lets the base announce the {@code presence} that it has shared with members that it has never
 * heard. Such a station cannot declare its own before the first carrier is back.
 */
final class ExpectedPresence {
  private ExpectedPresence() {}

  /** Writes the announcements that the ledger lacks. Must not be called on the driver thread. */
  static void announce(
      SharedVersions versions, NodeConfiguration configuration, NodeClient client) {
    List<Member> unheard =
        versions.shares().isEmpty() ? List.of() : client.query(ExpectedPresence::unheardMembers);
    if (unheard.isEmpty()) {
      return;
    }
    Map<Author, Availability> sharedByMember = new HashMap<>();
    for (Rollout share : versions.newest().sorted(Rollout.BY_PRECEDENCE).toList()) {
      List<Member> targets =
          unheard.stream()
              .filter(member -> Rollout.matches(share.label(), member.name().text(), Map.of()))
              .toList();
      if (!targets.isEmpty()) {
        client
            .query(share::intactContent)
            .flatMap(content -> configuration.presence(content.yaml()))
            .ifPresent(given -> targets.forEach(one -> sharedByMember.put(one.author(), given)));
      }
    }
    AlertIndex index = new AlertIndex();
    client.repeatUntilDone(index::catchUp);
    List<Command> missing = new ArrayList<>();
    for (Member member : unheard) {
      Availability shared = sharedByMember.getOrDefault(member.author(), Availability.ALWAYS);
      if (!shared.equals(index.expectedAvailability(member.author()))) {
        missing.add(AlertTasks.expectation(member.author(), shared));
      }
    }
    // A refusal must not hold up the node's own settings. The next change or start tries again.
    var _ = client.commands(missing, "config.share");
  }

  private static List<Member> unheardMembers(SwarmNode node) {
    if (!node.roster().base().map(Member::author).equals(Optional.of(node.self()))) {
      return List.of();
    }
    return node.roster().members().stream()
        .filter(one -> !one.author().equals(node.self()))
        .filter(one -> node.board().peer(one.author()).isEmpty())
        .toList();
  }
}
