package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.Comparator;
import java.util.List;

/** A polled member and its reachability, as listed in an API response. */
public record PolledMember(String node, boolean reachable) {
  /** Describes members, in the order of their names. Call it on the driver thread. */
  public static List<PolledMember> of(SwarmNode core, List<Author> members) {
    long now = System.currentTimeMillis();
    return members.stream()
        .sorted(Comparator.comparing(core::nameOf, NaturalOrder.NAMES))
        .map(member ->
            new PolledMember(
                core.nameOf(member), core.board().viewIfReachable(member, now).isPresent()))
        .toList();
  }
}
