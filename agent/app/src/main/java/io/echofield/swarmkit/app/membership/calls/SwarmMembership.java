package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.membership.answers.InvitationRow;
import io.echofield.swarmkit.app.membership.answers.Invited;
import io.echofield.swarmkit.app.membership.answers.KeyRotated;
import io.echofield.swarmkit.app.membership.answers.MemberList;
import io.echofield.swarmkit.app.membership.answers.MemberList.MemberRow;
import io.echofield.swarmkit.app.membership.answers.MemberRemoved;
import io.echofield.swarmkit.app.membership.answers.MemberRemoved.PendingOrder;
import io.echofield.swarmkit.app.membership.answers.OperatorAppointed;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.core.health.HealthReport;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.InternalTasks;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.PeerAbilities;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.security.KeyException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lists, removes and replaces the members of this node's closed swarm. */
public final class SwarmMembership {
  /** Maximum number of members listed in an error message. */
  private static final int NAMES_SHOWN_MAX = 20;

  private final NodeHost agent;

  public SwarmMembership(NodeHost agent) {
    this.agent = agent;
  }

  public MemberList members(Arguments unused) throws AgentException {
    AgentNode node = agent.node();
    ClosedSwarm swarm = Preconditions.requireClosedSwarm(node);
    List<Author> removed =
        node.driver().query(n -> List.copyOf(n.roster().revoked().keySet())).join();
    return new MemberList(
        swarm.title(),
        node.driver().query(n -> members(n, agent.isLive())).join(),
        SwarmInvite.rows(node.admissions().invitations().listOpen(System.currentTimeMillis())),
        removed.stream().map(key -> new MemberList.RemovedKey(key.toString())).toList(),
        BrokerTakeover.unknownMachines(node),
        BrokerTakeover.admitsUnknown(node));
  }

  private static List<MemberRow> members(SwarmNode node, boolean live) {
    long now = System.currentTimeMillis();
    List<MemberRow> rows = new ArrayList<>();
    List<Member> members = new ArrayList<>(node.roster().members());
    members.sort(Comparator.comparing(member -> member.name().text(), NaturalOrder.NAMES));
    for (Member member : members) {

      boolean self = member.author().equals(node.self());
      Optional<PeerView> view = node.board().view(member.author(), now);
      String state =
          self ? ownState(node.report(), live) : view.map(v -> v.state().word()).orElse("silent");
      rows.add(
          new MemberRow(
              member.name().text(),
              member.author().toString(),
              member.hasCapability(Capability.OPERATOR) ? "operator" : "member",
              member.hasAuthority(),
              node.roster().formerName(member.author()).map(NodeId::text),
              state,
              view.flatMap(PeerView::peer)
                  .map(peer -> Math.max(0, now - peer.lastSeenWallMillis())),
              Documents.unlessEmpty(new PeerAbilities(node, member.author()).version()),
              self));
    }
    return rows;
  }

  /** Returns this node's state as {@code node list} shows it. */
  static String ownState(Optional<HealthReport> report, boolean live) {
    return live ? report.map(each -> each.state().word()).orElse("starting") : "stopped";
  }

  public MemberRemoved remove(Arguments arguments) throws AgentException, KeyException {
    AgentNode node = agent.node();
    Preconditions.requireClosedSwarm(node);
    Member member = findMember(node, arguments.text("node"));
    Removal removal = remove(node, member, arguments.flag("stolen"));
    return new MemberRemoved(
        member.name().text(),
        member.author().toString(),
        removal.rosterVersion(),
        removal.withdrawn(),
        member.hasAuthority(),
        arguments.flag("stolen"),
        node.driver().query(n -> waitingOrders(n, member)).join());
  }

  /** Lists a removed operator's waiting tasks for other nodes, and whether each can still run. */
  private static List<PendingOrder> waitingOrders(SwarmNode node, Member removedMember) {
    List<PendingOrder> rows = new ArrayList<>();
    Predicate<TaskView> isWaiting =
        task ->
            task.creator().equals(removedMember.author())
                && task.status() != TaskStatus.RUNNING
                && !task.target().equals(Optional.of(removedMember.author()))
                && !InternalTasks.isInternal(task);
    for (TaskView task :
        removedMember.hasCapability(Capability.OPERATOR)
            ? OpenTasks.find(node, isWaiting)
            : List.<TaskView>of()) {
      boolean refused =
          node.roster().lostMember(removedMember.author()).isEmpty()
              || TransferKind.of(task).isPresent();
      rows.add(
          new PendingOrder(
              task.id().toString(),
              task.body().action().text(),
              task.target().map(node::nameOf).orElse(""),
              !refused));
    }
    return rows;
  }

  /**
   * The result of removing a member.
   *
   * @param withdrawn the withdrawn invitations, which other machines may have been about to use
   */
  private record Removal(long rosterVersion, List<InvitationRow> withdrawn) {}

