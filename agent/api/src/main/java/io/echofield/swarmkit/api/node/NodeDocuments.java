package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Phrase;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.api.rule.PeerRepairCounts;
import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.core.health.Card;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.node.ContinuityView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.text.Texts;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A node, its peers and its health as JSON documents. Called on the node's thread. */
final class NodeDocuments {
  /** As in health reports, until the first ledger hash is computed. */
  private static final String NO_HASH = "00000000";

  /** The most forked logs that {@code status} lists. */
  private static final int FORKS_MAX = 64;

  private static final String STARTING = "starting";

  private final NodeSnapshot snapshot;
  private final SwarmNode node;
  private final AgentInfo info;
  private final long nowMillis;

  NodeDocuments(NodeSnapshot snapshot) {
    this.snapshot = snapshot;
    this.node = snapshot.node();
    this.info = snapshot.info();
    this.nowMillis = snapshot.nowMillis();
  }

  LinkRows links() {
    return new LinkRows(snapshot);
  }

  /**
   * Answers {@code status}.
   *
   * @param withRemoved whether to list removed links on which entries are pending
   */
  ApiAnswer status(boolean withRemoved, List<Problem> problems) {
    Row document = Documents.of("status");
    document.put("node", info.node().text());
    document.put("key", node.self().toString());
    document.put("running", info.live());
    document.put("state", state());
    node.report().ifPresent(report -> document.put("score", report.score()));
    document.put("swarm", swarm());
    document.put("session", node.session());
    document.put("continuity", continuity(node.continuity(nowMillis)));
    document.put("data_dir", info.dataDir().toString());
    document.withSaid("broker", info.broker().get());
    document.put("uptime_s", node.uptimeSeconds());
    document.put("ledger", node.ledger().recentHash().map(NodeDocuments::brief).orElse(NO_HASH));
    document.put("tasks_open", node.ledger().openTasks());
    document.put("double_runs", node.ledger().doubleRuns());
    document.put("forks", forks());
    document.put("outbox", links().pending());
    document.put("peers", peerRows());
    document.put("links", withRemoved ? links().rowsWithRemoved() : links().rows());
    document.put("deferred", node.deferred());
    document.put("speakers", senders());
    document.put("speakers_unreachable", unreachableSpeakers());
    document.put("problems", withCommands(problems));
    return new ApiAnswer(healthy() ? Exit.OK : Exit.DEGRADED, document);
  }

  ApiAnswer nodes() {
    Row document = Documents.of("node.list").with("nodes", nodeRows());
    List<Problem> clashes = Problems.sameNames(snapshot);
    if (!clashes.isEmpty()) {
      document.put("problems", withCommands(clashes));
    }
    return new ApiAnswer(healthy() ? Exit.OK : Exit.DEGRADED, document);
  }

  /** In these answers {@code next} is all that a person must do, so it ends with the command. */
  private List<Map<String, Object>> withCommands(List<Problem> problems) {
    List<Map<String, Object>> rows = Problems.rows(problems, nowMillis);
    for (Map<String, Object> row : rows) {
      String next = row.getOrDefault("next", "").toString();
      Object command = row.get("command");
      String start = next.isEmpty() ? "" : next.replaceFirst("[.:]$", "") + ": ";
      row.put("next", command == null ? next : start + command);
    }
    return rows;
  }

  private static Row continuity(ContinuityView view) {
    return new Row()
        .with("state", view.shown().map(shown -> shown.kind().word()).orElse("whole"))
        .with("since", view.shown().map(shown -> Documents.time(shown.sinceWallMillis())))
        .with("epoch", Texts.format("%08x", view.epoch()))
        .with("detail", view.shown().map(shown -> shown.detail()));
  }

  /** Returns this node, then its peers. */
  List<Object> nodeRows() {
    List<Object> rows = new ArrayList<>(List.of(self()));
    rows.addAll(peerRows());
    return rows;
  }

  /** Returns the health of this node with all readings, or the last report of a peer. */
  ApiAnswer health(Optional<Author> peer) {
    Map<String, Object> document = Documents.of("health.show");
    Optional<HealthReport> report = node.report();
    String state = state();
    if (peer.isPresent()) {
      Optional<PeerView> view = node.board().view(peer.get(), nowMillis);
      report = view.flatMap(PeerView::peer).flatMap(Peer::report);
      state = view.map(v -> v.state().word()).orElse("silent");
      view.ifPresent(v -> document.put("reason", reason(v)));
    }
    document.put("node", peer.map(node::nameOf).orElse(info.node().text()));
    document.put("state", state);
    report.ifPresent(r -> putReport(document, r, peer.isEmpty()));
    if (peer.isEmpty()) {
      node.readOnly()
          .map(ReadOnly::reason)
          .or(() -> new RuleReasons(node, nowMillis).common().map(ReasonParts::brief))
          .ifPresent(why -> document.put("reason", why));
      document.put("faults", node.faults());
    }
    boolean ok = state.equals(HealthState.OK.word()) || state.equals(STARTING);
    return new ApiAnswer(ok ? Exit.OK : Exit.DEGRADED, document);
  }

  /** Answers {@code why.health}: why this node is unwell. */
  ApiAnswer why(PeerRepairCounts elsewhere) {
    Row document =
        Documents.of("why.health").with("node", info.node().text()).with("state", state());
    new HealthReasons(node, nowMillis, elsewhere).put(document);
    return document.ok();
  }

