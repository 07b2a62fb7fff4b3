package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.Syncthing;
import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Collects with Syncthing, from a send-only to a receive-only folder. Not thread-safe. */
final class SyncthingCollector implements Collector {
  private static final long START_MILLIS_MAX = 120_000;

  /** Time for the receiver to announce its last files to the sender. */
  private static final long ANNOUNCE_MILLIS = 2_000;

  private final Path target;
  private final TcpProxy proxy;
  private Syncthing base;
  private Syncthing station;

  SyncthingCollector(Path home, Path source) throws IOException, InterruptedException {
    target = Files.createDirectory(home.resolve("collected"));
    Syncthing.Device receiver = Syncthing.createDevice(home.resolve("base"));
    Syncthing.Device sender = Syncthing.createDevice(home.resolve("station"));
    int port = FreePort.find();
    proxy = TcpProxy.to(port);
    try {
      base = Syncthing.receive(receiver, sender, target, port);
      station = Syncthing.send(sender, receiver, source, proxy.port());
      Wait.until("Syncthing is ready", START_MILLIS_MAX, () -> station.isReady() && base.isReady());
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  @Override
  public TcpProxy proxy() {
    return proxy;
  }

  @Override
  public Path target() {
    return target;
  }

  @Override
  public boolean deletes() {
    return false;
  }

  @Override
  public void finish() throws InterruptedException {
    TimeUnit.MILLISECONDS.sleep(ANNOUNCE_MILLIS);
  }

  @Override
  public CpuTime sampleCpu() throws IOException {
    return new CpuTime(station.cpuNanos(), base.cpuNanos());
  }

  @Override
  public void close() {
    Stream.of(station, base).filter(Objects::nonNull).forEach(Syncthing::close);
    proxy.close();
  }
}
