package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.LinkSetting;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.jobs.StartHold;
import io.echofield.swarmkit.app.membership.answers.FormerSwarm;
import io.echofield.swarmkit.app.membership.answers.JoinProgress;
import io.echofield.swarmkit.app.membership.answers.MovedTasks;
import io.echofield.swarmkit.app.membership.answers.SwarmJoined;
import io.echofield.swarmkit.app.membership.answers.SwarmJoined.TriedLink;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.Invitation;
import io.echofield.swarmkit.app.membership.keys.InviteCode;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.RosterFile;
import io.echofield.swarmkit.app.membership.keys.SwarmKeyFile;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.Consent;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.SwarmId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EntryWire;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Joins a closed swarm with an invitation. An existing member of that swarm only gets another link,
 * or the name in the invitation.
 */
public final class SwarmJoin {
  private static final long ANSWER_TIMEOUT_MILLIS = 90_000;
  private static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(3);
  private static final long CONNECT_POLL_MILLIS = 50;

  private final NodeHost agent;

  /** The client of the join in progress, if any. */
  private volatile Optional<JoinClient> activeClient = Optional.empty();

  public SwarmJoin(NodeHost agent) {
    this.agent = agent;
  }

  /** Reports the links that a running {@link #join} is trying. */
  public JoinProgress progress(Arguments unused) {
    List<JoinProgress.Attempt> links = new ArrayList<>();
    for (LinkStatus status : activeClient.map(JoinClient::linkStatuses).orElse(List.of())) {
      links.add(
          new JoinProgress.Attempt(
              status.address(),
              status.state().name().toLowerCase(Locale.ROOT),
              status.reason(),
              status.isSlow()));
    }
    return new JoinProgress(links);
  }

  /**
   * Joins a swarm. The answer lists the machine's {@code accept} settings, which now apply to the
   * new swarm.
   */
  public Record join(Arguments arguments) throws AgentException, KeyException {
    StartHold hold = agent.node().jobs().hold();
    if (arguments.flag("reload_follows")) {
      // Orders may already be waiting in the swarm, and need the consent that the reload will
      // grant.
      hold.begin();
    }
    try {
      return joinSwarm(arguments);
    } catch (AgentException | KeyException | RuntimeException e) {
      hold.end();
      throw e;
    }
  }

  private Record joinSwarm(Arguments arguments) throws AgentException, KeyException {
    Optional<String> membership = arguments.optionalText("membership");
    List<String> explicitLinks = arguments.list("links");
    if (membership.isPresent()) {
      return new MembershipFile(agent)
          .join(
              membership.get(),
              explicitLinks,
              arguments.flag("leave"),
              arguments.flag("rename"),
              () -> awaitLinks(explicitLinks).report(explicitLinks));
    }
    InviteCode code = InviteCode.parse(arguments.text("code"));
    Invitation invitation =
        new Invitation(code.secret(), Optional.empty(), 1, Long.MAX_VALUE, List.of());
    AgentNode before = agent.node();
    if (before.admissions().invitations().findById(invitation.id()).isPresent()) {
      throw new IllegalArgumentException(
          "this machine issued the code itself; run the command on the machine that should join");
    }
    boolean isMember = before.closedSwarm().isPresent() && !before.authority().wasRemoved();
    Optional<FormerSwarm> left = Optional.empty();
    if (isMember && arguments.flag("leave")) {
      left = SwarmLeave.describeDeparture(before, /* mayAbandon= */ false);
      isMember = false;
    }
    Optional<SwarmId> currentSwarm =
        isMember ? Optional.of(before.identity().swarm().swarmId()) : Optional.empty();
    NodeFolders folders = new NodeFolders(agent.configured().dataDir());
    Ed25519Signer key = isMember ? before.identity().signer() : applicantKey(before, folders);
    JoinRoutes routes =
        JoinRoutes.of(code, invitation, key, before, agent.configured(), explicitLinks);
    JoinClient.Answer answer = requestJoin(before, key, currentSwarm, invitation, routes);
    if (answer.grant().needsNewKey()) {
      if (isMember) {
        before.authority().markRemoved();
      }
      currentSwarm = Optional.empty();
      key = NodeKeyFile.createPending(folders.keys(), new SecureRandom());
      routes = JoinRoutes.of(code, invitation, key, before, agent.configured(), explicitLinks);
      answer = requestJoin(before, key, currentSwarm, invitation, routes);
    }
    Optional<Ed25519Signer> newKey =
        Optional.of(key)
            .filter(candidate -> !candidate.author().equals(before.identity().signer().author()));
    EnrolMessage.Grant grant = answer.grant();
    if (!grant.error().isEmpty()) {
      throw new AgentException(Exit.DENIED, grant.error(), grant.next());
    }
    StoredSettings oldSettings = StoredSettings.read(folders).withNames(agent.configured());
    boolean changesSwarm = SwarmLeave.isInOtherSwarm(before, new SwarmId(grant.swarmId()));
    if (changesSwarm) {
      oldSettings = SwarmLeave.withoutLinks(oldSettings, routes.addressOf(answer.link())::equals);
    }
    LinkRetention choice =
        routes.linkRetention(answer.links(), answer.reachedLinks(), currentSwarm.isPresent());
    List<String> links = choice.choose(routes.newLinkUri(answer.link()), grant, oldSettings);
    StoredSettings newSettings =
        oldSettings
            .withName(new NodeId(grant.node()))
            .withTopics(grant.topicRoot(), code.cell())
            .withLinks(links);
    // Validate the settings now rather than at the next start.
    var _ = newSettings.applyTo(agent.configured());
    List<TriedLink> linkStates = choice.report(links);
    Optional<MovedTasks> moved = Optional.empty();
    if (currentSwarm.isPresent()) {
      agent.change(
          before,
          () -> {
            newSettings.write(folders);
            return null;
          });
      if (agent.isLive()) {
        linkStates = awaitLinks(links).report(links);
      }
    } else {
      SwarmMove.FileInstaller files =
          newFolders -> {
            if (newKey.isPresent()) {
              NodeKeyFile.write(newFolders.keys(), newKey.get());
            }
            SwarmKeyFile.write(newFolders.keys(), swarm(grant));
            if (!grant.roster().isEmpty()) {
              RosterFile.write(newFolders.keys(), initialRosterEntries(grant));
            }
            newSettings.write(newFolders);
          };
      moved = Optional.of(SwarmMove.moveNode(agent, before, files));
    }
    boolean wasCopy = newKey.isPresent() && left.isPresent() && !changesSwarm;
    return new SwarmJoined(
        grant.title(),
        grant.topicRoot(),
        grant.node(),
        grant.invitedBy(),
        before.settings().nodeId().text(),
        links,
        linkStates,
        currentSwarm.isPresent(),
        wasCopy,
        left.isPresent() && !changesSwarm,
        changesSwarm ? left : Optional.empty(),
        moved,
        Consent.of(agent.configured()).words());
  }

