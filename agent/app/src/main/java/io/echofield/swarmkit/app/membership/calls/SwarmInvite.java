package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.membership.TakeoverWindow;
import io.echofield.swarmkit.app.membership.answers.InvitationRow;
import io.echofield.swarmkit.app.membership.answers.InvitationsWithdrawn;
import io.echofield.swarmkit.app.membership.answers.Invited;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.Invitations;
import io.echofield.swarmkit.app.membership.keys.InviteCode;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.refusal.RefusalMapper;
import io.echofield.swarmkit.app.settings.links.LinkSecrets;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;

/** Creates and withdraws invitations to this node's closed swarm. */
public final class SwarmInvite {
  /**
   * Maximum number of hub addresses in an invitation code. Each includes a full key, which is long.
   */
  private static final int HUB_ADDRESSES_MAX = 3;

  /** Number of hex digits of an invitation ID that are shown to users. */
  private static final int ID_DIGITS = 8;

  private final NodeHost agent;

  public SwarmInvite(NodeHost agent) {
    this.agent = agent;
  }

  /** Returns {@link Invited} or {@link Invited.Offline}. */
  public Record invite(Arguments arguments) throws AgentException, KeyException {
    if (arguments.flag("offline")) {
      return new MembershipFile(agent).create(Preconditions.parseNodeName(arguments.text("node")));
    }
    int uses = (int) arguments.number("uses", 1, 1, Invitation.USES_MAX);
    Optional<NodeId> name = arguments.optionalText("node").map(Preconditions::parseNodeName);
    return invite(name, uses, Optional.empty());
  }

  /** Makes a new invitation. */
  Invited invite(Optional<NodeId> name, int uses, Optional<Invited.Replacement> replacement)
      throws AgentException, KeyException {
    AgentNode node = agent.node();
    ClosedSwarm swarm = Preconditions.requireClosedSwarm(node);
    var _ = node.authority().signer();
    if (!agent.isLive()) {
      throw new AgentException(
          Exit.UNAVAILABLE,
          "no agent is running here, so the new machine would get no answer",
          "echofield agent run");
    }
    if (uses > 1 && name.isPresent()) {
      throw new IllegalArgumentException(
          "a name applies to one machine; omit it to invite several, which keep their names");
    }
    if (name.equals(Optional.of(node.settings().nodeId()))) {
      throw new IllegalArgumentException(
          name.get() + " is this machine; specify the machine to invite");
    }
    Invitation invitation =
        node.admissions().invitations().create(name, uses, System.currentTimeMillis());
    node.broker().ifPresent(BrokerHost::refreshAccess);
    InviteCode code = createCode(node, swarm, invitation);
    List<String> addresses = new ArrayList<>();
    code.brokerEndpoints()
        .forEach(each -> addresses.add(new HostPort(each.address(), each.port()).text()));
    addresses.addAll(code.otherLinks());
    return new Invited(
        code.text(),
        "echofield join " + code.text(),
        name.map(NodeId::text),
        name.flatMap(node.authority()::findByName).isPresent(),
        uses,
        Documents.time(invitation.expiresWallMillis()),
        addresses,
        node.broker().filter(BrokerHost::acceptsRemoteClients).isPresent(),
        node.broker().flatMap(BrokerAnswer::problem),
        replacement);
  }

  private static InviteCode createCode(AgentNode node, ClosedSwarm swarm, Invitation invitation)
      throws KeyException {
    List<InviteCode.Endpoint> own = new ArrayList<>();
    Bytes pin = Bytes.EMPTY;
    Optional<BrokerHost> broker = node.broker().filter(BrokerHost::acceptsRemoteClients);
    if (broker.isPresent()) {
      pin = broker.get().certificate().orElseThrow().pin();
      int port = node.settings().broker().tls().orElseThrow().port();
      OwnAddresses.all().forEach(each -> own.add(new InviteCode.Endpoint(each, port)));
    }
    List<String> others = new ArrayList<>();
    // Each hub link includes a full key, so the code contains only the first few.
    node.hub().ifPresent(hub -> hub.links().stream().limit(HUB_ADDRESSES_MAX).forEach(others::add));
    others.addAll(LinkSecrets.withoutAccount(node.settings().links()));
    return new InviteCode(
        InviteCode.prefixOf(swarm.title()),
        invitation.secret(),
        own.isEmpty() ? Bytes.EMPTY : pin,
        own,
        node.settings().topicRoot() + "/" + node.settings().cell(),
        own.isEmpty() ? others : List.of());
  }

  /**
   * Withdraws the open invitations that match a name, ID or code, or all of them if none is given.
   */
  public InvitationsWithdrawn withdraw(Arguments arguments) throws AgentException, KeyException {
    AgentNode node = agent.node();
    var _ = Preconditions.requireClosedSwarm(node);
    Ed25519Signer unusedKey = node.authority().signer();
    long now = System.currentTimeMillis();
    Optional<String> selector = arguments.optionalText("which");
    Invitations all = node.admissions().invitations();
    Predicate<Invitation> unwanted = selector.map(SwarmInvite::matcherFor).orElse(each -> true);
    List<Invitation> withdrawn = all.withdraw(unwanted, now);
    boolean endsAdmission = selector.isEmpty() && BrokerTakeover.admitsUnknown(node);
    if (endsAdmission) {
      TakeoverWindow window = BrokerTakeover.window(node);
      try {
        window.end();
      } catch (IOException e) {
        throw RefusalMapper.cannotWrite(window.keys(), e);
      }
    }
    node.broker().ifPresent(BrokerHost::refreshAccess);
    if (withdrawn.isEmpty() && selector.isPresent()) {
      throw new AgentException(
          Exit.USAGE,
          "there is no open invitation " + selector.get(),
          "see: echofield swarm members");
    }
    return new InvitationsWithdrawn(rows(withdrawn), endsAdmission);
  }

  private static Predicate<Invitation> matcherFor(String selector) {
    String word = selector.toLowerCase(Locale.ROOT);
    if (word.length() > NodeId.CHARACTERS_MAX) {
      Bytes secret = InviteCode.parse(selector).secret();
      return each -> each.secret().equals(secret);
    }
    return each ->
        shortId(each).equals(word)
            || each.node().map(NodeId::text).filter(word::equals).isPresent();
  }

  /** Describes open invitations. */
  static List<InvitationRow> rows(List<Invitation> invitations) {
    return invitations.stream()
        .map(each ->
            new InvitationRow(
                shortId(each),
                each.node().map(NodeId::text),
                each.uses() - each.joinedNodes().size(),
                Documents.time(each.expiresWallMillis())))
        .toList();
  }

  private static String shortId(Invitation invitation) {
    return invitation.id().hex().substring(0, ID_DIGITS);
  }
}
