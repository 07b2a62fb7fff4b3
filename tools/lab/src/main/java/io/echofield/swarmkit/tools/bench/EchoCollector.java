package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.tools.field.TutorialSwarm;
import io.echofield.swarmkit.tools.measure.Measurement;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Collects with EchoField, from the van of a swarm. Not thread-safe. */
final class EchoCollector implements Collector {
  private final AgentPair pair;
  private final Path target;
  private final boolean deletes;

  EchoCollector(TutorialSwarm swarm, Path home, Path source, boolean deletes)
      throws IOException, InterruptedException {
    this.deletes = deletes;
    // Trials share the swarm. Under a new name, a source starts without their state.
    String name = "camera-" + UUID.randomUUID().toString().substring(0, 8);
    Path collected = Files.createDirectory(home.resolve("collected"));
    target = collected.resolve(AgentPair.VAN).resolve(name);
    set(swarm.configuration(TutorialSwarm.BASE), "collected", "{folder: '" + collected + "'}");
    set(
        swarm.configuration(AgentPair.VAN),
        "collect",
        "[{name: %s, folder: '%s', settle: 1s, delete: %s}]"
            .formatted(name, source, deletes ? "1s" : "false"));
    pair = new AgentPair(swarm, 0);
    try {
      // Once a task is done, both agents have finished starting.
      var _ = pair.taskSeconds();
    } catch (IOException | InterruptedException e) {
      close();
      throw e;
    }
  }

  /** Replaces a top-level key of a configuration file. */
  static void set(Path configuration, String key, String value) throws IOException {
    List<String> lines = new ArrayList<>(Files.readAllLines(configuration));
    lines.removeIf(line -> line.startsWith(key + ":"));
    lines.add(key + ": " + value);
    Files.write(configuration, lines);
  }

  AgentPair pair() {
    return pair;
  }

  @Override
  public TcpProxy proxy() {
    return pair.proxy();
  }

  @Override
  public Path target() {
    return target;
  }

  @Override
  public boolean deletes() {
    return deletes;
  }

  @Override
  public CpuTime sampleCpu() throws IOException {
    return new CpuTime(
        pair.van().cpuNanos(), pair.base().cpuNanos() + pair.base().brokerCpuNanos());
  }

  @Override
  public List<Measurement> memory(String when) throws IOException {
    return pair.memory(when);
  }

  @Override
  public void close() {
    pair.close();
  }
}
