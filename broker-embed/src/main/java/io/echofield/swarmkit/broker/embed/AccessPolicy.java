package io.echofield.swarmkit.broker.embed;

import io.echofield.swarmkit.broker.AlertTopics;
import io.echofield.swarmkit.broker.BrokerSettings.Anonymous;
import io.echofield.swarmkit.broker.embed.Account.Kind;
import io.echofield.swarmkit.broker.embed.Admission.Admitted;
import io.echofield.swarmkit.broker.embed.Admission.Refusal;
import io.echofield.swarmkit.broker.embed.Admission.Refused;
import io.echofield.swarmkit.broker.embed.ConnectingClient.Origin;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.wire.HealthJson;
import java.util.Optional;
import java.util.Set;

/**
 * Decides who may connect, publish and subscribe. Denies everything that is not explicitly allowed.
 *
 * <p>Nodes write their own topics ({@link NodeTopics}) and alerts ({@link AlertTopics}), read all
 * topics of the swarm, and may publish the health of other members as their gateway. Tools read and
 * write what their account allows, but never write below the swarm's root. A client without a user
 * name, if admitted at all, reads {@code <root>/health/#} on the plain listener from loopback. The
 * rule for a publish also applies to a will. Thread-safe; {@link #replaceTable} applies to the next
 * packet.
 */
final class AccessPolicy {
  /** Length of a member's password over TLS (K-10). */
  private static final int MEMBER_PASSWORD_CHARACTERS = 86;

  private final NodeTopics topics;
  private final Anonymous anonymous;
  private volatile AccessTable table;

  AccessPolicy(NodeTopics topics, Anonymous anonymous, AccessTable table) {
    this.topics = topics;
    this.anonymous = anonymous;
    this.table = table;
  }

  void replaceTable(AccessTable next) {
    table = next;
  }

  /**
   * Returns the client ID, with a prefix unless the client is a node. An overlong ID is returned
   * unchanged.
   */
  String markedClientId(String clientId, Optional<String> userName, Optional<Bytes> password) {
    if (clientId.length() > BrokerLimits.CLIENT_ID_CHARACTERS_MAX) {
      return clientId;
    }
    if (userName.isEmpty()) {
      return ClientIds.ofAnonymous(clientId);
    }
    return table
        .authenticateTool(userName.get(), password.orElse(Bytes.EMPTY))
        .map(tool -> ClientIds.ofTool(tool.name(), clientId))
        .orElse(clientId);
  }

  Admission admit(ConnectingClient applicant) {
    Optional<Account> found = accountOf(applicant);
    if (found.isEmpty()) {
      return new Refused(
          Refusal.CREDENTIALS,
          applicant.userName().isPresent()
              ? refusalReason(applicant).orElse("user name or password is wrong")
              : "a user name is needed here");
    }
    Account account = found.get();
    int keepAlive = applicant.keepAliveSeconds();
    boolean bounded = keepAlive >= 1 && keepAlive <= BrokerLimits.KEEP_ALIVE_SECONDS_MAX;
    if (!bounded && account.kind() != Kind.TOOL) {
      return new Refused(
          Refusal.RIGHTS, "keep-alive must be 1 to " + BrokerLimits.KEEP_ALIVE_SECONDS_MAX + " s");
    }
    if (!ClientIds.isAllowedFor(account, applicant.clientId())) {
      return new Refused(Refusal.CLIENT_ID, clientIdRule(account));
    }
    if (applicant.willTopic().filter(will -> !mayPublish(account, will)).isPresent()) {
      return new Refused(Refusal.RIGHTS, "not authorised to publish to the will topic");
    }
    return new Admitted(account);
  }

  /**
   * Whether a client was admitted without a valid password (K-22), or was refused although its
   * password has the form of a member's. It may have joined after this node's backup.
   */
  boolean isUnknownMachine(ConnectingClient applicant, Admission admission) {
    return switch (admission) {
      case Admitted(var account) -> AccessTable.isUnverified(account);
      case Refused(var refusal, _) ->
          refusal == Refusal.CREDENTIALS
              && applicant.origin() == Origin.TLS
              && applicant.userName().filter(NodeId::isLegal).isPresent()
              && applicant.password().orElse(Bytes.EMPTY).size() == MEMBER_PASSWORD_CHARACTERS
              && refusalReason(applicant).isEmpty();
    };
  }

