package io.echofield.swarmkit.tools.field;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.membership.Authority;
import io.echofield.swarmkit.app.membership.Identity;
import io.echofield.swarmkit.app.membership.keys.NewSwarm;
import io.echofield.swarmkit.app.membership.keys.NodeKeyFile;
import io.echofield.swarmkit.app.membership.keys.SwarmGenesis;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Body.RosterItem.Member;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.wire.EntryWire;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The members of one swarm with their data folders and keys in a scratch folder. The user's own
 * commands do not find them.
 *
 * <p>One member never runs: a task for it is one entry and stays open. Not thread-safe.
 */
public final class FieldSwarm {
  /** The member that never runs. */
  public static final String ABSENT_MEMBER = "absent";

  static final String BROKER = "broker";
  private static final String SWARM = "swarm";
  private static final long START_MILLIS_MAX = 300_000;

  /**
   * Timeout of a call. It is long because the first ledger hash may need the states of 100,000
   * tasks.
   */
  private static final int CALL_MILLIS_MAX = 120_000;

  private final Path folder;
  private final Build build;
  private final Map<String, String> variables;
  private final RunningAgents agents;

  FieldSwarm(Path folder, Build build) {
    this(folder, build, Map.of());
  }

  private FieldSwarm(Path folder, Build build, Map<String, String> variables) {
    this.variables = variables;
    this.folder = folder;
    this.build = build;
    this.agents =
        RunningAgents.of(
            new Surroundings(environment(), folder, folder, "field", folder.resolve("none.yaml")));
  }

  /**
   * Creates the swarm's keys, and a roster in which every member may request harmless actions on
   * all others, and the first is an operator; the authority's key is not kept.
   *
   * @param folder an existing, empty folder
   */
  public static FieldSwarm create(Path folder, List<String> names) throws IOException {
    return create(folder, names, false);
  }

  /**
   * Like {@link #create(Path, List)}; if {@code withAuthority} is true, the first member keeps the
   * authority key.
   */
  public static FieldSwarm create(Path folder, List<String> names, boolean withAuthority)
      throws IOException {
    FieldSwarm swarm = new FieldSwarm(folder, Build.current());
    SecureRandom random = new SecureRandom();
    List<String> all = new ArrayList<>(names);
    all.add(ABSENT_MEMBER);
    try {
      List<Member> members = new ArrayList<>();
      for (String name : all) {
        members.add(
            new Member(
                new NodeId(name),
                NodeKeyFile.loadOrCreate(swarm.keys(name), random).publicKey(),
                members.isEmpty() ? Authority.OPERATOR : List.of(Capability.R0, Capability.R1),
                List.of(),
                0));
      }
      SwarmGenesis genesis =
          new SwarmGenesis(random, swarmId -> new EntryWire(new SwarmHash(swarmId)));
      NewSwarm newSwarm =
          genesis.create(SWARM, members, HybridTime.ofWall(System.currentTimeMillis()));
      all.add(BROKER);
      for (String name : all) {
        newSwarm.install(swarm.keys(name));
      }
      if (withAuthority) {
        newSwarm.saveAuthorityKey(swarm.keys(names.getFirst()));
      }
      return swarm;
    } catch (KeyException e) {
      throw new IOException("cannot create keys: " + e.getMessage(), e);
    }
  }

  /** Returns a view of this swarm whose agents run from another build. */
  public FieldSwarm withBuild(Build other) {
    return new FieldSwarm(folder, other);
  }

  /**
   * Returns a view of this swarm whose agents use all JIT compilers and a large heap, for work that
   * is not measured.
   */
  public FieldSwarm withFastJvm() {
    return new FieldSwarm(
        folder,
        build,
        Map.of(
            "ECHOFIELD_JAVA_OPTS",
            "-XX:TieredStopAtLevel=4 -Xms1g -Xmx1g -Xmn512m -XX:ReservedCodeCacheSize=128m"));
  }

  /** Returns a view of this swarm whose agents' health does not depend on the machine's load. */
  public FieldSwarm withFixedLoad() {
    return new FieldSwarm(folder, build, Map.of("ECHOFIELD_JAVA_OPTS", "-Dechofield.fixed-load=0"));
  }

  /** Returns a view of this swarm whose agents run from a build with more options for Java. */
  public FieldSwarm withJavaOptions(Build other, String options) {
    return new FieldSwarm(folder, other, Map.of("ECHOFIELD_JAVA_OPTS", options));
  }

