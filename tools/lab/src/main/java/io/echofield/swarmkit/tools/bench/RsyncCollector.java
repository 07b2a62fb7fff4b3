package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.Rsync;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Collects with {@code rsync --remove-source-files} and a daemon on the base. Not thread-safe. */
final class RsyncCollector implements Collector {
  private final boolean compresses;
  private final Path home;
  private final Path source;
  private final Path target;
  private final TcpProxy proxy;
  private final Rsync daemon;
  private Optional<Rsync> client = Optional.empty();

  RsyncCollector(Path home, Path source, boolean compresses)
      throws IOException, InterruptedException {
    this.compresses = compresses;
    this.home = home;
    this.source = source;
    target = Files.createDirectory(home.resolve("collected"));
    int port = FreePort.find();
    daemon = Rsync.serve(home, target, port);
    proxy = TcpProxy.to(port);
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
  public void send() throws IOException, InterruptedException {
    client = Optional.of(Rsync.move(home, source, proxy.port(), compresses));
  }

  @Override
  public CpuTime sampleCpu() throws IOException {
    return new CpuTime(
        client.isPresent() ? client.get().sampleCpuNanos() : 0, daemon.sampleCpuNanos());
  }

  @Override
  public void close() {
    client.ifPresent(Rsync::close);
    daemon.close();
    proxy.close();
  }
}
