package io.echofield.swarmkit.app.membership.calls;

import static java.util.stream.Collectors.joining;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.answers.FormerSwarm;
import io.echofield.swarmkit.app.membership.answers.SwarmLeft;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.links.StoredLink;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.security.KeyException;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Lets a node leave its closed swarm, either for an open one or to join another. The last member
 * thereby dissolves the swarm.
 */
public final class SwarmLeave {
  private final NodeHost agent;

  public SwarmLeave(NodeHost agent) {
    this.agent = agent;
  }

  /** Moves the node to an open swarm. With {@code dry_run}, only describes the effect. */
  public SwarmLeft leave(Arguments arguments) throws AgentException, KeyException {
    AgentNode before = agent.node();
    var _ = Preconditions.requireClosedSwarm(before);
    String name = before.settings().nodeId().text();
    FormerSwarm left = describeDeparture(before, arguments.flag("abandon")).orElseThrow();
    if (arguments.flag("dry_run")) {
      return new SwarmLeft(name, left, Optional.empty());
    }
    StoredSettings oldSettings = StoredSettings.read(new NodeFolders(agent.configured().dataDir()));
    StoredSettings newSettings =
        new StoredSettings(
            Optional.of(before.settings().nodeId()),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            List.of(),
            oldSettings.inboxes());
    return new SwarmLeft(
        name, left, Optional.of(SwarmMove.moveNode(agent, before, newSettings::write)));
  }

  /** Returns whether the node belongs or belonged to a closed swarm other than {@code next}. */
  static boolean isInOtherSwarm(AgentNode node, SwarmId next) {
    return node.closedSwarm().isPresent() && !node.identity().swarm().swarmId().equals(next);
  }

  /**
   * Returns the settings without the links to the swarm that a node leaves.
   *
   * @param shouldKeep tests whether a link address also leads to the new swarm
   */
  static StoredSettings withoutLinks(StoredSettings oldSettings, Predicate<String> shouldKeep) {
    List<String> links =
        oldSettings.links().stream()
            .filter(link -> shouldKeep.test(new StoredLink(link).address()))
            .toList();
    return oldSettings.withOnlyLinks(links);
  }

  /**
   * Describes the swarm that the node leaves and the command that the remaining members must run;
   * empty for an open swarm. Call before the node moves.
   *
   * @param mayAbandon whether the user accepts that the swarm loses its only authority key
   * @throws AgentException if the node holds the only authority key, so the swarm could never add
   *     or remove a machine again
   */
  static Optional<FormerSwarm> describeDeparture(AgentNode node, boolean mayAbandon)
      throws AgentException, KeyException {
    if (node.closedSwarm().isEmpty()) {
      return Optional.empty();
    }
    String title = node.closedSwarm().get().title();
    List<Member> others = node.authority().wasRemoved() ? List.of() : otherMembers(node);
    List<Member> operators = others.stream().filter(Member::hasAuthority).toList();
    if (!others.isEmpty() && operators.isEmpty() && node.authority().hasKey()) {
      if (mayAbandon) {
        return Optional.of(
            new FormerSwarm(
                title, Optional.empty(), Optional.empty(), false, Optional.of(names(others))));
      }
      throw new AgentException(
          Exit.DENIED,
          "only this machine can change the members of \"%s\", which still has: %s"
              .formatted(title, names(others)),
          "let one of them take over first: echofield swarm backup FILE, then there: echofield"
              + " swarm recover FILE; or, to give up the swarm, type at a terminal, without --yes: echofield swarm leave");
    }
    // A member that has just joined may know no other yet.
    boolean dissolved =
        others.isEmpty() && node.authority().hasKey() && !node.authority().wasRemoved();
    if (dissolved || node.authority().wasRemoved()) {
      return Optional.of(
          new FormerSwarm(title, Optional.empty(), Optional.empty(), dissolved, Optional.empty()));
    }
    // The name would also match this node in its next swarm, which may have the same title and
    // base.
    String command = "echofield swarm remove " + node.identity().signer().author();
    return Optional.of(
        new FormerSwarm(
            title, Optional.of(names(operators)), Optional.of(command), false, Optional.empty()));
  }

  private static List<Member> otherMembers(AgentNode node) {
    return node.driver()
        .query(n ->
            n.roster().members().stream()
                .filter(member -> !member.author().equals(n.self()))
                .toList())
        .join();
  }

  private static String names(List<Member> members) {
    return members.stream()
        .map(member -> member.name().text())
        .sorted(NaturalOrder.NAMES)
        .collect(joining(", "));
  }
}
