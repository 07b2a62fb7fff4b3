package io.echofield.swarmkit.broker.embed;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.partitioningBy;

import io.echofield.swarmkit.broker.BrokerAccess;
import io.echofield.swarmkit.broker.BrokerAccess.Invited;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.broker.BrokerAccounts;
import io.echofield.swarmkit.broker.embed.Account.Kind;
import io.echofield.swarmkit.broker.embed.ConnectingClient.Origin;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.security.MemberPassword;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds the accounts in a {@link BrokerAccess} by their credentials. Immutable. */
final class AccessTable {
  /**
   * The credential of a client that was admitted without a valid password. Such a client is never
   * treated as a member.
   */
  private static final String UNVERIFIED_CREDENTIAL =
      digest(new Invited(Optional.empty(), Bytes.EMPTY));

  private final BrokerAccess access;
  private final List<Bytes> ownPins;

  /** Invitations, partitioned into open (true) and ended (false). */
  private final Map<Boolean, List<Invited>> invitationsByIsOpen;

  /** Tool accounts by user name. */
  private final Map<String, Tool> toolByName = new HashMap<>();

  private record Tool(ToolAccount rights, Account account) {}

  /**
   * @param ownPins the pins of the broker's keys, for which members sign their passwords; empty
   *     without a TLS listener
   */
  AccessTable(BrokerAccess access, List<Bytes> ownPins) {
    this.access = access;
    this.ownPins = ownPins;
    this.invitationsByIsOpen =
        access.invited().stream().collect(partitioningBy(one -> one.over().isEmpty()));
    for (ToolAccount tool : access.tools()) {
      String credential =
          digest(String.join("\n", tool.passwordHash().hex(), "" + tool.read(), "" + tool.write()));
      toolByName.put(tool.name(), new Tool(tool, new Account(Kind.TOOL, tool.name(), credential)));
    }
  }

  /**
   * Whether the table has membership information. Returns false for a closed swarm whose members
   * are not known yet. Such a table lists the broker's own node, and does not mean that the others
   * were removed.
   */
  boolean isMembershipKnown() {
    return !access.awaitsRoster();
  }

  /** Returns the tool with this name and password. */
  Optional<Account> authenticateTool(String userName, Bytes password) {
    Bytes hash = Bytes.copyOf(SwarmHash.sha256().digest(password.toArray()));
    return Optional.ofNullable(toolByName.get(userName))
        .filter(tool -> constantTimeEquals(tool.rights().passwordHash(), hash))
        .map(Tool::account);
  }

  /** Returns the node or invited machine with this name and password. */
  Optional<Account> authenticateNode(NodeId node, Bytes password, Origin origin) {
    boolean known = access.open() || access.members().containsKey(node);
    if (known && isPasswordOfNode(node, password, origin)) {
      return Optional.of(new Account(Kind.NODE, node.text(), credentialOf(node)));
    }
    return findInvitation(true, node, password, origin)
        .map(one -> new Account(Kind.INVITED, node.text(), digest(one)));
  }

  /** Returns why formerly valid credentials are now refused; empty if they were never valid. */
  Optional<String> refusalReason(NodeId node, Bytes password, Origin origin) {
    String text = new String(password.toArray(), US_ASCII);
    boolean removed =
        access.removed().stream()
            .filter(former -> former.node().equals(node))
            .anyMatch(former -> isSignedPassword(former.publicKey(), node, text));
    return removed
        ? Optional.of(BrokerAccess.REMOVED)
        : findInvitation(false, node, password, origin).map(Invited::over);
  }

  private boolean isSignedPassword(Bytes publicKey, NodeId node, String password) {
    return ownPins.stream().anyMatch(pin -> MemberPassword.isValid(publicKey, pin, node, password));
  }

  private Optional<Invited> findInvitation(
      boolean open, NodeId node, Bytes password, Origin origin) {
    // An invitation's password is derived from its secret alone, so it must not cross a network
    // unencrypted.
    return origin == Origin.PLAIN_NETWORK
        ? Optional.empty()
        : invitationsByIsOpen.get(open).stream()
            .filter(one -> appliesTo(one, node))
            .filter(one ->
                one.accountKey().isEmpty()
                    ? origin == Origin.TLS && !wasRemoved(node)
                    : isDerivedPassword(one.accountKey(), node, password))
            .findFirst();
  }

