package io.echofield.swarmkit.app.membership.calls;

import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentNode;
import io.echofield.swarmkit.app.NodeFolders;
import io.echofield.swarmkit.app.NodeHost;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.MembershipText;
import io.echofield.swarmkit.app.settings.StoredSettings;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Adds a machine to a closed swarm by a file, without any link: one half runs on the member with
 * the authority, the other on the new machine.
 */
final class MembershipFile {
  private final NodeHost agent;

  MembershipFile(NodeHost agent) {
    this.agent = agent;
  }

  /** Adds a new key as a member under this name, durably, and returns the text with that key. */
  Map<String, Object> make(NodeId name) throws AgentException, KeyException {
    AgentNode node = agent.node();
    ClosedSwarm swarm = Preconditions.closed(node);
    Ed25519Signer unused = node.authority().signer();
    if (node.authority().named(name).isPresent()) {
      throw new IllegalArgumentException(
          "%s is a member already; remove it first: echofield swarm remove %s"
              .formatted(name, name));
    }
    Ed25519Signer key = Ed25519Signer.generate(new SecureRandom());
    node.authority().admit(name, key.publicKey());
    MembershipText text =
        new MembershipText(
            name,
            key,
            swarm.withKey(node.identity().keys()),
            node.settings().cell(),
            node.driver().query(MembershipFile::roster).join());
    return Documents.of("swarm.invite")
        .with("node", name.text())
        .with("title", swarm.title())
        .with("membership", text.text());
  }

  private static List<Entry> roster(SwarmNode node) {
    return node.ledger().reader().live(TaskKey.ROSTER).stream()
        .map(StoredEntry::entry)
        .filter(entry -> entry.body() instanceof Body.RosterItem && node.roster().valid(entry))
        .toList();
  }

  /**
   * Makes this machine the node that such a text describes.
   *
   * @param leave whether it may leave its closed swarm
   * @param rename whether it may lose a name that a person gave it
   */
  Map<String, Object> join(String text, boolean leave, boolean rename)
      throws AgentException, KeyException {
    MembershipText membership = MembershipText.parse(text, EntryWire::new);
    AgentNode before = agent.node();
    boolean belongs = before.closed().isPresent() && !before.authority().hasLeft();
    if (before.identity().signer().author().equals(membership.signer().author())) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "this machine already is %s".formatted(membership.node()),
          "delete the file; see: echofield swarm members");
    } else if (belongs && !leave) {
      throw new AgentException(
          Exit.CANNOT_CREATE,
          "%s belongs to the closed swarm \"%s\""
              .formatted(before.settings().nodeId(), before.closed().orElseThrow().title()),
          "to leave it, add --leave");
    }
    Optional<Map<String, Object>> left = belongs ? SwarmLeave.farewell(before) : Optional.empty();
    if (!rename) {
      refuseOther(
          before.settings().nodeId(),
          membership.node(),
          NodeId.nearest(Surroundings.ofThisProcess().hostName()));
    }
    String root = membership.swarm().credentials().name();
    Settings configured = agent.configured();
    JoinRoutes.refuseOther("topic_root", configured.topicRoot(), Settings.TOPIC_ROOT_DEFAULT, root);
    JoinRoutes.refuseOther("cell", configured.cell(), Settings.CELL_DEFAULT, membership.cell());
    StoredSettings past = StoredSettings.read(new NodeFolders(configured.dataDir()));
    if (SwarmLeave.isOther(before, membership.swarm().credentials().swarmId())) {
      past = SwarmLeave.withoutLinks(past, link -> false);
    }
    StoredSettings kept = past.withName(membership.node()).withTopics(root, membership.cell());
    Settings unused = kept.over(configured); // fails now rather than at the next start
    Map<String, Object> document = Documents.of("join");
    document.put("title", membership.swarm().title());
    document.put("swarm", root);
    document.put("node", membership.node().text());
    document.put("node_before", before.settings().nodeId().text());
    document.put("links", List.of());
    document.put("member_already", false);
    document.put("by_file", true);
    left.ifPresent(old -> document.put("left", old));
    SwarmMove.enter(
        agent,
        before,
        fresh -> {
          membership.install(fresh.keys());
          kept.write(fresh);
        },
        document);
    return document;
  }

  /**
   * Refuses a file for another node: with two files mixed up, two machines would become one node. A
   * node that is only named after its host accepts any file.
   */
  static void refuseOther(NodeId present, NodeId given, NodeId host) throws AgentException {
    if (!present.equals(given) && !present.equals(host)) {
      throw new AgentException(
          Exit.USAGE,
          "this file is for %s, but this node is called %s; nothing was changed"
              .formatted(given, present),
          "use the file for %s; or, to make this machine %s, repeat the command with --yes"
              .formatted(present, given));
    }
  }
}
