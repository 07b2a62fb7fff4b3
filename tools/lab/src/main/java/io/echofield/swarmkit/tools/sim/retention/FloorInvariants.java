package io.echofield.swarmkit.tools.sim.retention;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.ArrivingFloors;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Floor;
import io.echofield.swarmkit.core.ledger.FloorNotes;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Checks the retention invariants V-20 to V-22. */
final class FloorInvariants implements SwarmWatcher {
  private record Run(TaskKey task, int gen) {}

  final List<String> violations = new ArrayList<>();

  private final VirtualSwarm swarm;
  private final Map<TaskKey, Entry> createByTask = new HashMap<>();

  /** The entries that their authors stored durably and have not lost in a restore. */
  private final Set<Entry> acknowledgedEntries = new LinkedHashSet<>();

  /** Each retention floor as its author applies it, by its head entry. */
  private final Map<Entry, Floor> floors = new LinkedHashMap<>();

  private final Map<VirtualNode, Map<Run, Author>> knownDone = new HashMap<>();
  private final Map<VirtualNode, Set<TaskKey>> createdSinceStart = new HashMap<>();
  private final Set<Author> restoredAuthors = new HashSet<>();

  FloorInvariants(VirtualSwarm swarm) {
    this.swarm = swarm;
  }

  int floorsWritten() {
    return floors.size();
  }

  /** Notes the first violation; later ones mostly follow from it. */
  @FormatMethod
  void reportViolation(@FormatString String format, Object... values) {
    if (violations.isEmpty()) {
      violations.add(Texts.format(format, values) + " at " + swarm.nowMillis() / 1_000 + " s");
    }
  }

  @Override
  public void onProcessStart(VirtualNode node) {
    createdSinceStart.put(node, new HashSet<>());
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Append append) {
        onAppend(node, append.stored().entry());
      }
    }
    if (event instanceof Event.CommandReceived given
        && given.command() instanceof Command.AddFloor) {
      ArrivingFloors own = node.core().ledger().floors();
      own.newestHead().ifPresent(head -> floors.put(head, own.combinedFloor()));
    }
  }

  private void onAppend(VirtualNode node, Entry entry) {
    if (entry.body() instanceof Body.Life life && life.phase() == Phase.DONE) {
      knownDone
          .computeIfAbsent(node, any -> new HashMap<>())
          .put(new Run(entry.key().orElseThrow(), life.gen()), entry.author());
    }
    if (entry.log().equals(new LogId(node.author(), (int) node.core().epoch()))
        && entry.key().isPresent()
        && !FloorNotes.isFloorNote(entry)) {
      acknowledgedEntries.add(entry);
    }
  }

  @Override
  public void onCompose(VirtualNode node, Entry entry) {
    if (entry.body() instanceof Body.Create) {
      createByTask.put(TaskKey.of(entry.id()), entry);
      createdSinceStart.get(node).add(TaskKey.of(entry.id()));
    }
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    restoredAuthors.add(node.author());
    knownDone.remove(node);
    acknowledgedEntries.removeIf(entry ->
        entry.author().equals(node.author()) && !node.store().reader().contains(entry.id()));
  }

  @Override
  public void onJobStart(VirtualNode node, Job.RunAction job) {
    TaskKey key = job.task().key();
    Entry create = createByTask.get(key);
    Ledger ledger = node.core().ledger();
    boolean named =
        !createdSinceStart.get(node).contains(key)
            && floors.entrySet().stream()
                .filter(
                    floor -> floor.getValue().number() >= ledger.floors().combinedFloor().number())
                .filter(floor -> ledger.reader().contains(floor.getKey().id()))
                .anyMatch(floor -> floor.getValue().forgets(create));
    if (ledger.floor().forgets(create) || named) {
      reportViolation(
          "%s started %s, although a known retention floor had closed that task",
          node, key.brief());
    }
    // A floor may discard the DONE entry of a restored node, until that node writes it again.
    Author finisher = knownDone.getOrDefault(node, Map.of()).get(new Run(key, job.gen()));
    if (finisher != null && !restoredAuthors.contains(finisher)) {
      reportViolation("%s started %s, although it knew that the task was done", node, key.brief());
    }
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    reportViolation("%s failed: %s in %s", node, why, why.getStackTrace()[0]);
  }

  /** Checks a swarm that has converged. */
  void checkConverged(Set<Entry> archived) {
    swarm.nodes().forEach(this::checkStore);
    Set<Entry> all = new HashSet<>(archived);
    swarm
        .node(0)
        .store()
        .reader()
        .arrivals(0, Integer.MAX_VALUE)
        .forEach(one -> all.add(one.entry()));
    acknowledgedEntries.stream()
        .filter(entry -> !all.contains(entry))
        .filter(entry -> !restoredAuthors.contains(entry.author()) || !isRescued(entry, all))
        .limit(1)
        .forEach(entry ->
            reportViolation(
                "entry %d of log %s is in no ledger or archive: %s",
                entry.seq(), entry.log(), entry.body()));
  }

  /**
   * Whether the author of a lost entry has written it again, or has recorded its task as
   * undelivered.
   */
  private static boolean isRescued(Entry lost, Set<Entry> all) {
    String task = lost.key().orElseThrow().toString();
    return all.stream()
        .filter(entry -> entry.author().equals(lost.author()))
        .anyMatch(entry ->
            entry.body() instanceof Body.Create record
                ? record.spec().parameters().getOrDefault("task", "").startsWith(task)
                : entry.task().equals(lost.task()) && entry.body().equals(lost.body()));
  }

  /**
   * Checks that a node has the base's floor, and that its log states match the floor and the stored
   * entries.
   */
  private void checkStore(VirtualNode node) {
    Restored stored = node.store().restored();
    Floor floor = stored.floor().floor();
    if (!floor.equals(swarm.node(0).core().ledger().floor())) {
      reportViolation("%s has a different retention floor from %s", node, swarm.node(0));
    }
    SortedMap<LogId, LogState> counted = new TreeMap<>();
    for (StoredEntry each : node.store().reader().arrivals(0, Integer.MAX_VALUE)) {
      LogId log = each.entry().log();
      counted.put(log, counted.getOrDefault(log, floor.state(log)).plus(each.entry()));
      if (floor.forgets(each.entry())) {
        reportViolation("%s still has a forgotten entry of %s", node, log);
        return;
      }
    }
    for (LogState log : stored.logs()) {
      LogState expected = counted.getOrDefault(log.log(), floor.state(log.log()));
      if (!log.held().equals(expected.held())
          || log.count() != expected.count()
          || !log.sum().equals(expected.sum())) {
        reportViolation("%s miscounts the log %s", node, log.log());
      }
    }
  }
}
