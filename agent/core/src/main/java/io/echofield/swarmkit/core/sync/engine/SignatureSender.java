package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.pace.LineLoad;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.TreeSet;

/** Forwards new head signatures, only the newest of each log. Not thread-safe. */
final class SignatureSender implements MessageSender {
  /**
   * Maximum number of logs with a queued signature. Peers learn of the others from HEADS messages
   * and request them.
   */
  static final int LOGS_MAX = 1_024;

  /** Maximum time for which a signature waits for the outbox to empty on a radio link. */
  private static final long OUTBOX_WAIT_MILLIS_MAX = 1_800_000;

  private final LinkSession link;
  private final NavigableSet<LogId> logs = new TreeSet<>();
  // The log served last. Logs are served round-robin, so that a frequently signed one cannot starve
  // the others.
  private Optional<LogId> lastSentLog = Optional.empty();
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
  void enqueue(LogId log, long nowMono) {
    if (link.up && logs.size() < LOGS_MAX) {
      logs.add(log);
      dueMono = Math.min(dueMono, nowMono);
    }
  }

  /** Sends the signatures batched for a slow line, before a digest causes peers to request them. */
  void flush(long nowMono) {
    while (link.servesSlowLine() && !logs.isEmpty()) {
      sendDue(nowMono);
    }
  }

  /** Drops a signature that another member sent on this link. */
  void onOverheard(LogId log) {
    logs.remove(log);
  }

  @Override
  public long dueMono() {
    // By radio, wait for the outbox: a signature costs as much as the entries, and the next one
    // replaces it.
    boolean early = link.limits.onAir() && link.outbox.hasNewEntries();
    if (logs.isEmpty()) {
      return NEVER;
    }
    return early
        ? dueMono + OUTBOX_WAIT_MILLIS_MAX
        : Math.max(dueMono, link.load.batchEndMono(dueMono + LineLoad.REPORT_MILLIS));
  }

  @Override
  public void sendDue(long nowMono) {
    LogId log = lastSentLog.map(logs::higher).orElse(logs.first());
    logs.remove(log);
    lastSentLog = Optional.of(log);
    dueMono = logs.isEmpty() ? NEVER : nowMono;
    link.context
        .ledger()
        .log(log)
        .signature()
        .ifPresent(
            proof -> link.send(Channel.DELTA, 0, new Message.HeadSigMessage(proof), nowMono));
  }
}
