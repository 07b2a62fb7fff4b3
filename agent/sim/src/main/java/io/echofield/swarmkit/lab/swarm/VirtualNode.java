package io.echofield.swarmkit.lab.swarm;

import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.health.Resource;
import io.echofield.swarmkit.core.health.Usage;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Signer;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.HealingSettings;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.ReadOnly;
import io.echofield.swarmkit.core.node.event.Reply;
import io.echofield.swarmkit.core.node.event.ReserveShare;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkView;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A simulated machine with a name, a key, an in-memory data folder and links to cells. A real
 * {@link SwarmNode} runs on it, in one {@link VirtualProcess} after the other.
 */
public final class VirtualNode implements Comparable<VirtualNode> {
  static final long BEACON_MILLIS = 15_000;
  static final long HEALTH_MILLIS = 30_000;

  /**
   * Longest suspension that a node's connections survive. After that, the brokers have closed them.
   */
  static final long KEEP_ALIVE_MILLIS = 60_000;

  // Set at construction.
  private final VirtualSwarm swarm;
  private final int number;
  private final NodeId id;
  private final Signer keys;
  private final List<VirtualCell> cells;
  private final VirtualLinks links;

  // Settings that tests may change
  public final VirtualClock clock;

  public long remedyMillis = 50;

  /** The result of each action, or why it failed. */
  public String remedyText = "ran";

  /** The age at which a peer's health counts as silent; 0: four beacon intervals. */
  public long maxAgeMillis;

  /** Whether the node reconciles only the live set; applies from its next start. */
  public boolean liveOnly;

  /** Whether the node's links are metered; applies from its next connection. */
  public boolean metered;

  /** The node's slow connections by cell; set before it starts. */
  public final Map<VirtualCell, VirtualLine> slowLines = new HashMap<>();

  /** Whether the node publishes its health after each check; applies from its next start. */
  public boolean publishesEveryReport;

  /** The node's links with {@code documents: false}; applies from its next start. */
  public List<LinkName> linksWithoutDocuments = List.of();

  /** The setting {@code health.readings}. */
  public List<String> namedReadings = List.of();

  /** The pending crash points. The node crashes once at each, when it next reaches it. */
  public final Set<CrashPoint> crashes = EnumSet.noneOf(CrashPoint.class);

  /** The node restarts this long after a planned crash, in milliseconds; -1: never. */
  public long restartMillis = -1;

  /** Whether the disk is full, so that commits fail until {@link #freeDisk} is called. */
  public boolean diskFull;

  /** Whether the node's actions wait for approvals; applies from its next start. */
  public boolean requiresApproval;

  /** Whether actions with side effects run as a dry run. */
  public boolean dryRun;

  public VirtualMachine machine = VirtualMachine.HEALTHY;

  public List<Rule> rules = List.of();
  public HealingSettings healing = HealingSettings.DEFAULT;
  public String version = "";

  /** The profile that the node publishes to peers, if any. */
  public Optional<NodeProfile> profile = Optional.empty();

  public final SortedMap<String, String> labels = new TreeMap<>();

  // State that survives a crash
  private final VirtualFolder folder = new VirtualFolder();

  // Results that tests inspect
  public final List<Job.RunAction> executedJobs = new ArrayList<>();
  public final List<TaskId> acknowledgedTasks = new ArrayList<>();

  // State of the current process
  /** The current process; null while the node is stopped. */
  private VirtualProcess process;

  private long startsAndStops;

  VirtualNode(VirtualSwarm swarm, int number, NodeId id, List<VirtualCell> cells) {
    this.number = number;
    this.swarm = swarm;
    this.id = id;
    this.keys = swarm.settings().keys().key(id.text());
    this.cells = new ArrayList<>(cells);
    this.links = new VirtualLinks(this);
    this.clock = new VirtualClock(swarm);
  }

  public NodeId id() {
    return id;
  }

  public Author author() {
    return keys.author();
  }

