package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.NodeClient;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.Authority;
import io.echofield.swarmkit.app.membership.answers.MovedTasks;
import io.echofield.swarmkit.app.membership.answers.SwarmCreated;
import io.echofield.swarmkit.app.membership.answers.SwarmCreated.CutOff;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmGenesis;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.feature.retention.KeepPoll;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Creates a closed swarm with this node as its only member. */
public final class SwarmCreation {
  private final NodeHost agent;

  public SwarmCreation(NodeHost agent) {
    this.agent = agent;
  }

  /** Returns {@link SwarmCreated}, or only its plan for a dry run. */
  public Record create(Arguments arguments) throws AgentException, KeyException {
    String title = arguments.text("title").strip();
    if (!ClosedSwarm.isTitle(title)) {
      throw new IllegalArgumentException(
          Texts.format(
              "a swarm name must have 1 to %d characters", ClosedSwarm.TITLE_CHARACTERS_MAX));
    }
    long keep = KeepPoll.tasks(arguments, "keep").orElse(KeepPoll.ALL);
    if (keep != KeepPoll.ALL && arguments.flag("no_authority")) {
      throw new IllegalArgumentException("a swarm without the authority's key cannot forget tasks");
    }
    if (arguments.flag("no_broker") && arguments.number("port", 0, 1, HostPort.PORT_MAX) != 0) {
      throw new IllegalArgumentException("cannot set a port for a node without a broker");
    }
    AgentNode before = agent.node();
    Optional<ClosedSwarm> closed = before.closed();
    if (closed.isPresent()) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "%s already belongs to the closed swarm \"%s\""
              .formatted(before.settings().nodeId(), closed.get().title()),
          "see: echofield swarm members");
    }
    Settings settings = before.settings();
    String topicRoot = topicRoot(arguments, settings.topicRoot());
    SwarmCreated.Plan plan =
        new SwarmCreated.Plan(
            title,
            topicRoot,
            settings.nodeId().text(),
            new NodeFolders(settings.dataDir()).keys().toString(),
            arguments.flag("encrypt"),
            before.driver().query(SwarmCreation::cutOff).join());
    if (arguments.flag("dry_run")) {
      return plan;
    }
    int port =
        (int) arguments.number("port", MqttLinkSetting.TLS_PORT_DEFAULT, 1, HostPort.PORT_MAX);
    boolean keepAuthority = !arguments.flag("no_authority");
    StoredSettings kept = StoredSettings.read(new NodeFolders(settings.dataDir()));
    StoredSettings known =
        topicRoot.equals(settings.topicRoot()) ? kept : kept.withTopics(topicRoot, settings.cell());
    boolean opens =
        !arguments.flag("no_broker") && (agent.brokers().isPresent() || !agent.isLive());
    StoredSettings next = opens ? known.withBroker(BrokerSetting.everywhere(port)) : known;
    NewSwarm made = make(before, topicRoot, arguments.flag("encrypt"));
    MovedTasks moved =
        SwarmMove.enter(
            agent,
            before,
            fresh -> {
              if (keepAuthority) {
                made.keepAuthority(fresh.keys());
              }
              made.install(fresh.keys(), title);
              next.write(fresh);
            });
    AgentNode now = agent.node();
    if (keep != KeepPoll.ALL) {
      NodeClient client = new NodeClient(now.driver());
      client
          .command(client.query(node -> KeepPoll.question(node, keep)), "swarm.create")
          .orRefuse();
    }
    return new SwarmCreated(
        plan,
        moved,
        keep == KeepPoll.ALL ? Optional.empty() : Optional.of(keep),
        now.identity().swarm().swarmId().bytes().hex(),
        now.identity().signer().publicKey().hex(),
        Optional.of(keepAuthority),
        /* rosterVersion= */ 1,
        BrokerAnswer.awaitStart(now));
  }

  /**
   * Returns the topic root of the new swarm. A configured one stays, since the configuration
   * overrides stored settings.
   */
  private static String topicRoot(Arguments arguments, String present) {
    String wanted = arguments.optionalText("topic_root").orElse(present);
    if (!SwarmCredentials.isLegalName(wanted)) {
      throw new IllegalArgumentException(
          "a topic root must be 1 to 8 letters a-z, digits and hyphens, not \"%s\""
              .formatted(wanted));
    } else if (!wanted.equals(present) && !present.equals(Settings.TOPIC_ROOT_DEFAULT)) {
      throw new IllegalArgumentException(
          "the configuration sets the topic root \"%s\"; change it there".formatted(present));
    }
    return wanted;
  }

  private static List<CutOff> cutOff(SwarmNode node) {
    List<CutOff> rows = new ArrayList<>();
    for (PeerView view : node.board().views(System.currentTimeMillis())) {
      if (view.peer().isPresent()) {
        rows.add(new CutOff(view.label(), "echofield join CODE"));
      }
    }
    return rows;
  }

  private static NewSwarm make(AgentNode node, String topicRoot, boolean encrypted)
      throws KeyException {
    Body.RosterItem.Member first =
        new Body.RosterItem.Member(
            node.settings().nodeId(),
            node.identity().signer().publicKey(),
            Authority.OPERATOR,
            List.of(),
            0);
    return new SwarmGenesis(new SecureRandom(), id -> new EntryWire(new SwarmHash(id)))
        .make(topicRoot, List.of(first), HybridTime.ofWall(System.currentTimeMillis()), encrypted);
  }
}
