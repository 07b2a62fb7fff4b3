package io.echofield.swarmkit.tools.cli;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.api.MessageCatalog;
import io.echofield.swarmkit.app.Agent;
import io.echofield.swarmkit.app.AgentException;
import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.AgentFlags.Flag;
import io.echofield.swarmkit.app.Origin;
import io.echofield.swarmkit.app.RunningAgent;
import io.echofield.swarmkit.app.RunningAgents;
import io.echofield.swarmkit.app.Settings;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.app.Surroundings;
import io.echofield.swarmkit.app.agents.HostNodes;
import io.echofield.swarmkit.app.folder.MachineIdentity;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.machine.FolderListing;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects the local agent that a command addresses, or the settings of a stopped node. */
public final class AgentChoice {
  /**
   * Call timeout for agents found by data folder. Generous, because a busy machine responds slowly.
   */
  private static final int DEMO_TIMEOUT_MILLIS = 30_000;

  private AgentChoice() {}

  private static RunningAgents runningAgents() {
    return RunningAgents.of(Surroundings.ofThisProcess());
  }

  /** Connects to the selected agent. If it is not running, opens its store in this process. */
  static AgentCalls open(Globals globals) {
    Optional<RunningAgent> running = findRunning(globals);
    if (running.isEmpty() && globals.requirement().mustBeRunning()) {
      throw notRunning(globals);
    }
    if (running.isPresent()) {
      return follow(running.get(), globals.timeoutMillis());
    }
    return openStore(
        globals,
        globals.requirement().mayCreateNode()
            ? settingsToCreate(globals)
            : settingsToWrite(globals));
  }

  /** Returns the error for a command that requires the selected agent to be running. */
  public static Failure notRunning(Globals globals) {
    try {
      SettingsResult.Loaded loaded = selectedSettings(globals);
      return unknownNodeFailure(globals, loaded)
          .orElseGet(() ->
              notFound(
                  "no agent is running",
                  "start it: " + StartAdvice.command(globals, loaded.settings())));
    } catch (Failure e) {
      // Monitoring tools treat this exit code as "node down", so use it whatever prevents the
      // start.
      return new Failure(Exit.UNAVAILABLE, e.message(), e.next(), e);
    }
  }

  /**
   * Returns a failure if {@code -n} matches none of this machine's existing nodes. The user may
   * mean another machine, and must not start a second node of that name here.
   */
  public static Optional<Failure> unknownNodeFailure(
      Globals globals, SettingsResult.Loaded loaded) {
    Path folder = loaded.settings().dataDir();
    if (globals.nodeId().isEmpty() || globals.config().or(globals::dataDir).isPresent()) {
      return Optional.empty();
    } else if (!hasDefaultFolder(loaded)) {
      return HostNodes.lastNodeName(folder, MachineIdentity.ofThisMachine())
          .filter(owner -> selectsOtherNode(globals, owner))
          .map(owner -> noSuchNode(globals, List.of(owner.text())));
    } else if (!Files.notExists(folder)) {
      return Optional.empty();
    }
    List<String> localNames =
        runningAgents().list().stream().map(agent -> agent.node().text()).toList();
    if (localNames.isEmpty() && ServiceNode.isInstalled()) {
      return Optional.of(serviceStopped());
    }
    Stream<String> stopped = subfolders(folder.getParent()).stream().map(AgentChoice::name);
    return Optional.of(Stream.concat(localNames.stream(), stopped).distinct().toList())
        .filter(names -> !names.isEmpty())
        .map(names -> noSuchNode(globals, names));
  }

  /** Whether {@code -n} differs from both the given node and the node in the configuration file. */
  private static boolean selectsOtherNode(Globals globals, NodeId node) {
    Optional<NodeId> configured = defaultSettings().map(own -> own.settings().nodeId());
    return globals
        .nodeId()
        .map(AgentChoice::nodeId)
        .filter(typed -> !typed.equals(node) && !configured.equals(Optional.of(typed)))
        .isPresent();
  }

  private static Failure noSuchNode(Globals globals, List<String> localNames) {
    String typed = globals.nodeId().orElseThrow();
    return notFound(
        "this machine has no node " + typed + ", only " + MessageCatalog.joinNames(localNames),
        "if it is on another machine, run the command there, or see: echofield why node "
            + typed
            + (localNames.size() == 1 ? "" : " -n " + ShellWord.of(localNames.getFirst())));
  }