  /** Deletes a member's data folder except its keys. The member must be stopped. */
  public void wipeData(String name) throws IOException {
    Path keys = keys(name);
    try (var files = Files.walk(dataDir(name))) {
      for (Path file : files.sorted(java.util.Comparator.reverseOrder()).toList()) {
        if (!file.startsWith(keys) && !keys.startsWith(file)) {
          Files.deleteIfExists(file);
        }
      }
    }
  }

  Path folder() {
    return folder;
  }

  public Path dataDir(String name) {
    return folder.resolve(name);
  }

  /** Returns a member's key and what it knows of the swarm. */
  public Identity identity(String name) throws AgentException {
    return Identity.load(keys(name), SWARM);
  }

  private Path keys(String name) {
    return dataDir(name).resolve("keys");
  }

  Map<String, String> environment() {
    Map<String, String> all = new TreeMap<>(variables);
    all.putAll(Map.of("XDG_RUNTIME_DIR", folder.toString(), "HOME", folder.toString()));
    return all;
  }

  /** Starts an empty broker for the members. */
  public FieldBroker startBroker() throws IOException, InterruptedException {
    return FieldBroker.of(this);
  }

  /** Starts a member's agent without links, and waits until it answers. */
  public FieldNode start(String name) throws IOException, InterruptedException {
    return start(name, List.of());
  }

  /** Starts a member's agent with one link through a proxy, and waits until it answers. */
  public FieldNode start(String name, FieldBroker broker, TcpProxy proxy)
      throws IOException, InterruptedException {
    return start(name, broker.linkFlags(proxy.port()));
  }

  /** Starts a member's agent with more flags, and waits until it answers. */
  public FieldNode start(String name, List<String> flags) throws IOException, InterruptedException {
    List<String> all = new ArrayList<>(List.of("--node-id", name));
    all.addAll(List.of("--data-dir", dataDir(name).toString(), "--swarm", SWARM));
    all.addAll(flags);
    return run(name, all);
  }

  /** Starts an agent with no other flags than these, and waits until it answers. */
  FieldNode run(String name, List<String> flags) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(build.launcher().toString(), "agent", "run"));
    command.addAll(flags);
    Path log = folder.resolve(name + ".log");
    FieldProcess process = FieldProcess.start(name, command, folder, log, environment());
    boolean ready = false;
    try {
      Wait.until(
          name + " answers",
          START_MILLIS_MAX,
          () -> {
            process.checkRunning();
            return calls(name).isPresent();
          });
      FieldNode node = new FieldNode(name, process, calls(name).orElseThrow());
      ready = true;
      return node;
    } finally {
      if (!ready) {
        process.close();
      }
    }
  }

  /**
   * Runs a CLI command against a member's agent, and throws if it fails. Relies on the command's
   * own timeouts.
   */
  String runCommand(String name, List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(build.launcher().toString()));
    command.addAll(arguments);
    command.addAll(List.of("--data-dir", dataDir(name).toString()));
    return FieldProcess.output(FieldProcess.builder(command, folder, environment()));
  }

  /** Returns a command of this build, for the only running member. */
  public RepeatedCommand command(List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(build.launcher().toString()));
    command.addAll(arguments);
    return new RepeatedCommand(command, folder, environment());
  }

  /** Returns an API client for a member's agent; empty if it is not running. */
  public Optional<AgentCalls> calls(String name) {
    return agents.find(Optional.empty(), Optional.of(dataDir(name))).stream()
        .findFirst()
        .flatMap(FieldSwarm::calls);
  }

  /** Returns API clients for all running agents, by name. */
  public Map<String, AgentCalls> calls() {
    Map<String, AgentCalls> all = new TreeMap<>();
    for (RunningAgent agent : agents.list()) {
      calls(agent).ifPresent(found -> all.put(agent.node().text(), found));
    }
    return all;
  }

  /** Returns an API client for the agent; empty if it has exited. */
  private static Optional<AgentCalls> calls(RunningAgent agent) {
    try {
      return Optional.of(agent.calls(CALL_MILLIS_MAX));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the launcher of the running distribution, to start agents with it. */
  static Path findLauncher() throws IOException {
    Path launcher = Path.of(System.getProperty("echofield.home", ""), "bin/echofield");
    if (!Files.isExecutable(launcher)) {
      throw new IOException(
          "cannot find bin/echofield to start agents; run this with tools/echofield");
    }
    return launcher;
  }
}