  public Signer keys() {
    return keys;
  }

  /** Returns this node's index in the swarm, from 0. */
  public int number() {
    return number;
  }

  public VirtualSwarm swarm() {
    return swarm;
  }

  public List<VirtualCell> cells() {
    return cells;
  }

  public boolean isRunning() {
    return process != null;
  }

  /** Returns the core. The node must be running. */
  public SwarmNode core() {
    return process.core();
  }

  /**
   * Returns how often the node has started or stopped. A change means that its process has ended or
   * been replaced.
   */
  public long startsAndStops() {
    return startsAndStops;
  }

  VirtualProcess process() {
    return process;
  }

  /** Returns the store, which is available even while the node is stopped. */
  public MemoryStore store() {
    return folder.store();
  }

  /** Whether the process is suspended: no event reaches it. */
  public boolean isSuspended() {
    return isRunning() && process.isSuspended();
  }

  /** Whether the core knows that its store is read-only. */
  public boolean isReadOnly() {
    return isRunning() && process.isReadOnly();
  }

  /**
   * Starts a process on the existing store. If the store has no roster, imports one that lists all
   * nodes.
   */
  public void start() {
    startsAndStops++;
    clock.boot();
    Restored restored = folder.store().open();
    swarm.watchers().forEach(watcher -> watcher.onProcessStart(this));
    process = new VirtualProcess(this, folder, restored);
    if (!swarm.isOpen() && core().roster().version() == 0) {
      command(new Command.ImportEntries(swarm.roster()));
    } else {
      process.apply(Event.Tick::new);
    }
    cells.forEach(links::connectIfReachable);
  }

  /**
   * Simulates a crash that loses everything but the store. Connected brokers report it to the other
   * nodes.
   */
  public void crash() {
    long session = isRunning() ? core().session() : 0;
    List<VirtualCell> noticing = cells.stream().filter(cell -> cell.connected(this)).toList();
    stop();
    noticing.forEach(cell -> cell.publishWill(this, session));
  }

  /** Sends a shutdown notice and stops. The process must not be suspended. */
  public void leave() {
    sendShutdownNotice();
    if (isRunning()) {
      stop();
    }
  }

  private void stop() {
    startsAndStops++;
    if (isRunning()) {
      process.end();
      process = null;
    }
    cells.forEach(cell -> cell.disconnect(this));
    folder.store().close();
    swarm.watchers().forEach(watcher -> watcher.onProcessEnd(this));
  }

  public void restart() {
    crash();
    start();
  }

  /** Ends the process in a planned crash, or after an exception of the core. */
  void crashAndScheduleRestart() {
    crash();
    if (restartMillis >= 0) {
      long current = startsAndStops;
      swarm.schedule(
          restartMillis,
          () -> {
            if (startsAndStops == current && restartMillis >= 0) {
              start();
            }
          });
    }
  }

  /**
   * Suspends the process: no event reaches it, and its monotonic clock stops; the wall clock runs
   * on.
   */
  public void suspend() {
    if (isRunning()) {
      process.suspend();
    }
  }

  /**
   * Resumes the process. After a long time its links notice that they were closed, and connect
   * again.
   */
  public void resume() {
    resume(true);
  }

  /** Resumes the process as after SIGSTOP, during which the monotonic clock runs on. */
  public void thaw() {
    resume(false);
  }

  private void resume(boolean monotonicClockStopped) {
    if (!isSuspended()) {
      return;
    }
    VirtualProcess resumed = process;
    if (resumed.resume(monotonicClockStopped) > KEEP_ALIVE_MILLIS) {
      links.reconnect(resumed);
    }
  }

  /** Frees space on the disk; the node notices. */
  public void freeDisk() {
    diskFull = false;
    if (isReadOnly()) {
      process.runOrDefer(process::onStoreWritable);
    }
  }