  private static Failure serviceStopped() {
    return notFound(
        "the echofield service is not running", "start it: " + ServiceNode.startCommand());
  }

  /** Returns the settings that apply without any option; empty if they are invalid. */
  static Optional<SettingsResult.Loaded> defaultSettings() {
    return RequiredSettings.read(AgentFlags.none()).fold(Optional::of, faulty -> Optional.empty());
  }

  /**
   * Whether the command targets the system service, because the user selected no node and owns
   * none.
   */
  public static boolean targetsService(Globals globals) {
    return ServiceNode.isInstalled()
        && nodeOptions(globals).isEmpty()
        && defaultSettings()
            .filter(own -> own.file().isEmpty() && hasDefaultFolder(own))
            .filter(own -> otherDataFolders(globals, own).isEmpty())
            .isPresent();
  }

  /**
   * Returns the command that starts the node behind {@code calls}; empty if it is already running.
   */
  public static Optional<String> startCommand(AgentCalls calls) {
    return calls instanceof OfflineCalls offline
        ? Optional.of(offline.startCommand)
        : Optional.empty();
  }

  /** Returns the options with which the user chose the node, to be appended to a command. */
  public static String nodeOptions(Globals globals) {
    StringBuilder flags = new StringBuilder();
    globals.config().ifPresent(file -> flags.append(" -c ").append(ShellWord.of(file)));
    globals.nodeId().ifPresent(node -> flags.append(" -n ").append(ShellWord.of(node)));
    globals.dataDir().ifPresent(dir -> flags.append(" --data-dir ").append(ShellWord.of(dir)));
    return flags.toString();
  }

  /**
   * Returns a hint if this agent is about to create a node although the user has others: they may
   * have forgotten {@code -n}.
   */
  public static Optional<String> newNodeHint(Globals globals, SettingsResult.Loaded loaded) {
    List<Path> others =
        Files.notExists(loaded.settings().dataDir())
            ? otherDataFolders(globals, loaded)
            : List.of();
    if (others.isEmpty()) {
      NodeId node = loaded.settings().nodeId();
      boolean isNew = hasDefaultFolder(loaded) && Files.notExists(loaded.settings().dataDir());
      return isNew
              && ServiceNode.isInstalled()
              && (globals.nodeId().isEmpty() || ServiceNode.hasName(node))
          ? Optional.of(
              node
                  + " is a new, empty node; if you mean the service: "
                  + ServiceNode.startCommand())
          : Optional.empty();
    }
    String names = names(others);
    return Optional.of(
        "%s is a new node; if you mean %s: %s -n %s"
            .formatted(
                loaded.settings().nodeId(),
                others.size() == 1 ? names : "one of " + names,
                StartAdvice.GENERIC_COMMAND,
                others.size() == 1 ? names : "NAME"));
  }

  /** Like {@link #settingsToWrite}, but the node may have no data yet. */
  private static Settings settingsToCreate(Globals globals) {
    Settings settings = selectedSettings(globals).settings();
    if (targetsService(globals) && !ServiceNode.owns(settings.dataDir())) {
      throw serviceStopped(); // This user cannot read the service's configuration.
    }
    if (!Files.notExists(settings.dataDir())) {
      requireReadable(settings.dataDir());
    }
    OwnerProcess.requireOwner(settings.dataDir());
    return settings;
  }

  /**
   * Returns the selected agent if it is running. The default is this user's only agent, else the
   * only agent that this user may access, else the agent in the configuration file.
   *
   * @throws Failure if several agents match
   */
  public static Optional<RunningAgent> findRunning(Globals globals) {
    RunningAgents known = runningAgents();
    boolean isNamed =
        Stream.of(globals.config(), globals.nodeId(), globals.dataDir())
            .anyMatch(Optional::isPresent);
    List<RunningAgent> all = known.list();
    if (!isNamed) {
      List<RunningAgent> own = all.stream().filter(agent -> agent.stranger().isEmpty()).toList();
      List<RunningAgent> nearest = own.isEmpty() ? all : own;
      if (nearest.size() == 1) {
        return nearest.stream().findFirst();
      } else if (nearest.isEmpty()) {
        return findInConfiguredFolder(globals, known);
      }
    }
    List<RunningAgent> found =
        isNamed ? findMatching(globals, known) : findConfigured(globals, known);
    if (found.size() > 1 || (found.isEmpty() && !isNamed)) {
      throw ambiguousAgentFailure(globals.nodeId().isPresent() ? found : all);
    }
    return found.stream().findFirst();
  }

