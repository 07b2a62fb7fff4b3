package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.FieldBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Forwards messages with a mosquitto bridge that has persistence and an unlimited queue. Not
 * thread-safe.
 */
final class BridgeRelay implements MessageRelay {
  private static final String CONFIG =
      """
      user %s
      persistence true
      persistence_location %s/
      autosave_interval %s
      connection base
      address 127.0.0.1:%s
      cleansession false
      restart_timeout 1
      topic sensors/# out 1 "" collected/van/
      """;

  private final Path home;
  private final int autosaveSeconds;
  private TcpProxy proxy;
  private FieldBroker broker;
  private long earlierBytes;

  BridgeRelay(Path home, int autosaveSeconds) {
    this.home = home;
    this.autosaveSeconds = autosaveSeconds;
  }

  @Override
  public Path home() {
    return home;
  }

  @Override
  public void start(int stationPort, int basePort) throws IOException, InterruptedException {
    proxy = TcpProxy.to(basePort);
    startBroker(stationPort);
  }

  private void startBroker(int port) throws IOException, InterruptedException {
    broker =
        FieldBroker.mosquitto(
            home,
            port,
            CONFIG.formatted(System.getProperty("user.name"), home, autosaveSeconds, proxy.port()));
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
  public void close() {
    Optional.ofNullable(broker).ifPresent(FieldBroker::close);
    Optional.ofNullable(proxy).ifPresent(TcpProxy::close);
  }
}