  /** Reports a resource's usage to the running node. */
  public void reportUsage(Resource resource, int percent) {
    Usage usage = new Usage(resource, percent, percent + " of 100 MB");
    process.apply(now -> new Event.UsageMeasured(now, usage));
  }

  /** Tells the core that the store writes into its reserve, in which these shares have room. */
  public void enterReserve(ReserveShare... shares) {
    ReadOnly why = new ReadOnly(ReadOnly.Cause.FULL, "no space left", Optional.of(List.of(shares)));
    process.apply(now -> new Event.StoreReadOnly(now, why));
  }

  public void leaveReserve() {
    process.apply(Event.StoreWritable::new);
  }

  /** Returns everything committed so far, for {@link #restore}. */
  public List<List<Write>> backup() {
    return folder.backup();
  }

  /**
   * Rolls back the whole disk, leaving no trace of the restore in the data folder. The node must be
   * stopped.
   */
  public void restore(List<List<Write>> backup) {
    folder.restore(backup);
    notifyRestored();
  }

  /** Restores an older state of the store alone; the node must be stopped. */
  public void restoreStore(List<List<Write>> backup) {
    folder.restoreStore(backup);
    notifyRestored();
  }

  private void notifyRestored() {
    boolean shown = folder.showsRestore();
    swarm.watchers().forEach(watcher -> watcher.onRestore(this, shown));
  }

  /** Sets where the next start finds the continuity record. The node must be stopped. */
  public void move(ContinuityFound.Place to) {
    folder.move(to);
  }

  /** Deletes the continuity record outside the store. */
  public void loseRecord() {
    folder.loseRecord();
  }

  /** Copies another node's folder; both nodes have the same name and key, and must be stopped. */
  void copyFrom(VirtualNode original) {
    folder.copyFrom(original.folder);
    acknowledgedTasks.addAll(original.acknowledgedTasks);
  }

  /** Returns the continuity record, which is kept outside the store. */
  public Optional<Continuity> record() {
    return folder.record();
  }

  /** Takes the link to this cell down; the node notices. */
  public void cut(VirtualCell cell) {
    links.cut(cell);
  }

  /** Cuts the link. The broker publishes the will after this time, unless the node is back. */
  public void cutWithWill(VirtualCell cell, long afterMillis) {
    if (cell.connected(this)) {
      long session = core().session();
      swarm.schedule(
          afterMillis,
          () -> {
            if (cell.isUp() && !cell.connected(this)) {
              cell.publishWill(this, session);
            }
          });
    }
    cut(cell);
  }

  /** Gives the running node a further link, which stays down until {@link #heal}. */
  public void attach(VirtualCell cell) {
    cells.add(cell);
    links.cut(cell);
    process.apply(now -> new Event.LinkAdded(now, cell.name(), false));
  }

  /** Removes a link that {@link #attach} added. */
  public void detach(VirtualCell cell) {
    cell.disconnect(this);
    if (isRunning()) {
      process.apply(now -> new Event.LinkRemoved(now, cell.name()));
    }
    cells.remove(cell);
  }

  /** Sets the members whose last reports the running node relays. */
  public void relayReportsOf(List<Author> members) {
    process.apply(now -> new Event.RelayedMembersChanged(now, members));
  }

  public boolean isCut(VirtualCell cell) {
    return links.isCut(cell);
  }

  public void heal(VirtualCell cell) {
    links.heal(cell);
  }

  /** Whether this node's link to a cell is metered and receives no feed. */
  public boolean lacksFeed(VirtualCell cell) {
    return cell.connected(this) && links.lacksFeed(cell);
  }

  VirtualLinks links() {
    return links;
  }

  public void sendShutdownNotice() {
    command(new Command.Shutdown(true));
  }

  /** Sends the shutdown notice as if the node were terminated by a signal. */
  public void sendSignalShutdownNotice() {
    command(new Command.Shutdown(false));
  }

  /** Creates a task for a node; it is acknowledged on return, unless the node crashed meanwhile. */
  public Optional<TaskId> add(VirtualNode target, String action) {
    return add(target, action, 1);
  }