  /** Returns the error that asks the user to select one of these agents. */
  static Failure ambiguousAgentFailure(List<RunningAgent> agents) {
    if (agents.stream().map(RunningAgent::node).distinct().count() == 1) {
      return new Failure(
          Exit.USAGE,
          agents.size() + " nodes called " + agents.getFirst().node() + " are running",
          "choose one with "
              + agents.stream()
                  .map(agent -> "--data-dir " + ShellWord.of(agent.dataDir().toString()))
                  .collect(Collectors.joining(" or ")));
    }
    String list =
        agents.stream()
            .map(agent -> agent.node().text() + " (" + agent.dataDir() + ")")
            .collect(Collectors.joining(", "));
    return new Failure(
        Exit.USAGE, "several agents are running: " + list, "choose one with -n or --data-dir");
  }

  /** Connects to the agent that runs on the given data folder, if there is one. */
  public static Optional<AgentCalls> find(Path dataDir) {
    return runningOn(dataDir).map(agent -> calls(agent, DEMO_TIMEOUT_MILLIS));
  }

  /** Returns the agent that runs on the given data folder. */
  public static Optional<RunningAgent> runningOn(Path dataDir) {
    return runningAgents().find(Optional.empty(), Optional.of(dataDir)).stream().findFirst();
  }

  private static AgentCalls follow(RunningAgent first, int timeoutMillis) {
    AgentRelease.requireSupported(first);
    return new ReconnectingCalls(
        first, () -> runningOn(first.dataDir()), agent -> calls(agent, timeoutMillis));
  }

  /** Connects to one run of an agent: the calls fail once it has restarted. */
  public static AgentCalls calls(RunningAgent agent, int timeoutMillis) {
    try {
      return withTaskDeduplication(agent.calls(timeoutMillis), agent.dataDir());
    } catch (NoSuchFileException e) {
      if (!agent.tokenFile().startsWith(agent.dataDir())) {
        return new StoppingCalls(agent.node());
      }
      throw new Failure(
          Exit.UNAVAILABLE,
          agent.node().text() + " is running, but its data is no longer in " + agent.dataDir(),
          "mount its disk again, or stop the agent: kill " + agent.pid(),
          e);
    } catch (IOException e) {
      throw new Failure(
          Exit.UNAVAILABLE,
          "cannot read the token of " + agent.node().text() + ": " + e.getMessage(),
          "check that this user owns the agent, and that its disk works",
          e);
    }
  }

  /** Rejects all calls to a service that is stopping and has already removed its token copy. */
  private static final class StoppingCalls implements AgentCalls {
    private final NodeId node;

    StoppingCalls(NodeId node) {
      this.node = node;
    }

    @Override
    public ApiAnswer call(String name, Map<String, Object> arguments) {
      return ApiAnswer.error(Exit.UNAVAILABLE, node + " is stopping", "try again");
    }

    @Override
    public void close() {}
  }

  private static AgentCalls withTaskDeduplication(AgentCalls calls, Path dataDir) {
    Path folder = Surroundings.ofThisProcess().stateFolder().resolve("unanswered");
    return new TasksAddedOnce(calls, dataDir, new UnansweredTasks(folder));
  }

  /**
   * Finds agents by node ID and data folder, as far as the user gave them. A configuration file
   * determines both.
   */
  private static List<RunningAgent> findMatching(Globals globals, RunningAgents known) {
    if (globals.config().isPresent()) {
      return findConfigured(globals, known);
    }
    Optional<Path> folder = globals.dataDir().map(dir -> PathArgument.parse(dir).toAbsolutePath());
    List<RunningAgent> found = known.find(globals.nodeId().map(AgentChoice::nodeId), folder);
    if (!found.isEmpty()) {
      return found;
    }
    Optional<RunningAgent> inConfiguredFolder = findInConfiguredFolder(globals, known);
    // If the configuration file sets a data folder, any -n value resolves to it, so check the name.
    Optional<RunningAgent> other =
        inConfiguredFolder.filter(agent ->
            folder.isEmpty()
                && defaultSettings().filter(own -> !hasDefaultFolder(own)).isPresent()
                && selectsOtherNode(globals, agent.node()));
    if (other.isPresent()) {
      throw noSuchNode(globals, List.of(other.get().node().text()));
    }
    return inConfiguredFolder.stream().toList();
  }

