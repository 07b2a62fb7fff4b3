package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The entries of one task, merged part by part into its state. Each part is a join-semilattice, so
 * their order and repetition do not matter. Made for one {@link TaskFold#fold}. Not thread-safe.
 */
final class TaskParts {
  /** Identifies one author's attempt in a generation and term. */
  private record AttemptKey(int gen, int term, Author author) implements Comparable<AttemptKey> {
    @Override
    public int compareTo(AttemptKey other) {
      int byGen = Integer.compare(gen, other.gen);
      int byTerm = byGen != 0 ? byGen : Integer.compare(term, other.term);
      return byTerm != 0 ? byTerm : author.compareTo(other.author);
    }
  }

  // Set at construction.
  private final SwarmHash hash;
  private final Entry create;
  private final Trust trust;
  // The merged parts of the task state.
  private Entry spec;
  private int specVersion;
  private final SortedMap<AttemptKey, Entry> entryByAttempt = new TreeMap<>();
  private Optional<Entry> reopen = Optional.empty();
  private Optional<Entry> cancel = Optional.empty();
  private Optional<Entry> approval = Optional.empty();
  private final SortedMap<EntryId, Entry> remarks = new TreeMap<>();

  TaskParts(SwarmHash hash, Entry create, Trust trust) {
    this.hash = hash;
    this.create = create;
    this.trust = trust;
    this.spec = create;
    this.specVersion = ((Body.Create) create.body()).spec().version();
  }

  void add(StoredEntry stored) {
    Entry entry = stored.entry();
    switch (entry.body()) {
      case Body.Edit edit -> addEdit(stored, edit.spec().version());
      case Body.Life life -> addPhaseChange(entry, life);
      case Body.Cancel _ -> cancel = isAuthorised(stored) ? laterOf(entry, cancel) : cancel;
      case Body.Reopen _ -> reopen = isAuthorised(stored) ? laterOf(entry, reopen) : reopen;
      case Body.Approve _ -> approval = isAuthorised(stored) ? laterOf(entry, approval) : approval;
      case Body.Note _, Body.Result _ -> remarks.put(entry.id(), entry);
      case Body.Create _, Body.EpochStart _, Body.RosterItem _ -> {}
    }
  }

  TaskView view(boolean accepted, boolean collision) {
    int gen = reopen.map(TaskParts::gen).orElse(0);
    List<Entry> current = new ArrayList<>();
    for (Map.Entry<AttemptKey, Entry> attempt : entryByAttempt.entrySet()) {
      if (attempt.getKey().gen() == gen) {
        current.add(attempt.getValue());
      }
    }
    int term = current.isEmpty() ? 0 : phaseChangeOf(current.getLast()).term();
    TreeSet<Author> starters = new TreeSet<>();
    TreeSet<Author> nonFailedAuthors = new TreeSet<>();
    boolean doubleRun = false;
    int lastStarted = -1;
    int attempts = 0;
    for (Entry attempt : current) {
      if (phaseChangeOf(attempt).phase().isStarted()) {
        attempts++;
        starters.add(attempt.author());
        // Attempts are sorted by term, so two attempts in the same term are adjacent.
        doubleRun |= lastStarted == phaseChangeOf(attempt).term();
        lastStarted = phaseChangeOf(attempt).term();
        if (phaseChangeOf(attempt).phase() != Phase.FAILED) {
          nonFailedAuthors.add(attempt.author());
        }
      }
    }
    Optional<Entry> decisive = decidingEntry(current, term);
    boolean cancelled = cancel.filter(e -> gen(e) >= gen).isPresent();
    Phase phase = decisive.map(e -> phaseChangeOf(e).phase()).orElse(Phase.OPEN);
    TaskStatus status = status(phase, cancelled);
    return new TaskView(
        create,
        accepted,
        collision,
        specOf(spec),
        spec,
        gen,
        term,
        status,
        phase == Phase.OPEN ? Optional.empty() : decisive.map(Entry::author),
        attempts,
        List.copyOf(starters),
        doubleRun || nonFailedAuthors.size() > 1,
        approval.filter(e -> gen(e) >= gen).isPresent(),
        reason(status, decisive),
        oldestFirst(remarks),
        lastUpdateTime(current, decisive),
        phase);
  }

  /**
   * Returns the latest timestamp of the entries that determine the state, without remarks and
   * superseded claims.
   */
  private HybridTime lastUpdateTime(List<Entry> current, Optional<Entry> decisive) {
    List<Entry> deciding = new ArrayList<>(List.of(create, spec));
    reopen.ifPresent(deciding::add);
    cancel.ifPresent(deciding::add);
    approval.ifPresent(deciding::add);
    decisive.ifPresent(deciding::add);
    for (Entry attempt : current) {
      if (phaseChangeOf(attempt).phase().isStarted()) {
        deciding.add(attempt);
      }
    }
    HybridTime updated = create.hlc();
    for (Entry entry : deciding) {
      updated = entry.hlc().compareTo(updated) > 0 ? entry.hlc() : updated;
    }
    return updated;
  }

  private String reason(TaskStatus status, Optional<Entry> decisive) {
    return switch (status) {
      case FAILED -> decisive.map(e -> phaseChangeOf(e).reason()).orElse("");
      case CANCELLED -> cancel.map(e -> ((Body.Cancel) e.body()).reason()).orElse("");
      case OPEN, CLAIMED, RUNNING, DONE -> "";
    };
  }

  /**
   * Returns the entry that determines the phase. Any DONE in the generation wins. Otherwise the
   * highest term decides, preferring RUNNING, FAILED, CLAIMED, then OPEN. The highest rank breaks
   * ties.
   */
  private Optional<Entry> decidingEntry(List<Entry> current, int term) {
    Entry best = null;
    for (Entry attempt : current) {
      boolean candidate =
          phaseChangeOf(attempt).phase() == Phase.DONE || phaseChangeOf(attempt).term() == term;
      if (candidate && (best == null || outranks(attempt, best))) {
        best = attempt;
      }
    }
    return Optional.ofNullable(best);
  }

  private boolean outranks(Entry a, Entry b) {
    int byWeight =
        Integer.compare(weight(phaseChangeOf(a).phase()), weight(phaseChangeOf(b).phase()));
    if (byWeight != 0) {
      return byWeight > 0;
    }
    Bytes task = TaskId.of(create.id()).bytes();
    int byRank = Long.compareUnsigned(hash.rank(task, a.author()), hash.rank(task, b.author()));
    return byRank != 0 ? byRank > 0 : a.id().compareTo(b.id()) > 0;
  }

  /** Returns whether the author is the creator or an operator, with a valid signature. */
  private boolean isAuthorised(StoredEntry stored) {
    Author author = stored.entry().author();
    return (author.equals(create.author()) || trust.isOperator(author))
        && trust.hasValidSignature(stored);
  }

  private void addEdit(StoredEntry stored, int version) {
    Entry entry = stored.entry();
    boolean newer =
        version > specVersion || (version == specVersion && entry.id().compareTo(spec.id()) > 0);
    if (newer && isAuthorised(stored)) {
      spec = entry;
      specVersion = version;
    }
  }

  private void addPhaseChange(Entry entry, Body.Life life) {
    Optional<Author> target = ((Body.Create) create.body()).target();
    if (target.isEmpty() || target.get().equals(entry.author())) {
      AttemptKey attempt = new AttemptKey(life.gen(), life.term(), entry.author());
      entryByAttempt.merge(attempt, entry, TaskParts::higherPhaseOf);
    }
  }

  /** Returns the entry with the higher generation, then the higher ID. */
  private static Optional<Entry> laterOf(Entry entry, Optional<Entry> known) {
    int byGen = known.isEmpty() ? 1 : Integer.compare(gen(entry), gen(known.get()));
    int order = byGen != 0 ? byGen : entry.id().compareTo(known.get().id());
    return order > 0 ? Optional.of(entry) : known;
  }

  /** Returns the generation that a cancel, a reopen or an approval names. */
  private static int gen(Entry entry) {
    if (entry.body() instanceof Body.Cancel cancel) {
      return cancel.gen();
    } else if (entry.body() instanceof Body.Reopen reopen) {
      return reopen.gen();
    }
    return ((Body.Approve) entry.body()).gen();
  }

  private static Entry higherPhaseOf(Entry a, Entry b) {
    int byPhase = phaseChangeOf(a).phase().compareTo(phaseChangeOf(b).phase());
    int order = byPhase != 0 ? byPhase : a.id().compareTo(b.id());
    return order >= 0 ? a : b;
  }

  private static Body.Life phaseChangeOf(Entry entry) {
    return (Body.Life) entry.body();
  }

  private static Spec specOf(Entry entry) {
    return entry.body() instanceof Body.Edit edit
        ? edit.spec()
        : ((Body.Create) entry.body()).spec();
  }

  private static TaskStatus status(Phase phase, boolean cancelled) {
    if (cancelled && phase != Phase.DONE) {
      return TaskStatus.CANCELLED;
    }
    return switch (phase) {
      case OPEN -> TaskStatus.OPEN;
      case CLAIMED -> TaskStatus.CLAIMED;
      case RUNNING -> TaskStatus.RUNNING;
      case FAILED -> TaskStatus.FAILED;
      case DONE -> TaskStatus.DONE;
    };
  }

  /** Returns a phase's precedence: DONE is highest, then RUNNING, FAILED, CLAIMED and OPEN. */
  private static int weight(Phase phase) {
    return switch (phase) {
      case OPEN -> 0;
      case CLAIMED -> 1;
      case FAILED -> 2;
      case RUNNING -> 3;
      case DONE -> 4;
    };
  }

  /** Returns the newest remarks, in the order of (time, ID). */
  private static List<Entry> oldestFirst(SortedMap<EntryId, Entry> remarks) {
    List<Entry> sorted = new ArrayList<>(remarks.values());
    sorted.sort(LiveSelection.BY_TIME);
    return Tails.last(sorted, LiveSelection.REMARKS_MAX);
  }
}
