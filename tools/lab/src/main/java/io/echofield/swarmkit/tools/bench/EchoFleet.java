package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.FieldNode;
import io.echofield.swarmkit.tools.field.FieldSwarm;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** EchoField agents on one broker, each connected through its own TCP proxy. */
final class EchoFleet implements Fleet {
  /** The states that a running node reports; any other means that it is gone, or never existed. */
  private static final Set<String> ALIVE = Set.of("ok", "degraded", "critical");

  private final FieldSwarm swarm;
  private final FieldBroker broker;
  private final Map<String, TcpProxy> cables = new TreeMap<>();
  private final Map<String, FieldNode> nodes = new TreeMap<>();

  private EchoFleet(FieldSwarm swarm, FieldBroker broker) {
    this.swarm = swarm;
    this.broker = broker;
  }

  /**
   * Starts a broker, but no agents yet.
   *
   * @param names of all agents that will ever run
   */
  static EchoFleet make(Path folder, List<String> names) throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.make(folder, names);
    return new EchoFleet(swarm, swarm.broker());
  }

  @Override
  public void start(String name) throws IOException, InterruptedException {
    TcpProxy cable = cables.get(name);
    if (cable == null) {
      cable = TcpProxy.to(broker.port());
      cables.put(name, cable);
    }
    cable.heal();
    nodes.put(name, swarm.start(name, broker, cable));
  }

  @Override
  public void kill(String name) {
    nodes.remove(name).kill();
  }

  @Override
  public void silence(String name) {
    cables.get(name).swallow();
  }

  @Override
  public void forget(String name) throws IOException {
    nodes.remove(name).close();
    swarm.forget(name);
  }

  @Override
  public boolean shows(String name, Collection<String> members) throws IOException {
    return nodes.get(name).ask("node.list", Map.of()).docs("nodes").stream()
        .filter(node -> node.flag("self") || ALIVE.contains(node.text("state")))
        .map((AnswerFields node) -> node.text("node"))
        .collect(Collectors.toSet())
        .containsAll(members);
  }

  @Override
  public void close() {
    nodes.values().forEach(FieldNode::close);
    cables.values().forEach(TcpProxy::close);
    broker.close();
  }
}
