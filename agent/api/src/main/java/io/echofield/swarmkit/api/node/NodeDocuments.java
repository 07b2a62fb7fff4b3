package io.echofield.swarmkit.api.node;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.api.ReasonParts;
import io.echofield.swarmkit.api.problem.NodeSnapshot;
import io.echofield.swarmkit.api.problem.Phrase;
import io.echofield.swarmkit.api.problem.Presence;
import io.echofield.swarmkit.api.problem.Problem;
import io.echofield.swarmkit.api.problem.ProblemRow;
import io.echofield.swarmkit.api.problem.Problems;
import io.echofield.swarmkit.api.rule.PeerRepairCounts;
import io.echofield.swarmkit.api.rule.RuleReasons;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.node.ContinuityView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.core.text.Texts;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A node, its peers and its health as JSON documents. Called on the driver thread. */
final class NodeDocuments {
  /** Placeholder until the first ledger hash is computed, the same as in health reports. */
  private static final String NO_HASH = "00000000";

  /** Maximum number of forked logs that {@code status} lists. */
  private static final int FORKS_MAX = 64;

  private static final String STARTING = "starting";
  private static final String OPEN_SWARM =
      "open swarm: any node on a link can write, so each node runs only its own tasks";

  /**
   * The health of a peer, with the reason first as in the released JSON. Clients parse it as a
   * {@link NodeHealth}.
   */
  private record PeerHealth(Optional<String> reason, NodeHealth health) {}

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
    NodeStatus status =
        new NodeStatus(
            info.node().text(),
            node.self().toString(),
            info.live(),
            state(),
            node.report().map(HealthReport::score),
            swarm(),
            node.session(),
            continuity(node.continuity(nowMillis)),
            info.dataDir().toString(),
            Documents.unlessEmpty(info.broker().get()),
            Optional.of(node.uptimeSeconds()),
            ledgerHashPrefix().orElse(NO_HASH),
            node.ledger().index().openTasks(),
            node.ledger().index().doubleRuns(),
            forks(),
            links().pending(),
            snapshot.peers().stream().map(this::row).toList(),
            withRemoved ? links().rowsWithRemoved() : links().rows(),
            node.deferredCount(),
            senders(),
            withCommands(problems));
    // A loss is in no machine's health.
    boolean hasLoss = problems.stream().anyMatch(Problem::endsByAck);
    return answerWithExitCode("status", status, isHealthy() && !hasLoss);
  }

  ApiAnswer nodes() {
    List<Problem> clashes = Problems.duplicateNames(snapshot);
    NodeList list =
        new NodeList(
            nodeRows().toList(),
            clashes.isEmpty() ? Optional.empty() : Optional.of(withCommands(clashes)));
    return answerWithExitCode("node.list", list, isHealthy());
  }

  private static ApiAnswer answerWithExitCode(String call, Record content, boolean healthy) {
    return new ApiAnswer(healthy ? Exit.OK : Exit.DEGRADED, Documents.of(call, content));
  }

  private List<ProblemRow.WithCommand> withCommands(List<Problem> problems) {
    return Problems.rows(problems, nowMillis).stream().map(ProblemRow.WithCommand::of).toList();
  }

  private static NodeStatus.Continuity continuity(ContinuityView view) {
    return new NodeStatus.Continuity(
        view.currentBreak().map(shown -> shown.kind().word()).orElse("whole"),
        view.currentBreak().map(shown -> Documents.time(shown.sinceWallMillis())),
        Texts.format("%08x", view.epoch()),
        view.currentBreak().map(shown -> shown.detail()));
  }

  /** Returns this node, then its peers. */
  Stream<NodeRow> nodeRows() {
    return Stream.concat(Stream.of(ownRow()), snapshot.peers().stream().map(this::row));
  }

  /** Answers {@code health.show} for this node, with all readings. */
  ApiAnswer health() {
    Optional<HealthReport> report = node.report();
    NodeHealth health =
        new NodeHealth(
            info.node().text(),
            state(),
            report.map(HealthReport::score),
            report.map(NodeDocuments::time),
            report.map(own -> NodeHealth.Readings.own(own.readings(), node.findings())),
            report.map(HealthReport::uptimeSeconds),
            node.readOnly()
                .map(ReadOnly::reason)
                .or(() ->
                    new RuleReasons(node, nowMillis)
                        .widespreadProblem()
                        .map(ReasonParts::shortMessage)),
            Optional.of(node.checkErrors()));
    return answerWithExitCode(
        "health.show", health, List.of(HealthState.OK.word(), STARTING).contains(state()));
  }

  /** Answers {@code health.show} with the last report of a peer. */
  ApiAnswer health(Author peer) {
    Optional<PeerView> view = node.board().view(peer, nowMillis);
    Optional<HealthReport> report = view.flatMap(PeerView::peer).flatMap(Peer::report);
    PeerState state = view.map(PeerView::state).orElse(PeerState.SILENT);
    NodeHealth health =
        new NodeHealth(
            node.nameOf(peer),
            state.word(),
            report.map(HealthReport::score),
            report.map(NodeDocuments::time),
            report.map(HealthReport::readings).map(NodeHealth.Readings::ofPeer),
            report.map(HealthReport::uptimeSeconds),
            Optional.empty(),
            Optional.empty());
    return answerWithExitCode(
        "health.show", new PeerHealth(view.map(this::reason), health), state == PeerState.OK);
  }

  private static String time(HealthReport report) {
    return Documents.time(report.time().wallMillis());
  }

  /** Answers {@code why.health}: why this node is unhealthy. */
  HealthExplanation explainHealth(PeerRepairCounts peerRepairs) {
    return new HealthReasons(node, nowMillis, peerRepairs).explain(info.node().text(), state());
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
  private boolean isHealthy() {
    boolean stateOk = node.report().map(report -> report.state() == HealthState.OK).orElse(true);
    return stateOk
        && node.readOnly().isEmpty()
        && snapshot.divergedPeers().isEmpty()
        && !node.continuity(nowMillis).hasDuplicate();
  }

  Senders senders() {
    return new Senders(senders(true), senders(false));
  }

  private List<String> senders(boolean reachable) {
    return snapshot.alertIndex().senders().stream()
        .filter(sender ->
            snapshot.peers().stream()
                .filter(view -> view.state().isReachable() == reachable)
                .flatMap(view -> view.peer().stream())
                .anyMatch(peer -> peer.author().equals(sender)))
        .map(node::nameOf)
        .sorted(NaturalOrder.NAMES)
        .toList();
  }

  private NodeStatus.Swarm swarm() {
    boolean open = node.roster().isOpen();
    return new NodeStatus.Swarm(
        info.swarm(),
        open,
        node.roster().version(),
        Documents.unlessEmpty(open ? OPEN_SWARM : ""),
        Documents.unlessEmpty(open ? "echofield swarm create NAME" : ""));
  }

  private NodeRow ownRow() {
    Optional<String> since =
        snapshot
            .history()
            .of(node.self())
            .filter(period -> !period.state().equals(HealthState.OK.word()))
            .flatMap(period -> Documents.knownTime(period.sinceMillis()));
    // The health report has these values too, but the node's current ones are newer.
    NodeRow.Reported reported =
        new NodeRow.Reported(
            node.report().map(HealthReport::score),
            ledgerHashPrefix(),
            node.ledger().index().advanceAll()
                ? Optional.of(node.ledger().index().openTasks())
                : Optional.empty(),
            Optional.of(node.uptimeSeconds()),
            machineUptimeSeconds(node.self(), node.uptimeSeconds()),
            Optional.empty(),
            Optional.empty(),
            node.report().map(KeyReadings::of));
    return new NodeRow(
        info.node().text(),
        node.self().toString(),
        state(),
        "this node",
        since,
        reported,
        Optional.of(0L),
        Documents.unlessEmpty(node.version()),
        Optional.empty(),
        Optional.empty(),
        profile(node.profile(node.self())),
        new Presence(snapshot).ofSelf(node.self()),
        true);
  }

  private NodeRow row(PeerView view) {
    Optional<Peer> peer = view.peer();
    return new NodeRow(
        snapshot.label(view),
        view.author().map(Author::toString).orElse(""),
        view.state().word(),
        reason(view),
        Documents.knownTime(view.sinceWallMillis()),
        reportedValues(view),
        peer.flatMap(known -> Documents.age(known.lastSeenWallMillis(), nowMillis)),
        peer.map(Peer::version).flatMap(Documents::unlessEmpty),
        view.via().map(node::nameOf),
        // The link on which a carrier arrived says nothing about the station.
        view.isCarried()
            ? Optional.empty()
            : snapshot.history().links().of(view).map(LinkName::text),
        profile(peer.map(Peer::author).flatMap(node::profile)),
        new Presence(snapshot).of(view),
        false);
  }

  /**
   * Returns the reason for a peer's state. A stopped node receives nothing, so it draws no
   * conclusion from a peer's silence.
   */
  private String reason(PeerView view) {
    boolean unknown = !info.live() && view.state() == PeerState.SILENT && view.peer().isPresent();
    return unknown
        ? MessageCatalog.of(Phrase.NO_NEWS.reason())
        : Presence.reason(view, snapshot.alertIndex());
  }

  private NodeRow.Reported reportedValues(PeerView view) {
    Optional<HealthReport> report = view.report();
    return new NodeRow.Reported(
        report.map(HealthReport::score),
        report.map(known -> HexFormat.of().toHexDigits(known.ledgerPrefix()).substring(0, 8)),
        report.map(HealthReport::tasksOpen),
        report.map(HealthReport::uptimeSeconds),
        // A relayed report may be from a later boot than the profile.
        view.via().isPresent()
            ? Optional.empty()
            : view.author()
                .flatMap(peer ->
                    report.flatMap(last -> machineUptimeSeconds(peer, last.uptimeSeconds()))),
        report.isPresent() ? Documents.age(view.reportedWallMillis(), nowMillis) : Optional.empty(),
        report
            .filter(last -> view.isCarried() && last.state() != HealthState.OFFLINE)
            .map(last -> last.state().word()),
        report.map(KeyReadings::of));
  }

  private Optional<Long> machineUptimeSeconds(Author machine, long agentSeconds) {
    return node.profile(machine)
        .map(profile -> profile.machine().startSeconds())
        .filter(start -> start > 0)
        .map(start -> start + agentSeconds);
  }

  private static NodeRow.Profile profile(Optional<NodeProfile> profile) {
    NodeProfile.Machine machine = profile.orElse(NodeProfile.BLANK).machine();
    return new NodeRow.Profile(
        profile.<Map<String, String>>map(NodeProfile::labels).filter(labels -> !labels.isEmpty()),
        profile.map(NodeProfile::dashboardUrl).flatMap(Documents::unlessEmpty),
        profile.map(NodeProfile::remediation).flatMap(Documents::unlessEmpty),
        profile.flatMap(NodeProfile::consent).map(NodeProfile.Consent::accepts),
        profile.map(NodeProfile::needs).filter(words -> !words.isEmpty()),
        Documents.unlessEmpty(machine.system()),
        Optional.of(machine.addresses()).filter(all -> !all.isEmpty()));
  }

  /** Returns the first {@link #FORKS_MAX} logs in which two entries have the same number. */
  private List<NodeStatus.Fork> forks() {
    return node.ledger().logs().values().stream()
        .filter(LogState::isForked)
        .limit(FORKS_MAX)
        .map(log ->
            new NodeStatus.Fork(
                node.nameOf(log.log().author()), log.log().toString(), log.forkedEntryCount()))
        .toList();
  }

  /** Returns the beginning of the ledger hash, once it has been computed. */
  private Optional<String> ledgerHashPrefix() {
    return node.ledger().index().recentHash().map(hash -> hash.hex().substring(0, 8));
  }
}
