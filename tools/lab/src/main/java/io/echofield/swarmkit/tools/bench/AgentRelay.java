package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.feature.transfer.answers.FileList;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** Forwards messages with {@code collect}, between brokers without persistence. Not thread-safe. */
final class AgentRelay implements MessageRelay {
  private final TutorialSwarm swarm;
  private final Path home;
  private FieldBroker broker;
  private AgentPair pair;
  private long earlierBytes;

  AgentRelay(TutorialSwarm swarm, Path home) {
    this.swarm = swarm;
    this.home = home;
  }

  @Override
  public Path home() {
    return home;
  }

  @Override
  public void start(int stationPort, int basePort) throws IOException, InterruptedException {
    Path base = swarm.configuration(TutorialSwarm.BASE);
    EchoCollector.set(base, "links", "[{name: home, mqtt: 'mqtt://127.0.0.1:" + basePort + "'}]");
    EchoCollector.set(base, "collected", "{broker: home, folder: '" + home + "'}");
    // Trials share the swarm. Under a new name, a source starts without their state.
    EchoCollector.set(
        swarm.configuration(AgentPair.VAN),
        "collect",
        "[{name: sensors-%s, topics: [sensors/#], broker: 'mqtt://127.0.0.1:%s'}]"
            .formatted(stationPort, stationPort));
    broker = FieldBroker.mosquitto(home, stationPort, "");
    pair = new AgentPair(swarm, 0);
  }

  @Override
  public TcpProxy proxy() {
    return pair.proxy();
  }

  @Override
  public void killAndRestart() throws IOException, InterruptedException {
    earlierBytes = writtenBytes();
    broker.kill();
    pair.killBoth();
    broker = FieldBroker.mosquitto(home, broker.port(), "");
    Wait.until("the base listens", AgentPair.WAIT_MILLIS_MAX, pair.base()::linksUp);
  }

  @Override
  public void awaitIntake() throws IOException, InterruptedException {
    Wait.until("the spool is open", AgentPair.WAIT_MILLIS_MAX, () -> waiting() > 0);
    long before = waiting();
    SensorRun.probeUntil(broker.port(), () -> waiting() > before);
  }

  private long waiting() throws IOException {
    return pair.van().call("file.list", Map.of()).as(FileList.class).sources().stream()
        .mapToLong(source -> source.waiting().orElse(0L))
        .sum();
  }

  @Override
  public long writtenBytes() throws IOException {
    return earlierBytes + pair.van().writtenBytes() + broker.writtenBytes();
  }

  @Override
  public void close() {
    Optional.ofNullable(pair).ifPresent(AgentPair::close);
    Optional.ofNullable(broker).ifPresent(FieldBroker::close);
  }
}