  private void putReport(Map<String, Object> document, HealthReport report, boolean own) {
    document.put("score", report.score());
    document.put("time", Documents.time(report.time().wallMillis()));
    if (own) {
      ReadingDocuments.put(document, report.readings(), node.found());
    } else {
      ReadingDocuments.put(document, report.readings());
    }
    document.put("uptime_s", report.uptimeSeconds());
  }

  String state() {
    if (!info.live()) {
      return "stopped";
    }
    return node.report().map(report -> report.state().word()).orElse(STARTING);
  }

  /**
   * Returns whether this node's state is ok, its store accepts writes, reachable peers have the
   * same tasks, and no other process uses this node's identity.
   */
  private boolean healthy() {
    boolean stateOk = node.report().map(report -> report.state() == HealthState.OK).orElse(true);
    return stateOk
        && node.readOnly().isEmpty()
        && snapshot.differing().isEmpty()
        && !node.continuity(nowMillis).elsewhere();
  }

  /** Returns the names of the reachable nodes that send messages to people. */
  List<String> senders() {
    return senders(true);
  }

  /** Returns the other senders, which still report this node when it is missing. */
  List<String> unreachableSpeakers() {
    return senders(false);
  }

  private List<String> senders(boolean reachable) {
    return snapshot.alarmIndex().senders().stream()
        .filter(
            speaker ->
                snapshot.peers().stream()
                    .filter(view -> view.state().isThere() == reachable)
                    .flatMap(view -> view.peer().stream())
                    .anyMatch(peer -> peer.author().equals(speaker)))
        .map(node::nameOf)
        .toList();
  }

  private Map<String, Object> swarm() {
    Row swarm = new Row().with("name", info.swarm()).with("open", node.roster().open());
    swarm.put("roster_version", node.roster().version());
    if (node.roster().open()) {
      swarm.put(
          "notice",
          "open swarm: any node on a link can write, so each node runs only its own tasks");
      swarm.put("next", "echofield swarm create NAME");
    }
    return swarm;
  }

  private Row self() {
    Row row = new Row();
    row.put("node", info.node().text());
    row.put("key", node.self().toString());
    row.put("state", state());
    row.put("reason", "this node");
    snapshot
        .memory()
        .of(node.self())
        .filter(spell -> !spell.state().equals(HealthState.OK.word()))
        .ifPresent(spell -> Documents.putSince(row, spell.sinceMillis()));
    node.report().ifPresent(report -> row.put("score", report.score()));
    node.ledger().recentHash().ifPresent(hash -> row.put("ledger", brief(hash)));
    if (node.ledger().listNext()) {
      row.put("tasks_open", node.ledger().openTasks());
    }
    row.put("uptime_s", node.uptimeSeconds());
    row.put("age_s", 0L);
    row.withSaid("version", node.version());
    node.card(node.self()).ifPresent(card -> putCard(row, card));
    new Presence(snapshot.alarmIndex(), nowMillis).put(row, node.self());
    return row.with("self", true);
  }

  private List<Object> peerRows() {
    return snapshot.peers().stream().<Object>map(this::row).toList();
  }

  private Row row(PeerView view) {
    Row row = new Row();
    row.put("node", snapshot.label(view));
    row.put("key", view.author().map(Author::toString).orElse(""));
    row.put("state", view.state().word());
    row.put("reason", reason(view));
    Documents.putSince(row, view.sinceWallMillis());
    view.peer().ifPresent(peer -> putPeer(row, peer));
    view.via().ifPresent(reporter -> row.put("via", node.nameOf(reporter)));
    snapshot.memory().links().of(view).ifPresent(link -> row.put("link", link.text()));
    view.peer().map(Peer::author).flatMap(node::card).ifPresent(card -> putCard(row, card));
    new Presence(snapshot.alarmIndex(), nowMillis).put(row, view);
    return row.with("self", false);
  }

  /** A node that does not run receives nothing, so the silence of others says nothing. */
  private String reason(PeerView view) {
    boolean unknown = !info.live() && view.state() == PeerState.SILENT && view.peer().isPresent();
    return unknown ? MessageCatalog.of(Phrase.NO_NEWS.reason()) : view.reason();
  }

  private void putPeer(Row row, Peer peer) {
    peer.report()
        .ifPresent(
            report -> {
              row.put("score", report.score());
              row.put("ledger", HexFormat.of().toHexDigits(report.ledgerPrefix()).substring(0, 8));
              row.put("tasks_open", report.tasksOpen());
              row.put("uptime_s", report.uptimeSeconds());
            });
    Documents.putAge(row, "age_s", peer.heardWallMillis(), nowMillis);
    row.withSaid("version", peer.version());
  }

  /** Adds what a node reports in its card, which rarely changes. */
  private static void putCard(Row row, Card card) {
    row.with("labels", Optional.of(card.labels()).filter(labels -> !labels.isEmpty()))
        .withSaid("page", card.page())
        .withSaid("remediation", card.remediation());
  }

  /** Returns the first {@link #FORKS_MAX} logs in which two entries have the same number. */
  private List<Object> forks() {
    List<Object> forks = new ArrayList<>();
    for (LogState log : node.ledger().logs().values()) {
      if (log.forked() && forks.size() < FORKS_MAX) {
        Row row = new Row().with("node", node.nameOf(log.log().author()));
        forks.add(row.with("log", log.log().toString()).with("entries", log.branched()));
      }
    }
    return forks;
  }

  private static String brief(Bytes hash) {
    return hash.hex().substring(0, 8);
  }
}
