package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import io.echofield.swarmkit.tools.field.PlainMqtt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Forwards messages with a mosquitto bridge that has persistence and an unlimited queue. Not
 * thread-safe.
 */
final class BridgeRelay implements MessageRelay {

  private final Path home;
  private final int autosaveSeconds;
  private final List<PlainMqtt.Message> arrivals = new ArrayList<>();
  private TcpProxy proxy;
  private FieldBroker broker;
  private FieldBroker baseBroker;
  private PlainMqtt reader;
  private long earlierBytes;

  BridgeRelay(Path home, int autosaveSeconds) {
    this.home = home;
    this.autosaveSeconds = autosaveSeconds;
  }

  @Override
  public void start() throws IOException, InterruptedException {
    baseBroker = FieldBroker.mosquitto(home);
    reader = PlainMqtt.connect(baseBroker.port(), "reader");
    reader.subscribe("sensors/#");
    proxy = TcpProxy.to(baseBroker.port());
    startBroker(FreePort.find());
    SensorRun.probeUntil(this, reader::hasNext);
  }

  @Override
  public PlainMqtt connectSensor() throws IOException {
    return PlainMqtt.connect(broker.port(), "sensor");
  }

  @Override
  public void awaitArrival(Predicate<PlainMqtt.Message> condition) throws IOException {
    do {
      arrivals.add(reader.next());
    } while (!condition.test(arrivals.getLast()));
  }

  @Override
  public List<PlainMqtt.Message> arrivals() {
    return arrivals;
  }

  private void startBroker(int port) throws IOException, InterruptedException {
    broker =
        FieldBroker.mosquitto(
            home,
            port,
            """
            user %s
            persistence true
            persistence_location %s/
            autosave_interval %s
            connection base
            address 127.0.0.1:%s
            cleansession false
            restart_timeout 1
            topic sensors/# out 1
            """
                .formatted(System.getProperty("user.name"), home, autosaveSeconds, proxy.port()));
  }

  @Override
  public TcpProxy proxy() {
    return proxy;
  }

  @Override
  public void killAndRestart() throws IOException, InterruptedException {
    earlierBytes = writtenBytes();
    broker.kill();
    startBroker(broker.port());
  }

  @Override
  public long writtenBytes() throws IOException {
    return earlierBytes + broker.writtenBytes();
  }

  @Override
  public void close() throws IOException {
    Optional.ofNullable(broker).ifPresent(FieldBroker::close);
    Optional.ofNullable(proxy).ifPresent(TcpProxy::close);
    Optional.ofNullable(baseBroker).ifPresent(FieldBroker::close);
    if (reader != null) {
      reader.close();
    }
  }
}
