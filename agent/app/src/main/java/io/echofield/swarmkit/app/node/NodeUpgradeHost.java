package io.echofield.swarmkit.app.node;

import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.root.RootActions;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.feature.upgrade.UpgradeHost;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.store.mapdb.recovery.FormatFile;
import java.nio.file.Path;
import java.util.List;

/** Gives the feature {@code upgrade} access to a node. */
final class NodeUpgradeHost implements UpgradeHost {
  private final AgentNode node;
  private final Contact contact;

  NodeUpgradeHost(AgentNode node) {
    this.node = node;
    this.contact = new Contact(Contact.regularLinks(node.settings()));
  }

  @Override
  public List<Job.RunAction> scripts() {
    return node.jobs().scripts().resumable();
  }

  @Override
  public List<Action> orders() {
    return node.catalog().orders().actions();
  }

  @Override
  public Path storeFolder() {
    return new NodeFolders(node.settings().dataDir()).store();
  }

  @Override
  public int storeFormat() {
    return FormatFile.NEWEST_VERSION;
  }

  @Override
  public boolean brokerListens() {
    return node.broker().filter(one -> !one.isStarting() && one.failure().isEmpty()).isPresent();
  }

  @Override
  public boolean hasLastingContact(SwarmNode core, Author operator) {
    return contact.isLasting(core, operator, node.settings().notices().comesAndGoes());
  }

  @Override
  public boolean hears(SwarmNode core, Author member) {
    return contact.reachesDirectly(core, member);
  }

  @Override
  public void probeRoot(long deadlineNanos) throws RemedyException {
    RootActions.probe(deadlineNanos);
  }
}
