package io.echofield.swarmkit.api.problem;

import io.echofield.swarmkit.api.AgentInfo;
import io.echofield.swarmkit.api.NodeNames;
import io.echofield.swarmkit.core.alert.Acknowledgement;
import io.echofield.swarmkit.core.alert.AlertIndex;
import io.echofield.swarmkit.core.alert.AlertedMachine;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/** A node's state at one moment, for one answer. Used on the driver thread. */
public final class NodeSnapshot {
  private final SwarmNode node;
  private final AgentInfo info;
  private final List<LinkStatus> links;
  private final FleetHistory history;
  private final List<PeerView> peers;
  private final NodeNames names;
  private final long nowMillis;

  /**
   * Creates an instance.
   *
   * @param links the statuses of the running links
   * @param peers all other nodes, sorted by name
   */
  public NodeSnapshot(
      SwarmNode node,
      AgentInfo info,
      List<LinkStatus> links,
      FleetHistory history,
      List<PeerView> peers,
      NodeNames names,
      long nowMillis) {
    this.node = node;
    this.info = info;
    this.links = links;
    this.history = history;
    this.peers = peers;
    this.names = names;
    this.nowMillis = nowMillis;
  }

  public SwarmNode node() {
    return node;
  }

  public AgentInfo info() {
    return info;
  }

  public List<LinkStatus> links() {
    return links;
  }

  public FleetHistory history() {
    return history;
  }

  public List<PeerView> peers() {
    return peers;
  }

  public NodeNames names() {
    return names;
  }

  public long nowMillis() {
    return nowMillis;
  }

  /** Takes a snapshot and records state changes in the fleet history. */
  public static NodeSnapshot of(
      SwarmNode node,
      AgentInfo info,
      List<LinkStatus> links,
      FleetHistory history,
      long nowMillis) {
    var _ = history.alertIndex().catchUp(node);
    List<PeerView> peers = history.update(node, links, nowMillis);
    return new NodeSnapshot(node, info, links, history, peers, new NodeNames(node), nowMillis);
  }

  public AlertIndex alertIndex() {
    return history.alertIndex();
  }

  /** Returns a problem's acknowledgement, if it applies and the problem has not worsened since. */
  public Optional<Acknowledgement> acknowledgement(
      Problem.Machine machine, String subject, HealthState level) {
    return alertIndex().findAcknowledged(node, machine.id(), subject, level, nowMillis);
  }

  public Problem.Machine self() {
    return new Problem.Machine(node.self(), info.node().text(), info.node().text());
  }

  public Problem.Machine machine(Author author) {
    return author.equals(node.self())
        ? self()
        : new Problem.Machine(author, names.forJson(author), names.forCommand(author));
  }

  public Problem.Machine machine(PeerView view) {
    return new Problem.Machine(AlertedMachine.idOf(view), label(view), names.forCommand(view));
  }

  /** Returns a peer's name, with the beginning of its key if this node has the same name. */
  public String label(PeerView view) {
    return view.peer()
        .filter(peer -> view.label().equals(info.node().text()))
        .map(peer -> view.label() + " (key " + peer.author().brief() + "..)")
        .orElse(view.label());
  }

  /** Returns the reachable nodes whose ledgers remain different. */
  public List<PeerView> divergedPeers() {
    // A hash that is still being computed cannot be compared.
    if (!info.live() || !node.canCompareLedgers() || !node.ledger().index().isHashCheap()) {
      return List.of();
    }
    String own = node.ledger().index().hash().hex().substring(0, 16);
    return peers.stream()
        // Skip relayed reports, which may be a minute old.
        .filter(view -> view.via().isEmpty() && view.state().isReachable())
        .filter(node::hasReportedSinceChange)
        .filter(view ->
            view.report()
                .filter(report -> !HexFormat.of().toHexDigits(report.ledgerPrefix()).equals(own))
                .isPresent())
        .toList();
  }
}
