package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.pace.LineLoad;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Forwards new head signatures, only the newest of each log. One thread. */
final class SignatureSender implements MessageSender {
  /** Logs whose signature waits; HEADS report the others, and peers request theirs. */
  static final int LOGS_MAX = 1_024;

  /** Longest time that a signature waits on the air until the outbox is empty. */
  private static final long AFTER_ENTRIES_MILLIS_MAX = 1_800_000;

  private final LinkSession link;
  private final NavigableSet<LogId> logs = new TreeSet<>();
  // logs take turns: one that is signed all the time would hold others back
  private Optional<LogId> last = Optional.empty();
  private long dueMono = NEVER;

  SignatureSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    logs.clear();
    dueMono = NEVER;
  }

  /** Sends the signature of a log, which now covers more entries. */
  void signed(LogId log, long nowMono) {
    if (link.up && logs.size() < LOGS_MAX) {
      logs.add(log);
      dueMono = Math.min(dueMono, nowMono);
    }
  }

  /** Sends the signatures that were gathered for a slow line, before a digest makes peers ask. */
  void flush(long nowMono) {
    while (link.servesSlowLine() && !logs.isEmpty()) {
      perform(nowMono);
    }
  }

  /** Drops a signature that another member sent on this link. */
  void overheard(LogId log) {
    logs.remove(log);
  }

  @Override
  public long dueMono() {
    // On the air a signature costs as much as the entries, and the next one replaces it.
    boolean early = link.limits.onAir() && link.outbox.hasNews();
    if (logs.isEmpty()) {
      return NEVER;
    }
    return early
        ? dueMono + AFTER_ENTRIES_MILLIS_MAX
        : Math.max(dueMono, link.load.pauseEndMono(dueMono + LineLoad.REPORT_MILLIS));
  }

  @Override
  public void perform(long nowMono) {
    LogId log = last.map(logs::higher).orElse(logs.first());
    logs.remove(log);
    last = Optional.of(log);
    dueMono = logs.isEmpty() ? NEVER : nowMono;
    link.context
        .ledger()
        .log(log)
        .signature()
        .ifPresent(
            proof -> link.send(Channel.DELTA, 0, new Message.HeadSigMessage(proof), nowMono));
  }
}
