package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.Row;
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
import io.echofield.swarmkit.core.text.Reason;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Answers {@code overview}: the state of all machines as this node sees them, in one sentence; what
 * needs a person; what recovers without one; and every machine. Called on the node's thread.
 */
final class OverviewDocument {
  /** Older news are not given as the present state. */
  private static final long FRESH_MILLIS = 90_000;

  private OverviewDocument() {}

  static Row of(NodeSnapshot snapshot, List<Problem> problems) {
    SwarmNode node = snapshot.node();
    AgentInfo info = snapshot.info();
    long nowMillis = snapshot.nowMillis();
    NodeDocuments documents = new NodeDocuments(snapshot);
    Map<String, Long> counts = counts(documents.state(), snapshot.peers());
    Presence presence = new Presence(snapshot.alarmIndex(), nowMillis);
    List<PeerView> away = snapshot.peers().stream().filter(presence::isAway).toList();
    Row document = Documents.of("overview");
    document.put("node", info.node().text());
    document.put("key", node.self().toString());
    document.put("swarm", info.swarm());
    document.put("open", node.roster().open());
    document.put("version", node.version());
    document.put("running", info.live());
    document.put("time", Documents.time(nowMillis));
    long needs = problems.stream().filter(Problem::needsPerson).count();
    Reason summary =
        summary(problems, counts.get("ok"), snapshot.peers().size() + 1, ageMillis(snapshot));
    if (summary.is(Phrase.NOTHING_NEEDS_YOU) && lacksOperator(snapshot)) {
      summary = new Reason(Phrase.NO_OPERATOR, summary.fields());
    }
    document.put("headline", headline(needs, summary.with("node", info.node().text())));
    document.put("counts", counts);
    document.put("needs", needs);
    document.put("problems", Problems.rows(problems, nowMillis));
    if (!away.isEmpty()) {
      document.put("away", presence.away(away));
    }
    // By name, this one among them, so that each machine keeps its place.
    List<Object> nodes = documents.nodeRows();
    nodes.sort(Comparator.comparing(row -> String.valueOf(((Map<?, ?>) row).get("node"))));
    document.put("nodes", nodes);
    document.put("links", documents.links().rows());
    if (node.ledger().listNext()) { // up to date, so counting costs nothing
      document.put("tasks", JsonRecords.write(TaskCounts.of(node, true, nowMillis)));
    }
    document.put("owed", documents.links().pending());
    document.put("pending", documents.links().pending());
    document.put("speakers", documents.senders());
    document.put("speakers_unreachable", documents.unreachableSpeakers());
    return document;
  }

  private static Map<String, Object> headline(long needs, Reason summary) {
    Reason needed = Phrase.NEEDS_YOU.reason().with("count", needs);

    return new Row()
        .with("code", summary.code().word())
        .with("needs", needs == 0 ? "" : MessageCatalog.of(needed))
        .with("text", MessageCatalog.of(summary))
        .with("short_needs", needs == 0 ? "" : MessageCatalog.of(needed, "short"))
        .with("short_text", ReasonParts.brief(summary));
  }

  /** Whether this member of a closed swarm reaches no machine that can give it orders. */
  private static boolean lacksOperator(NodeSnapshot snapshot) {
    SwarmNode node = snapshot.node();
    return !node.roster().open()
        && !node.ledger().operator(node.self())
        && snapshot.peers().stream()
            .filter(view -> view.state().isThere())
            .flatMap(view -> view.author().stream())
            .noneMatch(node.ledger()::operator);
  }

  /** Returns the age of the oldest news of a peer, if this node does not hear of changes. */
  private static long ageMillis(NodeSnapshot snapshot) {
    return snapshot.peers().stream()
        .filter(view -> snapshot.node().hearsSeldom() && !view.fed())
        .mapToLong(view -> snapshot.nowMillis() - view.reportedWallMillis())
        .max()
        .orElse(0);
  }

  private static Reason summary(List<Problem> problems, long ok, long total, long ageMillis) {
    boolean needs = problems.stream().anyMatch(Problem::needsPerson);
    Phrase phrase = needs ? Phrase.SOME_WELL : Phrase.NOTHING_NEEDS_YOU;
    if (needs && problems.get(0).reason.is(ProblemCode.REMOVED)) {
      phrase = Phrase.NO_ANSWERS;
    } else if (total == 1 && needs) {
      phrase = Phrase.ALONE;
    } else if (total == 1 && problems.stream().anyMatch(Problem::isKnown)) {
      phrase = Phrase.ALONE_AND_KNOWN;
    } else if (total == 1) {
      phrase = ok == 1 ? Phrase.ALONE_AND_WELL : Phrase.ALONE_AND_RECOVERING;
    } else if (ok == total && problems.isEmpty() && ageMillis > FRESH_MILLIS) {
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
