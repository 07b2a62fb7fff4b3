package io.echofield.swarmkit.broker;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The accounts that may log in to the node's own broker.
 *
 * <p>Immutable: a new table replaces the previous one as a whole. {@link #toString} contains no
 * secrets.
 *
 * @param accountKey secret for the {@link BrokerAccounts} passwords on the plain listener
 * @param members in a closed swarm, the public key of each member, 32 bytes; empty in an open swarm
 * @param open in an open swarm, any node name may log in with its {@link BrokerAccounts} password
 * @param invited machines that have an invitation to the swarm
 * @param tools accounts of programs that are not nodes
 * @param removed former members; the broker refuses them with {@link #REMOVED}
 * @param awaitsRoster whether the members are not known yet, so that the broker must keep the
 *     sessions and retained messages of unlisted nodes
 */
public record BrokerAccess(
    Bytes accountKey,
    SortedMap<NodeId, Bytes> members,
    boolean open,
    List<Invited> invited,
    List<ToolAccount> tools,
    List<Removed> removed,
    boolean awaitsRoster) {
  /** The reason that the broker sends when it refuses a former member. */
  public static final String REMOVED = "this machine was removed from the swarm";

  /** The name of the agent's own tool account. No user-created account can have it. */
  public static final String AGENT_ACCOUNT = "-agent";

  public BrokerAccess {
    removed = List.copyOf(removed);
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
    invited = List.copyOf(invited);
    tools = List.copyOf(tools);
  }

  /**
   * Returns the access table of an open swarm with no tool accounts: any node that knows the
   * account key may log in.
   */
  public static BrokerAccess open(Bytes accountKey) {
    return new BrokerAccess(
        accountKey, new TreeMap<>(), true, List.of(), List.of(), List.of(), false);
  }

  /** The name and public key of a former member. */
  public record Removed(NodeId node, Bytes publicKey) {}

  /**
   * A machine that may log in to join the swarm, or one whose invitation is no longer valid. It
   * uses its future node name and the {@link BrokerAccounts} password for that name.
   *
   * @param node the invited node's name; empty to allow any unused name
   * @param accountKey the secret of this invitation, never that of the swarm; if it is empty, any
   *     password is accepted over TLS, for a node that does not know its swarm's members yet
   * @param over why the invitation is no longer valid, as sent to the machine; empty if it is valid
   */
  public record Invited(Optional<NodeId> node, Bytes accountKey, String over) {
    /** Creates the account for a valid invitation. */
    public Invited(Optional<NodeId> node, Bytes accountKey) {
      this(node, accountKey, "");
    }

    @Override
    public String toString() {
      return "invited " + node.map(NodeId::text).orElse("any name");
    }
  }

  /**
   * The account of a program that is not a node. {@link ToolRules} defines which names and filters
   * are allowed.
   *
   * @param name its user name
   * @param passwordHash SHA-256 of a random password with at least 128 bits, which needs no slow
   *     hash
   * @param read topic filters that it may subscribe to; narrower filters are allowed too
   * @param write topic filters that it may publish to, also with its will
   */
  public record ToolAccount(
      String name, Bytes passwordHash, List<String> read, List<String> write) {
    public ToolAccount {
      read = List.copyOf(read);
      write = List.copyOf(write);
    }

    @Override
    public String toString() {
      return "tool " + name + " read " + read + " write " + write;
    }
  }

  @Override
  public String toString() {
    return (open ? "open swarm" : "members " + members.keySet()) + ", " + invited + ", " + tools;
  }
}
