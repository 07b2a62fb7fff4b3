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
  private static final Set<String> ALIVE_STATES = Set.of("ok", "degraded", "critical");

  private final FieldSwarm swarm;
  private final FieldBroker broker;
  private final Map<String, TcpProxy> proxyByName = new TreeMap<>();
  private final Map<String, FieldNode> nodeByName = new TreeMap<>();

  private EchoFleet(FieldSwarm swarm, FieldBroker broker) {
    this.swarm = swarm;
    this.broker = broker;
  }

  /**
   * Starts a broker, but no agents yet.
   *
   * @param names the names of all agents that will ever run
   */
  static EchoFleet create(Path folder, List<String> names)
      throws IOException, InterruptedException {
    FieldSwarm swarm = FieldSwarm.create(folder, names);
    return new EchoFleet(swarm, swarm.startBroker());
  }

  @Override
  public void start(String name) throws IOException, InterruptedException {
    TcpProxy proxy = proxyByName.get(name);
    if (proxy == null) {
      proxy = TcpProxy.to(broker.port());
      proxyByName.put(name, proxy);
    }
    proxy.heal();
    nodeByName.put(name, swarm.start(name, broker, proxy));
  }

  @Override
  public void kill(String name) {
    nodeByName.remove(name).kill();
  }

  @Override
  public void silence(String name) {
    proxyByName.get(name).blackhole();
  }

  @Override
  public void reset(String name) throws IOException {
    nodeByName.remove(name).close();
    swarm.wipeData(name);
  }

  @Override
  public boolean showsAlive(String name, Collection<String> members) throws IOException {
    return nodeByName.get(name).call("node.list", Map.of()).docs("nodes").stream()
        .filter(node -> node.flag("self") || ALIVE_STATES.contains(node.text("state")))
        .map((AnswerFields node) -> node.text("node"))
        .collect(Collectors.toSet())
        .containsAll(members);
  }

  @Override
  public void close() {
    nodeByName.values().forEach(FieldNode::close);
    proxyByName.values().forEach(TcpProxy::close);
    broker.close();
  }
}
