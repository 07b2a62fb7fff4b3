package io.echofield.swarmkit.app;

import io.echofield.swarmkit.app.agents.AgentRecord;
import io.echofield.swarmkit.app.agents.ApiToken;
import io.echofield.swarmkit.app.agents.InaccessibleService;
import io.echofield.swarmkit.app.agents.ServiceFolder;
import io.echofield.swarmkit.app.agents.TimedFileReads;
import io.echofield.swarmkit.app.folder.NodeFolders;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.text.NaturalOrder;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the running agents on this machine that the current user may control.
 *
 * <p>An agent writes its record, a small file, to every place where a command may look:
 *
 * <ul>
 *   <li>{@code ~/.local/state/echofield} and {@code $XDG_RUNTIME_DIR/echofield}, for its own user:
 *       a cron job lacks that variable, and one home may serve several machines;
 *   <li>the {@link ServiceFolder}, if the agent is the service of this machine, for root and the
 *       service's group;
 *   <li>its data folder, for users who know and may read it.
 *       <p>Another user may have written a record, and a command sends its token to the address in
 *       it. So a record is used only if its address is on this machine, and another user's record
 *       may only refer to files owned by that user. This keeps root from reading a user's token and
 *       handing it to another user. Records of dead processes are ignored. Thread-safe.
 */
public final class RunningAgents {
  private static final Logger LOG = LoggerFactory.getLogger(RunningAgents.class);

  /** Maximum number of record files read from one folder. Further ones are ignored. */
  static final int ENTRIES_MAX = 1_000;

  private static final Comparator<RunningAgent> ORDER =
      Comparator.comparing((RunningAgent agent) -> agent.node().text(), NaturalOrder.NAMES)
          .thenComparing(RunningAgent::dataDir);

  private final List<Path> folders;
  private final ServiceFolder service;

  private RunningAgents(List<Path> folders, ServiceFolder service) {
    this.folders = List.copyOf(folders);
    this.service = service;
  }

  /** Returns the registry of agents for the user of this process environment. */
  public static RunningAgents of(Surroundings surroundings) {
    List<Path> folders = new ArrayList<>();
    folders.add(surroundings.stateFolder());
    surroundings
        .variable("XDG_RUNTIME_DIR")
        .map(surroundings.workingFolder()::resolve)
        .filter(Files::isDirectory)
        .filter(Files::isWritable)
        .ifPresent(folder -> folders.add(folder.resolve("echofield")));
    return new RunningAgents(folders, ServiceFolder.of(surroundings));
  }

  /**
   * Writes the record of an agent to every possible place, and replaces an older record of the same
   * node and data folder.
   *
   * @throws IOException the first failure, if the record cannot be written anywhere
   */
  public void register(RunningAgent agent) throws IOException {
    List<IOException> failures = new ArrayList<>();
    int written = 0;
    for (Path folder : folders) {
      written += attempt(failures, () -> registerIn(folder, agent));
    }
    if (service.isOwnedByThisUser()) {
      written += attempt(failures, () -> registerAsService(agent));
    }
    Path dataDirRecord = new NodeFolders(agent.dataDir()).agentRecord();
    int writtenInDataDir =
        attempt(failures, () -> PrivateText.writeCache(dataDirRecord, AgentRecord.text(agent)));
    if (written + writtenInDataDir == 0) {
      throw failures.getFirst();
    } else if (written == 0) {
      LOG.warn(
          "known=data-dir reason=\"{}\" next=\"name it: --data-dir {}\"",
          FileErrors.of(failures.getFirst()),
          agent.dataDir());
    }
  }

  private static int attempt(List<IOException> failures, FileStep step) {
    try {
      step.run();
      return 1;
    } catch (IOException e) {
      failures.add(e);
      return 0;
    }
  }

  private static void registerIn(Path folder, RunningAgent agent) throws IOException {
    // A process that root started for another user must not create folders in root's home.
    if (!Files.isDirectory(folder) && !Files.isWritable(FileErrors.nearestFolder(folder))) {
      throw new AccessDeniedException(folder.toString());
    }
    PrivateText.ensureFolder(folder);
    PrivateText.writeCache(folder.resolve(AgentRecord.fileName(agent)), AgentRecord.text(agent));
  }

  private void registerAsService(RunningAgent agent) throws IOException {
    Path record = service.path().resolve(AgentRecord.fileName(agent));
    Path token = ServiceFolder.tokenFile(record);
    PrivateText.writeForGroup(token, ApiToken.read(agent.tokenFile()).hex() + "\n");
    RunningAgent serviceAgent =
        new RunningAgent(
            agent.node(), agent.process(), agent.dataDir(), agent.http(), token, agent.started());
    PrivateText.writeForGroup(record, AgentRecord.text(serviceAgent));
  }

  /**
   * Creates the folder in which an agent that this user starts under another account can register
   * itself. Where that fails, the agent is found through its data folder.
   */
  public void prepare() {
    attempt(new ArrayList<>(), () -> PrivateText.ensureFolder(folders.getFirst()));
  }