  /**
   * Returns the key with which a non-member joins. The key created at installation is not used,
   * because every copy of a disk image may share it. A former member offers its key, since its
   * swarm may still list it; any other swarm demands a new one.
   */
  private static Ed25519Signer applicantKey(AgentNode node, NodeFolders folders)
      throws KeyException {
    Optional<Ed25519Signer> pending = NodeKeyFile.readPending(folders.keys());
    if (pending.isPresent()) {
      return pending.get();
    }
    boolean copied =
        node.driver()
            .query(core -> core.continuity(System.currentTimeMillis()).currentBreak())
            .join()
            .filter(ContinuityBreak::isCopy)
            .isPresent();
    return SwarmMove.wasInClosedSwarm(node) && !copied
        ? node.identity().signer()
        : NodeKeyFile.createPending(folders.keys(), new SecureRandom());
  }

  /** Waits briefly for the node's new links to connect, and returns their states. */
  private LinkRetention awaitLinks(List<String> links) {
    AgentNode node = agent.node();
    long begin = System.nanoTime();
    while (true) {
      Map<LinkName, LinkStatus> states = new HashMap<>();
      node.driver().links().forEach(link -> states.put(link.name(), link.status()));
      Map<String, LinkStatus> statusByAddress = new HashMap<>();
      for (LinkSetting link : node.settings().links()) {
        Optional.ofNullable(states.get(link.name()))
            .ifPresent(state -> statusByAddress.put(link.address(), state));
      }
      LinkRetention routes =
          new LinkRetention(false, links, List.of(), Set.of(), statusByAddress, Set.of());
      if (routes.isSettled() || System.nanoTime() - begin > CONNECT_TIMEOUT_NANOS || !pause()) {
        return routes;
      }
    }
  }

  /** Sleeps for one poll interval. Returns false if the caller was interrupted. */
  private static boolean pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(CONNECT_POLL_MILLIS);
      return true;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private JoinClient.Answer requestJoin(
      AgentNode node,
      Ed25519Signer key,
      Optional<SwarmId> currentSwarm,
      Invitation invitation,
      JoinRoutes routes)
      throws AgentException {
    JoinClient client =
        new JoinClient(
            invitation,
            key,
            routes.links(),
            routes.preferredLinks(),
            routes::usesExternalLogin,
            () -> routes.discoverLinks(node),
            states -> routes.linkRetention(states, Set.of(), currentSwarm.isPresent()).isSettled());
    long session = agent.isLive() ? node.driver().query(SwarmNode::session).join() : 0;
    boolean usedKey =
        currentSwarm.isEmpty() && key.author().equals(node.identity().signer().author());
    activeClient = Optional.of(client);
    try {
      return client.requestJoin(
          node.settings().nodeId(),
          currentSwarm,
          session,
          usedKey,
          ANSWER_TIMEOUT_MILLIS,
          agent::isClosed);
    } finally {
      activeClient = Optional.empty();
      routes.cleanUp();
    }
  }

  private static List<Entry> initialRosterEntries(EnrolMessage.Grant grant) {
    EntryWire codec = new EntryWire(new SwarmHash(new SwarmId(grant.swarmId())));
    return grant.roster().stream()
        .flatMap(
            bytes -> codec.decode(bytes).<Stream<Entry>>fold(Stream::of, reason -> Stream.empty()))
        .toList();
  }

  private static ClosedSwarm swarm(EnrolMessage.Grant grant) {
    return ClosedSwarm.of(
            grant.topicRoot(),
            new SwarmId(grant.swarmId()),
            grant.swarmKey(),
            grant.authority(),
            grant.title(),
            grant.keyVersion())
        .withEncryption(grant.encrypted());
  }
}