  /** Finds an agent by its run record in the configured data folder, whichever user runs it. */
  private static Optional<RunningAgent> findInConfiguredFolder(
      Globals globals, RunningAgents known) {
    Optional<NodeId> node = globals.nodeId().map(AgentChoice::nodeId);
    Stream<Settings> own =
        RequiredSettings.read(AgentOptions.globalFlags(globals))
            .fold(
                loaded -> Stream.of(loaded.settings()),
                // Invalid settings are reported later, by commands that need them.
                faulty -> Stream.<Settings>empty());
    Stream<Settings> service =
        globals.config().or(globals::dataDir).isPresent()
            ? Stream.empty()
            : ServiceNode.settings().stream();
    // Search by data folder, because the node's name in the swarm may differ from its configured
    // name.
    return Stream.concat(
            own.flatMap(
                settings -> known.find(Optional.empty(), Optional.of(settings.dataDir())).stream()),
            service.flatMap(settings -> known.find(node, Optional.of(settings.dataDir())).stream()))
        .findFirst();
  }

  private static List<RunningAgent> findConfigured(Globals globals, RunningAgents known) {
    Settings settings = RequiredSettings.load(AgentOptions.globalFlags(globals)).settings();
    return known.find(Optional.empty(), Optional.of(settings.dataDir()));
  }

  private static NodeId nodeId(String text) {
    try {
      return new NodeId(text);
    } catch (IllegalArgumentException e) {
      throw new Failure(Exit.USAGE, "--node-id: " + e.getMessage(), "", e);
    }
  }

  /**
   * Like {@link #settingsOfStopped}, for a command that opens the node's files for writing: root
   * continues as the user who owns them.
   */
  public static Settings settingsToWrite(Globals globals) {
    Settings settings = settingsOfStopped(globals);
    OwnerProcess.requireOwner(settings.dataDir());
    return settings;
  }

  /**
   * Returns the settings of the chosen node, which is not running but has data.
   *
   * @throws Failure if the node has no data, or this user may not read the data
   */
  public static Settings settingsOfStopped(Globals globals) {
    SettingsResult.Loaded loaded = selectedSettings(globals);
    Path folder = loaded.settings().dataDir();
    requireDisk(folder);
    Optional<Failure> notHere = unknownNodeFailure(globals, loaded);
    if (notHere.isPresent()) {
      throw notHere.get();
    } else if (Files.notExists(folder)) {
      List<Path> others = otherDataFolders(globals, loaded);
      if (others.size() > 1) {
        String list = names(others);
        throw new Failure(
            Exit.USAGE,
            "no agent is running, and several nodes have data here: " + list,
            "choose one with -n");
      }
      throw notFound(
          "no agent is running, and there is no data in " + folder,
          "start one: " + StartAdvice.command(globals, loaded.settings()));
    }
    requireReadable(folder);
    return loaded.settings();
  }

  /**
   * Like {@link #selectedSettings(Globals, AgentFlags)}, for a command without settings of its own.
   */
  public static SettingsResult.Loaded selectedSettings(Globals globals) {
    return selectedSettings(globals, AgentOptions.globalFlags(globals));
  }

  /**
   * Returns the settings of the chosen node, which may have no data yet. If the user did not choose
   * one, this is the node of the configuration file; else the only node of this user; else the
   * service.
   *
   * @param flags the flags of {@code globals}, plus any flags of the command
   */
  static SettingsResult.Loaded selectedSettings(Globals globals, AgentFlags flags) {
    SettingsResult.Loaded loaded = RequiredSettings.load(flags);
    if (!hasDefaultFolder(loaded) || !Files.notExists(loaded.settings().dataDir())) {
      return loaded;
    }
    List<Path> others = otherDataFolders(globals, loaded);
    if (others.size() == 1) {
      return RequiredSettings.load(
          flags.with(Flag.NODE_ID, others.getFirst().getFileName().toString()));
    }
    Optional<String> fault = targetsService(globals) ? ServiceNode.configError() : Optional.empty();
    if (fault.isPresent()) {
      throw new Failure(
          Exit.CONFIG,
          "the service cannot start: " + fault.get(),
          "see: " + ServiceNode.checkCommand());
    }
    NodeId self = loaded.settings().nodeId();
    Optional<SettingsResult.Loaded> service = ServiceNode.load(flags);
    if (service.isPresent()
        && loaded.file().isEmpty()
        && others.isEmpty()
        && (globals.nodeId().isEmpty() || ServiceNode.hasName(self))) {
      return service.get();
    }
    return loaded;
  }