  /**
   * Removes the records of an agent, unless another process has replaced them.
   *
   * @throws IOException if a record cannot be removed
   */
  public void unregister(RunningAgent agent) throws IOException {
    String name = AgentRecord.fileName(agent);
    List<Path> records = new ArrayList<>();
    for (Path folder : folders) {
      records.add(folder.resolve(name));
    }
    records.add(new NodeFolders(agent.dataDir()).agentRecord());
    records.add(service.path().resolve(name));
    List<IOException> failures = new ArrayList<>();
    for (Path record : records) {
      if (AgentRecord.read(record)
          .filter(entry -> entry.process().equals(agent.process()))
          .isPresent()) {
        attempt(failures, () -> AtomicFile.delete(record));
        attempt(failures, () -> Files.deleteIfExists(ServiceFolder.tokenFile(record)));
      }
    }
    if (!failures.isEmpty()) {
      throw failures.getFirst();
    }
  }

  /** Returns all running agents, sorted by node and data folder. */
  public List<RunningAgent> list() {
    Map<Object, RunningAgent> agents = new HashMap<>();
    for (Path folder : folders) {
      List<Path> files = listRecordFiles(folder);
      for (Path file : files) {
        Optional<RunningAgent> agent = AgentRecord.read(file);
        if (agent.isPresent() && !agent.get().process().isAlive()) {
          remove(file);
        }
        agent.ifPresent(found -> addIfAlive(agents, found));
      }
      files.forEach(RunningAgents::removeIfDangling);
    }
    // The service itself replaces its old records at its next start.
    listRecordFiles(service.path())
        .forEach(file -> AgentRecord.read(file).ifPresent(found -> addIfAlive(agents, found)));
    return agents.values().stream().sorted(ORDER).toList();
  }

  private static void addIfAlive(Map<Object, RunningAgent> agents, RunningAgent found) {
    if (found.process().isAlive()) {
      agents.putIfAbsent(List.of(found.process(), found.dataDir()), found);
    }
  }

  /**
   * Returns the running agents that match a node name and a data folder.
   *
   * @param node the node name; empty matches any
   * @param dataDir the data folder; empty matches any. If given, another user's agent on this
   *     folder is found too
   */
  public List<RunningAgent> find(Optional<NodeId> node, Optional<Path> dataDir) {
    Optional<Path> wanted = dataDir.map(RunningAgents::realPath);
    List<RunningAgent> found = new ArrayList<>(list());
    if (wanted.isPresent()
        && found.stream().noneMatch(agent -> realPath(agent.dataDir()).equals(wanted.get()))) {
      findInDataDir(wanted.get()).ifPresent(found::add);
    }
    return found.stream()
        .filter(agent -> node.isEmpty() || agent.node().equals(node.get()))
        .filter(agent -> wanted.isEmpty() || realPath(agent.dataDir()).equals(wanted.get()))
        .toList();
  }

  /** Returns the agent that is running on a data folder, according to the record in that folder. */
  private static Optional<RunningAgent> findInDataDir(Path dataDir) {
    try {
      return TimedFileReads.await(() -> AgentRecord.read(new NodeFolders(dataDir).agentRecord()))
          .filter(agent -> agent.process().isAlive());
    } catch (IOException e) {
      return Optional.empty(); // The code that opens the folder reports the error.
    }
  }

  /** Returns this machine's service if the current user may not call it. */
  public Optional<InaccessibleService> closedService() {
    return service.inaccessibleService();
  }

  /** Resolves symbolic links, since one folder may have several paths. */
  private static Path realPath(Path folder) {
    try {
      return TimedFileReads.await(folder::toRealPath);
    } catch (IOException e) {
      // The folder is gone or unreachable: compare its name.
      return folder.toAbsolutePath().normalize();
    }
  }

  private static List<Path> listRecordFiles(Path folder) {
    List<Path> files = new ArrayList<>();
    if (!Files.isDirectory(folder)) {
      return List.copyOf(files);
    }
    try (DirectoryStream<Path> found = Files.newDirectoryStream(folder, AgentRecord.FILE_GLOB)) {
      if (PrivateText.othersMayWrite(folder)) {
        // A forged record in this folder could send our token to another user. No agent registers
        // in such a folder.
        return List.of();
      }
      for (Path file : found) {
        if (files.size() < ENTRIES_MAX) {
          files.add(file);
        }
      }
    } catch (IOException e) {
      // An unreadable folder has no usable records. Registering there reports the error.
      return List.of();
    }
    return List.copyOf(files);
  }

  private static void removeIfDangling(Path file) {
    if (Files.isSymbolicLink(file) && Files.notExists(file)) {
      remove(file);
    }
  }

  /** Removes a dead agent's record. Failure is harmless, since stale records are ignored. */
  private static void remove(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      // The failure is harmless, because dead agents are never listed.
    }
  }
}