  boolean mayPublish(Account account, String topic) {
    AccessTable currentTable = table;
    if (!currentTable.isValid(account)) {
      return false;
    }
    if (topics.contains(topic)) {
      return account.isNode()
          && (topics.isShared(topic)
              || topics.writerOf(topic).filter(account.name()::equals).isPresent());
    }
    return account.kind() == Kind.TOOL
        ? currentTable.mayToolWrite(account.name(), topic)
        : account.kind() == Kind.NODE && AlertTopics.contains(topic);
  }

  /**
   * Whether a node may publish the health of another member as its gateway. The document must name
   * the gateway, and must not look like the will of that member. An empty payload deletes it.
   */
  boolean mayRelayHealth(Account account, String topic, Bytes payload) {
    AccessTable currentTable = table;
    Optional<String> subject = topics.isHealth(topic) ? topics.writerOf(topic) : Optional.empty();
    return account.kind() == Kind.NODE
        && currentTable.isValid(account)
        && subject.filter(currentTable::hasMember).isPresent()
        && (payload.isEmpty()
            || HealthJson.via(payload)
                .filter(health -> health.via().text().equals(account.name()))
                .filter(health -> health.node().text().equals(subject.get()))
                .filter(health -> !health.offline() || health.session() == 0)
                .isPresent());
  }

  Optional<Account> authenticateTool(String userName, Bytes password) {
    return table.authenticateTool(userName, password);
  }

  boolean isSwarmTopic(String topic) {
    return topics.contains(topic);
  }

  boolean isTransferPacket(String topic) {
    return topics.isTransferPacket(topic);
  }

  boolean maySubscribe(Account account, String filter) {
    AccessTable currentTable = table;
    return currentTable.isValid(account)
        && switch (account.kind()) {
          case NODE, INVITED -> topics.contains(filter);
          case TOOL -> currentTable.mayToolRead(account.name(), filter);
          case ANONYMOUS -> topics.isHealth(filter);
        };
  }

  /** Whether a tool may write, but not watch the health of the swarm. */
  boolean isDevice(Account tool) {
    return table.isWritingTool(tool.name()) && !maySubscribe(tool, topics.allHealth());
  }

  /** Whether an account that was admitted earlier still exists. */
  boolean isValid(Account account) {
    return table.isValid(account);
  }

  /** Whether a stored session belongs to an existing account. */
  boolean shouldKeepSession(String clientId) {
    if (ClientIds.isAnonymous(clientId)) {
      return anonymous != Anonymous.NONE;
    }
    String owner = ClientIds.ownerOf(clientId);
    return ClientIds.isTool(clientId) ? table.hasTool(owner) : shouldKeepNode(owner, Set.of());
  }

  /**
   * Whether to keep a retained message, which requires that some existing account may still write
   * its topic.
   *
   * @param guests the names of connected nodes, needed because an invitation may not specify a name
   */
  boolean shouldKeepRetained(String topic, Set<String> guests) {
    if (!topics.contains(topic)) {
      return table.mayAnyToolWrite(topic);
    }
    return topics.isShared(topic)
        || topics.writerOf(topic).filter(writer -> shouldKeepNode(writer, guests)).isPresent();
  }

  private boolean shouldKeepNode(String name, Set<String> guests) {
    AccessTable currentTable = table;
    return !currentTable.isMembershipKnown()
        || currentTable.hasMember(name)
        || currentTable.hasInvitationFor(name)
        || guests.contains(name);
  }

  private Optional<Account> accountOf(ConnectingClient applicant) {
    if (applicant.userName().isEmpty()) {
      boolean allowed = anonymous != Anonymous.NONE && applicant.origin() == Origin.PLAIN_LOOPBACK;
      return allowed ? Optional.of(Account.ANONYMOUS) : Optional.empty();
    }
    String userName = applicant.userName().get();
    Bytes password = applicant.password().orElse(Bytes.EMPTY);
    AccessTable currentTable = table;
    return currentTable
        .authenticateTool(userName, password)
        .or(() ->
            NodeId.isLegal(userName)
                ? currentTable.authenticateNode(new NodeId(userName), password, applicant.origin())
                : Optional.empty());
  }

  /**
   * Returns why a removed member or the holder of an ended invitation is refused; empty for other
   * clients.
   */
  private Optional<String> refusalReason(ConnectingClient applicant) {
    Bytes password = applicant.password().orElse(Bytes.EMPTY);
    return applicant
        .userName()
        .filter(NodeId::isLegal)
        .flatMap(name -> table.refusalReason(new NodeId(name), password, applicant.origin()));
  }

  private static String clientIdRule(Account account) {
    return account.isNode()
        ? "client id must be " + account.name() + " or " + account.name() + "~<purpose>"
        : "client id must have at most " + BrokerLimits.CLIENT_ID_CHARACTERS_MAX + " characters";
  }
}
