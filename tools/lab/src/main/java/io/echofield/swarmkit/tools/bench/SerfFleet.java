package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.tools.field.SerfAgent;
import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Serf agents; all join through the one that was started first. */
final class SerfFleet implements Fleet {
  static final String SIDE = "serf";

  /** The message if Serf is not installed. */
  static final Map<String, String> MISSING =
      Map.of(SIDE, "cannot be started; install it: apt-get install serf");

  /**
   * Maximum number of agents that join before waiting for spare CPU time. Hundreds joining together
   * saturate the CPUs with gossip; probes then time out, and the false failures cause ever more
   * gossip.
   */
  private static final int JOINS_TOGETHER_MAX = 4;

  private static final double IDLE_CPU_SHARE_MAX = 0.5;

  /**
   * Period over which CPU use is sampled. Gossip is sent every 200 or 500 ms, and takes a few
   * rounds to reach most agents.
   */
  private static final long CPU_SAMPLE_MILLIS = 1_000;

  private final Path folder;
  private final String profile;
  // Reuse ports: a returning member with another port would be refused as a duplicate name.
  private final Map<String, Integer> portByName = new LinkedHashMap<>();
  private final Map<String, SerfAgent> agents = new TreeMap<>();

  /** Creates a fleet with Serf's default timing. */
  SerfFleet(Path folder) {
    this(folder, "lan");
  }

  /** Creates a fleet with one of Serf's timing profiles. */
  SerfFleet(Path folder, String profile) {
    this.folder = folder;
    this.profile = profile;
  }

  @Override
  public void start(String name) throws IOException, InterruptedException {
    if (!portByName.containsKey(name)) {
      portByName.put(name, FreePort.find());
    }
    int first = portByName.values().iterator().next();
    agents.put(name, SerfAgent.start(folder, name, portByName.get(name), first, profile));
  }

  /** Waits for each agent before the next, which might otherwise be given one of its ports. */
  @Override
  public void startAll(List<String> names) throws IOException, InterruptedException {
    for (String name : names) {
      start(name);
      Wait.until(
          name + " has joined", DISCOVERY_MILLIS_MAX, () -> showsAlive(name, names.subList(0, 1)));
      if (agents.size() % JOINS_TOGETHER_MAX == 0) {
        awaitSpareCpu();
      }
    }
    awaitAll(names);
  }

  private void awaitSpareCpu() throws IOException, InterruptedException {
    double calmCores = IDLE_CPU_SHARE_MAX * Runtime.getRuntime().availableProcessors();
    for (long waited = 0; waited < DISCOVERY_MILLIS_MAX; waited += CPU_SAMPLE_MILLIS) {
      long before = cpuNanos();
      Thread.sleep(CPU_SAMPLE_MILLIS);
      if ((cpuNanos() - before) / 1e6 < calmCores * CPU_SAMPLE_MILLIS) {
        return;
      }
    }
    throw new IOException(agents.size() + " Serf agents overload this machine; try fewer");
  }

  /** Returns the CPU time so far of the running agents. */
  long cpuNanos() throws IOException {
    long nanos = 0;
    for (SerfAgent agent : agents.values()) {
      nanos += agent.cpuNanos();
    }
    return nanos;
  }

  @Override
  public void kill(String name) {
    agents.remove(name).kill();
  }

  @Override
  public void silence(String name) throws IOException, InterruptedException {
    agents.get(name).freeze();
  }

  @Override
  public void reset(String name) {
    agents.remove(name).close();
  }

  @Override
  public boolean showsAlive(String name, Collection<String> members) throws IOException {
    return agents.get(name).aliveMembers().containsAll(members);
  }

  @Override
  public void close() {
    agents.values().forEach(SerfAgent::close);
  }

  /** Returns the running agents, in the order of names. */
  List<SerfAgent> agents() {
    return List.copyOf(agents.values());
  }
}
