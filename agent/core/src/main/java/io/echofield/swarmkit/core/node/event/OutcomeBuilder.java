package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.id.TaskKey;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the effects of one event.
 *
 * <p>Of writes that replace each other (the live list of a task, the state of a log, a digest, a
 * cursor, a counter) it keeps only the last. While the store is read-only, it holds writes outside
 * the ledger back (cursors, peers, counters) and adds them to the first outcome afterwards. Not
 * thread-safe.
 */
public final class OutcomeBuilder {
  /**
   * Maximum number of IDs in the live lists of one event (2 MiB in the journal). Further entries of
   * the frame are deferred; peers resend them.
   */
  static final int LIVE_IDS_MAX = 65_536;

  // Ledger writes.
  private final List<Write> appends = new ArrayList<>();
  private final SortedMap<String, Write> ledgerWriteByKey = new TreeMap<>();
  private int liveIds;
  // Other writes, which are held back while the store is read-only.
  private final SortedMap<String, Write> stateWriteByKey = new TreeMap<>();
  // Cursors and peers, which are also held back while the store uses its reserve.
  private final SortedMap<String, Write> routineWriteByKey = new TreeMap<>();
  private boolean usesReserve;

  // Effects that follow the commit.
  private Optional<Continuity> continuity = Optional.empty();
  private final List<Send> sends = new ArrayList<>();
  private final List<Reply> replies = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();

  public void append(Write.Append write) {
    appends.add(write);
  }

  public void remove(Write.Remove write) {
    appends.add(write);
  }

  public void floor(Write.PutFloor write) {
    ledgerWriteByKey.put("floor", write);
  }

  public void live(Write.Live write) {
    Write before = ledgerWriteByKey.put("live " + write.task(), write);
    liveIds += write.entries().size();
    liveIds -= before instanceof Write.Live live ? live.entries().size() : 0;
  }

  public void log(Write.Log write) {
    ledgerWriteByKey.put("log " + write.state().log(), write);
  }

  public void digest(Write.Digest write) {
    ledgerWriteByKey.put("digest", write);
  }

  public void due(TaskKey task, boolean due) {
    ledgerWriteByKey.put("due " + task, new Write.Due(task, due));
  }

  public void cursor(Write.Cursor write) {
    routineWriteByKey.put("cursor " + write.link(), write);
  }

  public void peer(Write.PutPeer write) {
    routineWriteByKey.put("peer " + write.peer().author(), write);
  }

  public void forget(Write.ForgetPeer write) {
    routineWriteByKey.put("peer " + write.author(), write);
  }

  public void counter(Write.Counter.Name name, long value) {
    stateWriteByKey.put("counter " + name, new Write.Counter(name, value));
  }

  public void healing(Write.Healing write) {
    stateWriteByKey.put("healing", write);
  }

  /** Whether this event may cause no further ledger writes. */
  public boolean isFull() {
    return liveIds > LIVE_IDS_MAX;
  }

  public void setUsesReserve(boolean value) {
    usesReserve = value;
  }

  public void saveContinuity(Continuity record) {
    continuity = Optional.of(record);
  }

  public void send(Send send) {
    sends.add(send);
  }

  public void reply(Reply reply) {
    replies.add(reply);
  }

  public void job(Job job) {
    jobs.add(job);
  }

  /**
   * Returns the outcome and empties the builder, except for writes that are held back.
   *
   * @param writable whether the store is writable
   * @throws IllegalStateException if the ledger changed while the store was read-only
   */
  public Outcome buildAndReset(long wakeAtMonoMillis, boolean writable) {
    List<Write> writes = new ArrayList<>(appends);
    writes.addAll(ledgerWriteByKey.values());
    if (writable) {
      writes.addAll(stateWriteByKey.values());
      stateWriteByKey.clear();
      if (!usesReserve) {
        writes.addAll(routineWriteByKey.values());
        routineWriteByKey.clear();
      }
    } else if (!writes.isEmpty()) {
      throw new IllegalStateException(
          "the ledger changed in a read-only store: " + writes.getFirst());
    }
    Outcome outcome = new Outcome(writes, continuity, sends, replies, jobs, wakeAtMonoMillis);
    appends.clear();
    ledgerWriteByKey.clear();
    liveIds = 0;
    continuity = Optional.empty();
    sends.clear();
    replies.clear();
    jobs.clear();
    return outcome;
  }
}