  /**
   * Removes a member, and withdraws the invitations that it has used or could use: it may know
   * their secret.
   */
  private static Removal remove(AgentNode node, Member member, boolean stolen)
      throws AgentException, KeyException {
    boolean self =
        member.author().equals(node.identity().signer().author())
            || member.name().equals(node.settings().nodeId());
    if (self) {
      throw new AgentException(
          Exit.DENIED,
          "this node cannot remove itself",
          "let another member take over first: echofield swarm backup FILE, then there: echofield"
              + " swarm recover FILE");
    }
    // Rejecting the member's later entries would not stop a thief who has the authority key.
    boolean lost = member.hasAuthority() && !stolen;
    var _ = node.authority().signer();
    if (lost && node.driver().query(n -> hasNoDataOn(n, member)).join()) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          ("this node has not reached any member yet, so it cannot keep the shared settings"
                  + " and orders of %s")
              .formatted(member.name()),
          "wait until echofield node list shows a member, or add --stolen to discard them");
    }
    long version = node.authority().remove(member.author(), lost);
    List<Invitation> withdrawn =
        node.admissions()
            .invitations()
            .withdraw(
                each ->
                    each.joinedNodes().contains(member.author())
                        || each.node().equals(Optional.of(member.name())),
                System.currentTimeMillis());
    node.broker().ifPresent(BrokerHost::refreshAccess);
    return new Removal(version, SwarmInvite.rows(withdrawn));
  }

  private static boolean hasNoDataOn(SwarmNode node, Member member) {
    return node.board().peers().isEmpty() && !node.ledger().hasLogOf(member.author());
  }

  public Invited replace(Arguments arguments) throws AgentException, KeyException {
    AgentNode node = agent.node();
    Preconditions.requireClosedSwarm(node);
    Member old = findMember(node, arguments.text("old"));
    NodeId name = Preconditions.parseNodeName(arguments.text("new"));
    var _ = node.authority().signer();
    if (node.authority().findConflictingKey(name, old.author()).isPresent()) {
      throw new IllegalArgumentException(name + " is already a member; choose another name");
    }
    node.admissions().invitations().requireCapacity(System.currentTimeMillis());
    Removal removal = remove(node, old, false);
    List<TaskView> tasks = node.driver().query(n -> OpenTasks.targetedAt(n, old)).join();
    Map<TaskId, TaskId> moved = OpenTasks.add(node.driver(), tasks, Optional.of(name));
    for (TaskId oldId : moved.keySet()) {
      node.driver().command(new Command.CancelTask(oldId.key(), "moved to " + name)).join();
    }
    Invited.Replacement replacement =
        new Invited.Replacement(old.name().text(), moved.size(), removal.withdrawn());
    return new SwarmInvite(agent).invite(Optional.of(name), 1, Optional.of(replacement));
  }

  /** Makes a member an operator. */
  public OperatorAppointed appointOperator(Arguments arguments)
      throws AgentException, KeyException {
    AgentNode node = agent.node();
    Preconditions.requireClosedSwarm(node);
    var _ = node.authority().signer();
    Member member = findMember(node, arguments.text("node"));
    node.authority().appointOperator(member);
    return new OperatorAppointed(
        member.name().text(),
        member.author().toString(),
        member.hasCapability(Capability.OPERATOR),
        node.settings().remediation().sharing().scripts());
  }

  public KeyRotated rotate(Arguments unused) throws AgentException, KeyException {
    AgentNode node = agent.node();
    Preconditions.requireClosedSwarm(node);
    long version = node.authority().rotateKey();
    node.broker().ifPresent(BrokerHost::refreshAccess);
    return new KeyRotated(version);
  }

  /** Finds a member by its name or a prefix of its key. */
  private static Member findMember(AgentNode node, String given) {
    String nameOrKey = given.toLowerCase(Locale.ROOT);
    List<Member> members = node.driver().query(n -> n.roster().members()).join();
    List<Member> found =
        members.stream()
            .filter(each ->
                each.name().text().equals(nameOrKey) || matchesKeyPrefix(each.author(), nameOrKey))
            .toList();
    if (found.size() != 1) {
      String known =
          members.size() > NAMES_SHOWN_MAX
              ? "see: echofield swarm members"
              : members.stream()
                  .map(each -> each.name().text())
                  .collect(Collectors.joining(", ", "members: ", ""));
      throw new IllegalArgumentException(
          "there is no member \"%s\"; %s".formatted(nameOrKey, known));
    }
    return found.getFirst();
  }

  private static boolean matchesKeyPrefix(Author author, String nameOrKey) {
    return nameOrKey.length() >= 8 && author.toString().startsWith(nameOrKey);
  }
}
