package io.echofield.swarmkit.feature;

import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.Comparator;
import java.util.List;

/** Lists the members whose answer to a poll is missing. The node's thread. */
public final class MemberRows {
  private MemberRows() {}

  /** Returns {@code node} and {@code reachable} of each, in the order of names. */
  public static List<Row> of(SwarmNode core, List<Author> members) {
    long now = System.currentTimeMillis();
    return members.stream()
        .sorted(Comparator.comparing(core::nameOf, NaturalOrder.NAMES))
        .map(
            member ->
                new Row()
                    .with("node", core.nameOf(member))
                    .with("reachable", core.board().viewIfThere(member, now).isPresent()))
        .toList();
  }
}