  /** Whether an account was admitted without a valid password. */
  static boolean isUnverified(Account account) {
    return account.credential().equals(UNVERIFIED_CREDENTIAL);
  }

  private boolean wasRemoved(NodeId node) {
    return access.removed().stream().anyMatch(former -> former.node().equals(node));
  }

  /** Whether an account that was admitted under this or an earlier table is still valid. */
  boolean isValid(Account account) {
    return switch (account.kind()) {
      case ANONYMOUS -> true;
      case TOOL ->
          Optional.ofNullable(toolByName.get(account.name()))
              .filter(tool -> tool.account().equals(account))
              .isPresent();
      case NODE ->
          hasMember(account.name())
              && credentialOf(new NodeId(account.name())).equals(account.credential());
      // Joining ends the invitation, but the answer must still arrive over this connection.
      case INVITED ->
          isUnverified(account)
              ? isInvited(account) && !wasRemoved(new NodeId(account.name()))
              : hasMember(account.name()) || isInvited(account);
    };
  }

  /** Whether the name belongs to a member, or in an open swarm could belong to a node. */
  boolean hasMember(String name) {
    return NodeId.isLegal(name)
        && (access.open() || access.members().containsKey(new NodeId(name)));
  }

  /** Whether an invitation names this node. */
  boolean hasInvitationFor(String name) {
    return invitationsByIsOpen.get(true).stream()
        .anyMatch(one -> one.node().map(NodeId::text).filter(name::equals).isPresent());
  }

  boolean hasTool(String name) {
    return toolByName.containsKey(name);
  }

  boolean mayToolRead(String name, String filter) {
    return hasTool(name) && TopicFilters.coversAny(toolByName.get(name).rights().read(), filter);
  }

  boolean mayToolWrite(String name, String topic) {
    return hasTool(name) && TopicFilters.coversAny(toolByName.get(name).rights().write(), topic);
  }

  boolean isWritingTool(String name) {
    return hasTool(name) && !toolByName.get(name).rights().write().isEmpty();
  }

  boolean mayAnyToolWrite(String topic) {
    return toolByName.keySet().stream().anyMatch(name -> mayToolWrite(name, topic));
  }

  private boolean isPasswordOfNode(NodeId node, Bytes password, Origin origin) {
    if (access.open() || origin != Origin.TLS) {
      return isDerivedPassword(access.accountKey(), node, password);
    }
    return isSignedPassword(
        access.members().get(node), node, new String(password.toArray(), US_ASCII));
  }

  private boolean isInvited(Account account) {
    return invitationsByIsOpen.get(true).stream()
        .filter(one -> appliesTo(one, new NodeId(account.name())))
        .anyMatch(one -> digest(one).equals(account.credential()));
  }

  private boolean appliesTo(Invited invited, NodeId node) {
    return invited.node().map(node::equals).orElse(!access.members().containsKey(node));
  }

  /**
   * Returns a node's credential, which in a closed swarm is the same for its signed and its derived
   * password.
   */
  private String credentialOf(NodeId node) {
    return access.open() ? "open" : access.members().get(node).hex();
  }

  private static boolean isDerivedPassword(Bytes accountKey, NodeId node, Bytes password) {
    String expected = BrokerAccounts.password(accountKey, node);
    return constantTimeEquals(Bytes.copyOf(expected.getBytes(US_ASCII)), password);
  }

  /** Compares in constant time. */
  private static boolean constantTimeEquals(Bytes expected, Bytes given) {
    return MessageDigest.isEqual(expected.toArray(), given.toArray());
  }

  private static String digest(Invited invited) {
    return digest("invitation " + invited.accountKey().hex());
  }

  private static String digest(String text) {
    return Bytes.copyOf(SwarmHash.sha256().digest(text.getBytes(UTF_8))).hex();
  }
}
