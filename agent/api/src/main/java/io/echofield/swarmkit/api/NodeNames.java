package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Formats node names for one answer, adding a key prefix if several nodes share a name. Confined to
 * the driver thread.
 */
public final class NodeNames {
  private final Author self;
  private final Function<Author, String> nameOf;

  /** How many known nodes have each name. */
  private final Map<String, Integer> countByName = new TreeMap<>();

  public NodeNames(SwarmNode node) {
    this(node.self(), node.board().peers().stream().map(Peer::author).toList(), node::nameOf);
  }

  /** Creates an instance. {@code nameOf} must return the key ID of a node whose name is unknown. */
  public NodeNames(Author self, Collection<Author> peers, Function<Author, String> nameOf) {
    this.self = self;
    this.nameOf = nameOf;
    countByName.put(nameOf.apply(self), 1);
    peers.forEach(peer -> countByName.merge(nameOf.apply(peer), 1, Integer::sum));
  }

  /** Returns the names of the swarm's operators, in the order of the roster. */
  public static Stream<String> operators(SwarmNode node) {
    return node.roster().members().stream()
        .filter(member -> member.hasCapability(Capability.OPERATOR))
        .map(member -> member.name().text());
  }

  /** Returns the nodes that hold the authority key, joined by "or"; empty if this node holds it. */
  public static String authorities(SwarmNode node) {
    return node.roster().isBase(node.self()) ? "" : String.join(" or ", authorityHolders(node));
  }

  /** Returns the names of the members that have the authority's key. */
  static List<String> authorityHolders(SwarmNode node) {
    return node.roster().members().stream()
        .filter(Member::hasAuthority)
        .map(member -> member.name().text())
        .sorted(NaturalOrder.NAMES)
        .toList();
  }

  /** Returns a node's name for use in a message. */
  public String of(Author author) {
    return nameOf.apply(author).equals(author.toString())
        ? "an unknown node (key " + author.brief() + "..)"
        : forJson(author);
  }

  /** Returns a node's name for a JSON field; a node without a known name has its key there. */
  public String forJson(Author author) {
    String name = nameOf.apply(author);
    return isUnique(author, name) ? name : name + " (key " + author.brief() + "..)";
  }

  /**
   * Returns a node's name for a command that people copy into a shell: its key if the name is not
   * unique, or is not legal. Peers choose their names themselves, so one might contain a command.
   */
  public String forCommand(Author author) {
    String name = nameOf.apply(author);
    return isUnique(author, name) && NodeId.isLegal(name) ? name : author.toString();
  }

  /** As {@link #forCommand(Author)}; a node that only the configuration names has no key yet. */
  public String forCommand(PeerView view) {
    return view.author().map(this::forCommand).orElse(view.label());
  }

  private boolean isUnique(Author author, String name) {
    return author.equals(self) || countByName.getOrDefault(name, 1) == 1;
  }
}
