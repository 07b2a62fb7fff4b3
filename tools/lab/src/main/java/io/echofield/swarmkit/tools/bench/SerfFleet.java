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

  private final Path folder;
  // Reuse ports: a returning member with another port would be refused as a duplicate name.
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Map<String, SerfAgent> agents = new TreeMap<>();

  SerfFleet(Path folder) {
    this.folder = folder;
  }

  @Override
  public void start(String name) throws IOException, InterruptedException {
    if (!ports.containsKey(name)) {
      ports.put(name, FreePort.find());
    }
    int first = ports.values().iterator().next();
    agents.put(name, SerfAgent.start(folder, name, ports.get(name), first));
  }

  /** Waits for each agent before the next, which might otherwise be given one of its ports. */
  @Override
  public void startAll(List<String> names) throws IOException, InterruptedException {
    for (String name : names) {
      start(name);
      Wait.until(name + " has joined", KNOWN_MILLIS_MAX, () -> shows(name, names.subList(0, 1)));
    }
    awaitAll(names);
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
  public void forget(String name) {
    agents.remove(name).close();
  }

  @Override
  public boolean shows(String name, Collection<String> members) throws IOException {
    return agents.get(name).alive().containsAll(members);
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
