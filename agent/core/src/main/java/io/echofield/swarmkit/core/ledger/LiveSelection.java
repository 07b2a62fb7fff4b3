package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Tails;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Selects the live entries of a task, which determine its state.
 *
 * <p>The selection depends only on the entries' bytes. Rosters, keys and clocks have no influence,
 * or two nodes would keep different sets for ever. It therefore keeps whatever could matter under
 * any judgement of members and signatures, so that the selected entries give the same task state as
 * all entries. It keeps every entry of a signed kind, because a forged cancel with a higher number
 * must not displace the true one. Of each author it keeps the started attempts of every generation,
 * the highest claim or release above them, and the newest {@value #REMARKS_MAX} notes and results,
 * each for every form of the task reference.
 *
 * <p>Adding an entry to a selection and selecting again gives the same as selecting from
 * everything: {@code select(select(A) + e) = select(A + e)}.
 */
public final class LiveSelection {
  /**
   * Maximum number of live notes and results per task and author, and of those shown per task.
   * Older ones remain only in the history.
   */
  static final int REMARKS_MAX = 64;

  static final Comparator<Entry> BY_TIME =
      Comparator.comparing(Entry::hlc).thenComparing(Entry::id);

  private LiveSelection() {}

  /** Returns the live entries, ordered by ID. */
  public static List<StoredEntry> select(List<StoredEntry> entries) {
    SortedMap<Register, StoredEntry> registers = new TreeMap<>();
    SortedMap<Register, List<StoredEntry>> remarks = new TreeMap<>();
    for (StoredEntry stored : entries) {
      Register register = Register.of(stored.entry());
      if (register.kind() == Kind.REMARK) {
        remarks.computeIfAbsent(register, r -> new ArrayList<>()).add(stored);
      } else {
        registers.merge(register, stored, LiveSelection::greater);
      }
    }
    List<StoredEntry> selected = new ArrayList<>();
    for (Map.Entry<Register, StoredEntry> register : registers.entrySet()) {
      if (!isSuperseded(register.getKey(), register.getValue(), registers)) {
        selected.add(register.getValue());
      }
    }
    for (List<StoredEntry> ofRegister : remarks.values()) {
      selected.addAll(newest(ofRegister));
    }
    return sortById(selected);
  }

  static List<StoredEntry> sortById(List<StoredEntry> entries) {
    List<StoredEntry> sorted = new ArrayList<>(entries);
    sorted.sort(Comparator.comparing(e -> e.entry().id()));
    return sorted;
  }

  /**
   * Returns the selection after one more entry of the task, {@code select(selected + added)},
   * without selecting again; empty if the entry is not live.
   *
   * @param selected a selection, ordered by ID; not changed
   */
  static Optional<List<StoredEntry>> plus(List<StoredEntry> selected, StoredEntry added) {
    if (added.entry().body() instanceof Body.Life life) {
      return plusPhaseChange(selected, added, life);
    }
    return added.entry().body().requiresSignature()
        ? insert(selected, added, gone -> false)
        : plusRemark(selected, added);
  }

  /**
   * Adds a phase change to a selection. It competes only with those of the same author, generation
   * and form of task reference.
   */
  private static Optional<List<StoredEntry>> plusPhaseChange(
      List<StoredEntry> selected, StoredEntry added, Body.Life life) {
    boolean started = life.phase().isStarted();
    for (StoredEntry known : selected) {
      if (known.entry().body() instanceof Body.Life other
          && isSameAuthorAndGeneration(known, added, other, life)) {
        boolean rival =
            other.phase().isStarted() == started && (!started || other.term() == life.term());
        boolean overtakes = !started && other.phase().isStarted() && other.term() >= life.term();
        if (overtakes || (rival && isGreater(known, added))) {
          return Optional.empty();
        }
      }
    }
    return insert(
        selected,
        added,
        known ->
            known.entry().body() instanceof Body.Life other
                && isSameAuthorAndGeneration(known, added, other, life)
                && (other.phase().isStarted()
                    ? started && other.term() == life.term()
                    : !started || other.term() <= life.term()));
  }

  private static boolean isSameAuthorAndGeneration(
      StoredEntry known, StoredEntry added, Body.Life other, Body.Life life) {
    return other.gen() == life.gen()
        && known.entry().author().equals(added.entry().author())
        && known.entry().task().equals(added.entry().task());
  }

  private static Optional<List<StoredEntry>> plusRemark(
      List<StoredEntry> selected, StoredEntry added) {
    Register register = Register.of(added.entry());
    Entry oldest = added.entry();
    int remarks = 1;
    for (StoredEntry known : selected) {
      if (Register.of(known.entry()).equals(register)) {
        remarks++;
        oldest = BY_TIME.compare(known.entry(), oldest) < 0 ? known.entry() : oldest;
      }
    }
    if (remarks <= REMARKS_MAX) {
      return insert(selected, added, known -> false);
    }
    Entry gone = oldest;
    return gone.equals(added.entry())
        ? Optional.empty()
        : insert(selected, added, known -> known.entry().equals(gone));
  }

  /**
   * Returns the selection with an entry inserted in ID order and the displaced entries removed;
   * empty if it already contains the entry.
   */
  private static Optional<List<StoredEntry>> insert(
      List<StoredEntry> selected, StoredEntry added, Predicate<StoredEntry> isDisplaced) {
    List<StoredEntry> grown = new ArrayList<>(selected.size() + 1);
    boolean placed = false;
    for (StoredEntry known : selected) {
      int order = placed ? 1 : known.entry().id().compareTo(added.entry().id());
      if (order == 0) {
        return Optional.empty();
      }
      if (!placed && order > 0) {
        grown.add(added);
        placed = true;
      }
      if (!isDisplaced.test(known)) {
        grown.add(known);
      }
    }
    if (!placed) {
      grown.add(added);
    }
    return Optional.of(grown);
  }

  /**
   * Returns whether a claim or release has no effect, because its author started an attempt in the
   * same or a later term.
   */
  private static boolean isSuperseded(
      Register key, StoredEntry value, SortedMap<Register, StoredEntry> registers) {
    if (key.kind() != Kind.UNSTARTED) {
      return false;
    }
    int term = ((Body.Life) value.entry().body()).term();
    Register from = new Register(Kind.STARTED, key.author(), key.name(), key.gen(), term);
    Register to = new Register(Kind.STARTED, key.author(), key.name(), key.gen() + 1, 0);
    return !registers.subMap(from, to).isEmpty();
  }

  private static List<StoredEntry> newest(List<StoredEntry> remarks) {
    List<StoredEntry> distinct = new ArrayList<>();
    remarks.sort(Comparator.comparing(StoredEntry::entry, BY_TIME));
    for (StoredEntry remark : remarks) {
      if (distinct.isEmpty() || !distinct.getLast().entry().equals(remark.entry())) {
        distinct.add(remark);
      }
    }
    return Tails.last(distinct, REMARKS_MAX);
  }

  private static StoredEntry greater(StoredEntry a, StoredEntry b) {
    return isGreater(a, b) ? a : b;
  }

  /** Returns whether {@code a} is greater than or equal to {@code b}. */
  private static boolean isGreater(StoredEntry a, StoredEntry b) {
    int byWeight = Integer.compare(weight(a.entry().body()), weight(b.entry().body()));
    int order = byWeight != 0 ? byWeight : a.entry().id().compareTo(b.entry().id());
    return order >= 0;
  }

  /**
   * Returns an entry's rank within its register; IDs break ties. Only phase changes share a
   * register.
   */
  private static int weight(Body body) {
    return body instanceof Body.Life life ? life.term() << 8 | life.phase().number() : 0;
  }

  private enum Kind {
    /** Entries of a signed kind, each with its own register. */
    SIGNED,
    /** Started attempts: one register per generation, term and author. */
    STARTED,
    /** Claims and releases: one register per generation and author. */
    UNSTARTED,
    /** Notes and results: several are kept per author. */
    REMARK
  }

  /**
   * Identifies a slot in the live set, which holds one entry or the newest notes and results.
   *
   * @param name the entry ID for a signed kind; otherwise the task reference as written, because
   *     another task may share its first bytes
   */
  private record Register(Kind kind, Author author, Bytes name, int gen, int term)
      implements Comparable<Register> {
    private static final Comparator<Register> ORDER =
        Comparator.comparing(Register::kind)
            .thenComparing(Register::author)
            .thenComparing(Register::name)
            .thenComparingInt(Register::gen)
            .thenComparingInt(Register::term);

    static Register of(Entry entry) {
      if (entry.body() instanceof Body.Life life) {
        return life.phase().isStarted()
            ? new Register(Kind.STARTED, entry.author(), entry.task(), life.gen(), life.term())
            : new Register(Kind.UNSTARTED, entry.author(), entry.task(), life.gen(), 0);
      }
      return entry.body().requiresSignature()
          ? new Register(Kind.SIGNED, entry.author(), entry.id().bytes(), 0, 0)
          : new Register(Kind.REMARK, entry.author(), entry.task(), 0, 0);
    }

    @Override
    public int compareTo(Register other) {
      return ORDER.compare(this, other);
    }
  }
}
