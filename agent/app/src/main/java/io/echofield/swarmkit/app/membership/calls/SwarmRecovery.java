package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.MqttLinkSetting;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.membership.RecoveryMarker;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.RecoveryText;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.app.settings.stored.StoredSettings;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import java.nio.file.Path;
import java.util.Map;

/**
 * Lets another member take over the authority of a closed swarm, by a recovery file that people
 * keep.
 */
public final class SwarmRecovery {
  private final NodeHost agent;

  public SwarmRecovery(NodeHost agent) {
    this.agent = agent;
  }

  /**
   * Returns the text of the recovery file. Called again with {@code written} once that is stored,
   * it notes that the file exists.
   */
  public Map<String, Object> backup(Arguments arguments) throws AgentException, KeyException {
    AgentNode node = agent.node();
    ClosedSwarm swarm = Preconditions.closed(node);
    Ed25519Signer authority = node.authority().signer();
    Row document = Documents.of("swarm.backup").with("title", swarm.title());
    if (arguments.flag("written")) {
      RecoveryMarker.set(keys(node));
    } else {
      RecoveryText recovery =
          new RecoveryText(swarm.title(), swarm.credentials().swarmId(), authority);
      document.put("text", recovery.text());
    }
    return document;
  }

  private static Path keys(AgentNode node) {
    return new NodeFolders(node.settings().dataDir()).keys();
  }

  public Map<String, Object> recover(Arguments arguments) throws AgentException, KeyException {
    AgentNode node = agent.node();
    ClosedSwarm swarm = Preconditions.closed(node);
    node.authority().requireMember();
    RecoveryText recovery = RecoveryText.parse(arguments.text("text"));
    if (!recovery.swarmId().equals(swarm.credentials().swarmId())) {
      throw new AgentException(
          Exit.DENIED,
          "this recovery file is for \"%s\", but this node belongs to \"%s\""
              .formatted(recovery.title(), swarm.title()),
          "type it on a member of that swarm");
    }
    if (!node.authority().isHere()) {
      NewSwarm.keepAuthority(keys(node), recovery.authority());
    }
    node.authority().promote(node.settings().nodeId(), node.identity().signer().publicKey());
    RecoveryMarker.set(keys(node));
    long version = node.driver().query(n -> n.roster().version()).join();
    if (agent.brokers().isPresent() && node.settings().broker().tls().isEmpty()) {
      // The lost node may have been the only broker of the other members.
      agent.change(node, () -> openBroker(new NodeFolders(node.settings().dataDir())));
    }
    Map<String, Object> document = Documents.of("swarm.recover");
    document.put("title", swarm.title());
    document.put("node", node.settings().nodeId().text());
    document.put("roster_version", version);
    BrokerAnswer.add(document, agent.node());
    return document;
  }

  private static Void openBroker(NodeFolders folders) throws AgentException {
    HostPort address = BrokerSetting.everywhere(MqttLinkSetting.TLS_PORT_DEFAULT);
    StoredSettings.read(folders).withBroker(address).write(folders);
    return null;
  }
}
