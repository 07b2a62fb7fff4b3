package io.echofield.swarmkit.api;

import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.NaturalOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds nodes by name or key, and tasks by the first digits of their ID. Called on the driver
 * thread.
 */
public final class Lookup {
  private static final Pattern TASK_PREFIX = Pattern.compile("[0-9a-f]{4,32}");
  private static final int KEY_DIGITS = 2 * TaskKey.BYTES;

  /**
   * Maximum number of tasks returned for an ID prefix. Two prove that the prefix is ambiguous; a
   * few more show how many match.
   */
  private static final int MATCHES_MAX = 8;

  private final SwarmNode node;

  public Lookup(SwarmNode node) {
    this.node = node;
  }

  /**
   * Finds the task whose ID begins with these digits.
   *
   * @throws CallRefusal if no task or more than one task matches
   */
  public TaskView task(String input) {
    String prefix = input.toLowerCase(Locale.ROOT);
    if (!TASK_PREFIX.matcher(prefix).matches()) {
      throw new IllegalArgumentException(
          "a task ID must be 4 to 32 hex digits, but was \"" + prefix + "\"");
    }
    List<TaskView> found = tasks(prefix);
    if (found.isEmpty()) {
      throw new CallRefusal(
          Exit.FAILED,
          "no task " + prefix + " in this ledger",
          node.ledger().floor().exists()
              ? "echofield task list; old tasks are only in the archive on " + archiveHosts()
              : "echofield task list");
    } else if (found.size() > 1) {
      throw new CallRefusal(
          Exit.USAGE, found.size() + " tasks begin with " + prefix, "type more digits");
    }
    return found.getFirst();
  }

  private String archiveHosts() {
    List<String> names = NodeNames.authorityHolders(node);
    return names.size() > 1 ? String.join(" or ", names) : "the base";
  }

  /** Returns the first few tasks whose IDs begin with these lower-case hex digits. */
  public List<TaskView> tasks(String prefix) {
    List<TaskView> found = new ArrayList<>();
    String digits = prefix.substring(0, Math.min(prefix.length(), KEY_DIGITS));
    for (TaskKey key : node.ledger().reader().tasksByHexPrefix(digits, MATCHES_MAX)) {
      node.ledger()
          .task(key)
          .filter(view -> view.id().toString().startsWith(prefix))
          .ifPresent(found::add);
    }
    return found;
  }

  /** Returns all known nodes, including this node and removed members. */
  public Stream<Author> allNodes() {
    SortedSet<Author> all = new TreeSet<>(node.roster().revoked().keySet());
    node.roster().members().forEach(member -> all.add(member.author()));
    node.board().peers().forEach(peer -> all.add(peer.author()));
    all.add(node.self());
    return all.stream();
  }

  /** Returns the key IDs of all nodes that have this name or key, ignoring case. */
  public Set<String> keys(String name) {
    return allNodes()
        .filter(author -> node.nameOf(author).equalsIgnoreCase(name) || isKey(author, name))
        .map(Author::toString)
        .collect(Collectors.toSet());
  }

  private static boolean isKey(Author author, String input) {
    return author.toString().equalsIgnoreCase(input);
  }

  /**
   * Finds the node with this name or key, ignoring case.
   *
   * @throws IllegalArgumentException if no node or more than one node matches
   */
  public Author node(String name, NodeId ownName) {
    if (ownName.text().equalsIgnoreCase(name)) {
      return node.self();
    }
    SortedSet<Author> found = new TreeSet<>();
    SortedSet<String> known = new TreeSet<>(NaturalOrder.NAMES);
    known.add(ownName.text());
    for (Member member : node.roster().members()) {
      known.add(member.name().text());
      if (member.name().text().equalsIgnoreCase(name)) {
        found.add(member.author());
      }
    }
    for (PeerView view : node.board().views(System.currentTimeMillis())) {
      Optional<Peer> peer = view.peer();
      peer.ifPresent(p -> known.add(p.name()));
      peer.filter(p -> p.name().equalsIgnoreCase(name) || isKey(p.author(), name))
          .ifPresent(p -> found.add(p.author()));
    }
    if (found.isEmpty()) {
      throw new IllegalArgumentException(
          "there is no node \"" + name + "\"; known: " + String.join(", ", known));
    } else if (found.size() > 1) {
      throw new IllegalArgumentException(
          "several nodes are called \"" + name + "\": use the key from echofield node list");
    }
    return found.first();
  }
}
