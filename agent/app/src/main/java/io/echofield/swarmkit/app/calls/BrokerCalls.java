package io.echofield.swarmkit.app.calls;

import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.Row;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.BrokerSetting;
import io.echofield.swarmkit.app.HostPort;
import io.echofield.swarmkit.app.HubSetting;
import io.echofield.swarmkit.app.ToolSetting;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.app.links.BrokerCheck;
import io.echofield.swarmkit.app.links.BrokerHost;
import io.echofield.swarmkit.app.links.LinkModule;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.app.membership.calls.BrokerAnswer;
import io.echofield.swarmkit.app.node.AgentNode;
import io.echofield.swarmkit.app.node.NodeHost;
import io.echofield.swarmkit.broker.BrokerAccess.ToolAccount;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.security.BrokerCertificate;
import io.echofield.swarmkit.security.KeyException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Handles API calls about the embedded broker's certificate and its accounts for other programs.
 */
final class BrokerCalls {
  private final NodeHost agent;

  BrokerCalls(NodeHost agent) {
    this.agent = agent;
  }

  Map<String, Object> addAccount(Arguments arguments) throws AgentException, IOException {
    AgentNode node = agent.node();
    if (!node.settings().broker().enabled()) {
      throw noBrokerError(node);
    }
    String name = arguments.text("name");
    if (NodeId.isLegal(name) && node.authority().findByName(new NodeId(name)).isPresent()) {
      throw new IllegalArgumentException(
          name + " is a member of the swarm and needs no account; choose another name");
    }
    List<String> read = arguments.list("read");
    List<String> write = arguments.list("write");
    String password = node.admissions().toolAccounts().add(name, read, write);
    node.broker().ifPresent(BrokerHost::refreshAccess);
    Row answer =
        Documents.of("broker.account.add")
            .with("name", name)
            .with("password", password)
            .with("read", read)
            .with("write", write)
            .withNonEmpty(
                "broker_problem", node.broker().flatMap(BrokerAnswer::problem).orElse(""));
    BrokerSetting broker = node.settings().broker();
    // broker.certificate has the address of a listener with TLS.
    return broker.tls().isPresent()
        ? answer
        : answer
            .with("plain_host", LinkModule.connectableHost(broker.plain().host()))
            .with("plain_port", broker.plain().port());
  }

  Map<String, Object> listAccounts(Arguments unused) {
    List<Object> rows = new ArrayList<>();
    for (ToolAccount account : agent.node().admissions().toolAccounts().all()) {
      rows.add(
          new Row()
              .with("name", account.name())
              .with("read", account.read())
              .with("write", account.write())
              .with(
                  "dropped_topics",
                  agent
                      .node()
                      .broker()
                      .map(host -> host.droppedTopics(account.name()))
                      .orElse(List.of())));
    }
    return Documents.of("broker.account.list").with("accounts", rows);
  }

  Map<String, Object> removeAccount(Arguments arguments) throws IOException {
    String name = arguments.text("name");
    if (!agent.node().admissions().toolAccounts().remove(name)) {
      throw new IllegalArgumentException(
          "there is no account \"%s\"; see: echofield broker account list".formatted(name));
    }
    agent.node().broker().ifPresent(BrokerHost::refreshAccess);
    return Documents.of("broker.account.remove").with("name", name);
  }

  Map<String, Object> certificate(Arguments unused) throws AgentException, KeyException {
    AgentNode node = agent.node();
    BrokerSetting broker = node.settings().broker();
    HubSetting hub = node.settings().hub();
    ToolSetting tools = node.settings().tools();
    // The broker, the hub and the dashboard use the same key.
    Optional<Integer> port =
        Optional.of(broker)
            .filter(BrokerSetting::enabled)
            .flatMap(BrokerSetting::tls)
            .or(() -> hub.address().filter(address -> hub.tls()))
            .or(() -> tools.page().filter(address -> tools.pageTls()))
            .map(HostPort::port);
    if (port.isEmpty()) {
      throw noBrokerError(node);
    }
    NodeFolders folders = new NodeFolders(node.settings().dataDir());
    // A running node renews the certificate itself; a stopped one would do so at its start.
    BrokerCertificate certificate =
        agent.isLive()
            ? BrokerCertificate.loadOrCreate(folders.keys())
            : BrokerHost.certificate(folders);
    return Documents.of("broker.certificate")
        .with("pem", certificate.authorityPem())
        .with("addresses", OwnAddresses.all())
        .with("names", List.copyOf(certificate.names()))
        .with("port", port.get())
        .with("key", certificate.pin().base64Url());
  }

  /** Tests the connection from this node to a given broker. */
  Map<String, Object> test(Arguments arguments) throws AgentException {
    try {
      return BrokerCheck.run(arguments.text("broker"), agent.node().settings());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AgentException(Exit.UNAVAILABLE, "the test was interrupted", "try again", e);
    }
  }

  private static AgentException noBrokerError(AgentNode node) {
    return new AgentException(
        Exit.FAILED,
        "%s has no broker that other machines can use".formatted(node.settings().nodeId()),
        "run echofield swarm create NAME; in a closed swarm, set broker.bind: 0.0.0.0");
  }
}