  /** Returns the data folders of this user's other nodes; none if the user chose a node. */
  private static List<Path> otherDataFolders(Globals globals, SettingsResult.Loaded loaded) {
    return hasDefaultFolder(loaded) && globals.nodeId().isEmpty()
        ? subfolders(loaded.settings().dataDir().getParent())
        : List.of();
  }

  private static String names(List<Path> folders) {
    return folders.stream().map(AgentChoice::name).collect(Collectors.joining(", "));
  }

  private static String name(Path folder) {
    return folder.getFileName().toString();
  }

  private static boolean hasDefaultFolder(SettingsResult.Loaded loaded) {
    return loaded.chosen().get("data_dir").origin().equals(Origin.DEFAULT);
  }

  /**
   * Returns the error for an agent that was not found. If this machine runs a service that this
   * user may not access, the error reports that instead.
   *
   * @param message the default message
   * @param next the default next step
   */
  public static Failure notFound(String message, String next) {
    return serviceAccessFailure().orElseGet(() -> new Failure(Exit.UNAVAILABLE, message, next));
  }

  /** Returns a failure if the system service is running but this user may not access it. */
  public static Optional<Failure> serviceAccessFailure() {
    return runningAgents()
        .closedService()
        .map(service ->
            new Failure(
                Exit.UNAVAILABLE,
                "the agent runs as %s and allows only root and the group %s"
                    .formatted(service.user(), service.group()),
                "run: sudo usermod -aG %s $USER, and log in again".formatted(service.group())));
  }

  private static void requireDisk(Path folder) {
    try {
      new NodeFolders(folder).requireDisk();
    } catch (AgentException e) {
      throw new Failure(e);
    }
  }

  /** Refuses a data folder that this user may not read. */
  static void requireReadable(Path folder) {
    if (Files.isReadable(folder)) {
      return;
    }
    if (ServiceNode.owns(folder)) {
      throw serviceStopped();
    }
    throw notFound(
        "no agent is running that this user may access, and the data in "
            + folder
            + " belongs to another user",
        "run this command as root, or start that agent");
  }

  private static List<Path> subfolders(Path parent) {
    try {
      return FolderListing.orEmpty(parent).stream().filter(Files::isDirectory).toList();
    } catch (IOException e) {
      throw new Failure(Exit.CANNOT_CREATE, "cannot read " + parent, "check its owner", e);
    }
  }

  private static AgentCalls openStore(Globals globals, Settings settings) {
    Logging.setUp(globals.isVerbose() ? "info" : "error", globals.isVerbose());
    long endNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(globals.timeoutMillis());
    while (true) {
      try {
        Agent offline = Agent.offline(settings);
        String start = StartAdvice.command(globals, settings);
        return new OfflineCalls(
            withTaskDeduplication(offline.api(), settings.dataDir()), offline, start);
      } catch (AgentException e) {
        // The store is in use: an agent is starting, and will soon accept calls.
        Optional<RunningAgent> started = findRunning(globals);
        if (started.isPresent()) {
          return follow(started.get(), globals.timeoutMillis());
        } else if (!e.isHeld() || System.nanoTime() - endNanos > 0) {
          throw new Failure(e);
        }
      }
    }
  }

  /** Serves calls for a stopped node from a store that this process opened. */
  private static final class OfflineCalls implements AgentCalls {
    private final AgentCalls calls;
    private final Agent offline;
    private final String startCommand;

    /**
     * Creates an instance.
     *
     * @param startCommand the command that starts the node
     */
    OfflineCalls(AgentCalls calls, Agent offline, String startCommand) {
      this.calls = calls;
      this.offline = offline;
      this.startCommand = startCommand;
    }

    @Override
    public ApiAnswer call(String command, Map<String, Object> arguments) {
      ApiAnswer answer = calls.call(command, arguments);
      return new ApiAnswer(answer.exit(), StartAdvice.substitute(answer.document(), startCommand));
    }

    @Override
    public void close() {
      offline.close();
    }
  }
}
