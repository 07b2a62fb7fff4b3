package io.echofield.swarmkit.core.sync;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import java.util.List;

/**
 * A snapshot of a link's state, for display.
 *
 * @param pending entries that no peer reachable on the link has confirmed
 * @param resync whether the backlog is too long to replay, so that reconciliation replaces it
 * @param peers members from which live messages arrived since the link came up
 */
public record LinkView(
    LinkName name, boolean up, long pending, long cursor, boolean resync, List<Author> peers) {
  public LinkView {
    peers = List.copyOf(peers);
  }
}
