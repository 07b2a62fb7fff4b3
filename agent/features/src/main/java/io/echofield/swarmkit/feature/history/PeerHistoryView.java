package io.echofield.swarmkit.feature.history;

import io.echofield.swarmkit.api.Lookup;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.FeatureContext;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Fetches a peer's health history for a user. */
final class PeerHistoryView {
  /**
   * Minimum wait, so that even a caller that does not want to wait learns that there is no route to
   * the peer.
   */
  private static final long WAIT_MILLIS_MIN = 200;

  private final HistoryExchange exchange;
  private final Author author;
  private final String name;
  private final boolean hasLink;

  PeerHistoryView(HistoryExchange exchange, Author author, String name, boolean hasLink) {
    this.exchange = exchange;
    this.author = author;
    this.name = name;
    this.hasLink = hasLink;
  }

  String name() {
    return name;
  }

  /**
   * Finds a node by its name or key; empty if that is this node, or none is named.
   *
   * @throws IllegalArgumentException if there is no such node
   */
  static Optional<PeerHistoryView> find(
      FeatureContext context, HistoryExchange exchange, Optional<String> nameOrKey)
      throws IOException {
    try {
      return nameOrKey.flatMap(
          name -> context.driver().query(node -> find(context, exchange, node, name)).join());
    } catch (CompletionException e) {
      if (e.getCause() instanceof IllegalArgumentException unknown) {
        throw unknown;
      }
      throw new IOException(e.getCause().getMessage(), e);
    }
  }

  private static Optional<PeerHistoryView> find(
      FeatureContext context, HistoryExchange exchange, SwarmNode node, String nameOrKey) {
    Author author = new Lookup(node).node(nameOrKey, context.name());
    // Validate the name: it comes from another machine, and goes into a command that users copy.
    String name = NodeId.isLegal(node.nameOf(author)) ? node.nameOf(author) : author.toString();
    boolean hasLink =
        node.board().peer(author).filter(peer -> !peer.hasCarriedReport()).isPresent();
    return author.equals(node.self())
        ? Optional.empty()
        : Optional.of(new PeerHistoryView(exchange, author, name, hasLink));
  }

  /** Fetches the missing parts of a period, and adds the remaining gaps to the document. */
  HistoryCopy fetch(
      long seconds, boolean allowMetered, long waitSeconds, Map<String, Object> document)
      throws IOException {
    long spanMillis = seconds * 1_000;
    long waitMillis = Math.max(WAIT_MILLIS_MIN, waitSeconds * 1_000);
    HistoryGap why =
        exchange
            .fetch(author, spanMillis, allowMetered)
            .completeOnTimeout(HistoryGap.ASKING, waitMillis, TimeUnit.MILLISECONDS)
            .join();
    String since =
        spanMillis != HistoryExchange.RETENTION_MILLIS ? " --since " + formatDuration(seconds) : "";
    HistoryCopy copy = exchange.copy(author);
    new CopyReport(copy, name, "echofield health history --on " + name + since + " --fetch")
        .add(
            spanMillis,
            System.currentTimeMillis(),
            why == HistoryGap.UNREACHABLE && !hasLink ? HistoryGap.NEVER_REACHABLE : why,
            document);
    return copy;
  }

  /** Formats a duration as a command-line argument, rounded up to hours. */
  private static String formatDuration(long seconds) {
    long hours = (seconds + 3_599) / 3_600;
    return hours % 24 == 0 ? hours / 24 + "d" : hours + "h";
  }
}
