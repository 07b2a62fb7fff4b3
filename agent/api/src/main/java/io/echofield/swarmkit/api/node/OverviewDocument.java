package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Phrase;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.api.problem.ProblemCode;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.api.task.TaskCounts;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Reason;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Builds the answer to {@code overview}: a one-line summary, the problems that need attention or
 * resolve automatically, and every machine. Called on the driver thread.
 */
final class OverviewDocument {
  /** Maximum age of peer reports that the headline presents as current. */
  private static final long REPORT_AGE_MILLIS_MAX = 90_000;

  private OverviewDocument() {}

  static Overview of(NodeSnapshot snapshot, List<Problem> problems) {
    SwarmNode node = snapshot.node();
    AgentInfo info = snapshot.info();
    long nowMillis = snapshot.nowMillis();
    NodeDocuments documents = new NodeDocuments(snapshot);
    Map<String, Long> counts = counts(documents.state(), snapshot.peers());
    Presence presence = new Presence(snapshot);
    List<PeerView> away = snapshot.peers().stream().filter(presence::isAway).toList();
    long needs = problems.stream().filter(Problem::needsAttention).count();
    Reason summary =
        summary(problems, counts.get("ok"), snapshot.peers().size() + 1, ageMillis(snapshot));
    if (summary.is(Phrase.NOTHING_NEEDS_YOU) && lacksOperator(snapshot)) {
      summary = new Reason(Phrase.NO_OPERATOR, summary.fields());
    }
    summary = away.isEmpty() ? summary : summary.with("away", away.size());
    long pending = documents.links().pending();
    return new Overview(
        info.node().text(),
        node.self().toString(),
        info.swarm(),
        node.roster().isOpen(),
        node.version(),
        info.live(),
        Documents.time(nowMillis),
        headline(needs, summary.with("node", info.node().text())),
        counts,
        needs,
        Problems.rows(problems, nowMillis),
        away.isEmpty() ? Optional.empty() : Optional.of(presence.describeAway(away)),
        // Sort by name, so that each machine keeps its position in the list.
        documents
            .nodeRows()
            .sorted(Comparator.comparing(NodeRow::node, NaturalOrder.NAMES))
            .toList(),
        documents.links().rows(),
        // Count tasks only if the index is up to date, when counting costs nothing.
        node.ledger().index().advanceAll()
            ? Optional.of(TaskCounts.of(node, true, nowMillis))
            : Optional.empty(),
        pending,
        pending,
        documents.senders());
  }

  private static Overview.Headline headline(long needs, Reason summary) {
    Reason needed = Phrase.NEEDS_YOU.reason().with("count", needs);
    return new Overview.Headline(
        summary.code().word(),
        needs == 0 ? "" : MessageCatalog.of(needed),
        MessageCatalog.of(summary),
        needs == 0 ? "" : MessageCatalog.of(needed, "short"),
        ReasonParts.shortMessage(summary));
  }

  /**
   * Returns whether this node is a non-operator in a closed swarm and cannot reach any operator.
   */
  private static boolean lacksOperator(NodeSnapshot snapshot) {
    SwarmNode node = snapshot.node();
    return !node.roster().isOpen()
        && !node.ledger().isOperator(node.self())
        && snapshot.peers().stream()
            .filter(view -> view.state().isReachable())
            .flatMap(view -> view.author().stream())
            .noneMatch(node.ledger()::isOperator);
  }

  /**
   * Returns the age of the oldest report among the peers whose changes this node does not receive
   * promptly, or 0.
   */
  private static long ageMillis(NodeSnapshot snapshot) {
    return snapshot.peers().stream()
        .filter(
            view -> snapshot.node().reachability().hasMeteredLinkWithoutFeed() && !view.viaFeed())
        .mapToLong(view -> snapshot.nowMillis() - view.reportedWallMillis())
        .max()
        .orElse(0);
  }

  private static Reason summary(List<Problem> problems, long ok, long total, long ageMillis) {
    boolean needs = problems.stream().anyMatch(Problem::needsAttention);
    Phrase phrase = needs ? Phrase.SOME_WELL : Phrase.NOTHING_NEEDS_YOU;
    if (needs && problems.getFirst().reason.is(ProblemCode.REMOVED)) {
      phrase = Phrase.NO_ANSWERS;
    } else if (total == 1 && needs) {
      phrase = Phrase.ALONE;
    } else if (total == 1 && problems.stream().anyMatch(Problem::isAcknowledged)) {
      phrase = Phrase.ALONE_AND_KNOWN;
    } else if (total == 1) {
      phrase = ok == 1 ? Phrase.ALONE_AND_WELL : Phrase.ALONE_AND_RECOVERING;
    } else if (ok == total && problems.isEmpty() && ageMillis > REPORT_AGE_MILLIS_MAX) {
      return Phrase.WERE_WELL.reason().with("total", total).withSpan("span", ageMillis);
    } else if (ok == total && problems.isEmpty()) {
      phrase = total == 2 ? Phrase.BOTH_WELL : Phrase.ALL_WELL;
    }
    return phrase.reason().with("ok", ok).with("total", total);
  }

  private static Map<String, Long> counts(String own, List<PeerView> peers) {
    Map<String, Long> counts = new LinkedHashMap<>();
    List.of(PeerState.values()).forEach(state -> counts.put(state.word(), 0L));
    counts.merge(counts.containsKey(own) ? own : PeerState.OK.word(), 1L, Long::sum);
    peers.forEach(view -> counts.merge(view.state().word(), 1L, Long::sum));
    return counts;
  }
}