  public Optional<TaskId> add(VirtualNode target, String action, int attemptsMax) {
    return add(Optional.of(target), action, attemptsMax, Optional.empty(), false);
  }

  /** Creates an any-node task. */
  public Optional<TaskId> addForAny(String action, int attemptsMax) {
    return add(Optional.empty(), action, attemptsMax, Optional.empty(), false);
  }

  /**
   * Creates a task; it is acknowledged on return, unless the node crashed meanwhile.
   *
   * @param target the target node; empty for an any-node task, even an exclusive one
   * @param after the task that must be done before
   * @param exclusive whether the task is limited to one attempt
   */
  public Optional<TaskId> add(
      Optional<VirtualNode> target,
      String action,
      int attemptsMax,
      Optional<TaskId> after,
      boolean exclusive) {
    return add(target, action, Map.of(), attemptsMax, after, exclusive);
  }

  /** Creates a task with parameters. */
  public Optional<TaskId> add(
      Optional<VirtualNode> target,
      String action,
      Map<String, String> parameters,
      int attemptsMax,
      Optional<TaskId> after,
      boolean exclusive) {
    int attempts = exclusive ? 1 : attemptsMax;
    Spec spec = new Spec(1, Spec.PRIORITY_DEFAULT, 0, attempts, new TreeMap<>(parameters));
    Command.AddTask command =
        new Command.AddTask(
            new ActionName(action),
            target.map(VirtualNode::author),
            List.of(),
            after,
            spec,
            exclusive,
            exclusive,
            Optional.empty());
    Optional<TaskId> task =
        command(command)
            .flatMap(
                r -> r instanceof Reply.Accepted accepted ? accepted.task() : Optional.empty());
    task.ifPresent(acknowledgedTasks::add);
    return task;
  }

  public Optional<Reply.Result> cancel(TaskId task) {
    return command(new Command.CancelTask(task.key(), "not needed"));
  }

  public Optional<Reply.Result> reopen(TaskId task) {
    return command(new Command.ReopenTask(task.key()));
  }

  public Optional<Reply.Result> retry(TaskId task) {
    return command(new Command.RetryTask(task.key()));
  }

  /** Merges entries as from a file that an operator imports. */
  public void importEntries(List<Entry> entries) {
    command(new Command.ImportEntries(entries));
  }

  /** Returns the reply; empty if the node crashed before the result was durable. */
  public Optional<Reply.Result> command(Command command) {
    return process.command(command);
  }

  /** Delivers a frame from the transport. */
  public void receive(
      VirtualCell cell, Channel channel, NodeId writer, boolean retained, Bytes frame) {
    if (isSuspended()) {
      return;
    }
    for (SwarmWatcher watcher : swarm.watchers()) {
      watcher.onDelivery(this, cell, channel, retained, frame);
    }
    process.apply(now ->
        new Event.FrameReceived(now, cell.name(), channel, Optional.of(writer), retained, frame));
  }

  public Optional<TaskView> task(TaskId task) {
    return core().ledger().task(task.key());
  }

  public LinkView link(VirtualCell cell) {
    return core().links().stream()
        .filter(view -> view.name().equals(cell.name()))
        .findFirst()
        .orElseThrow();
  }

  /** Returns a description of the ledger that is equal on all nodes once they have converged. */
  public String state() {
    return LedgerComparison.text(core().ledger());
  }

  /** Returns this node's wall-clock time. */
  public long wallMillis() {
    return clock.now().wallMillis();
  }

  @Override
  public int compareTo(VirtualNode other) {
    int byId = id.compareTo(other.id);
    return byId != 0 ? byId : Integer.compare(number, other.number);
  }

  @Override
  public boolean equals(Object other) {
    return this == other;
  }

  @Override
  public int hashCode() {
    return id.hashCode();
  }

  @Override
  public String toString() {
    return id.text();
  }
}
