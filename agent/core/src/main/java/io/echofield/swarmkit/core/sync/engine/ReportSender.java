package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Sends HEADS messages for the logs in which a peer is behind this node, and for key ranges whose
 * fingerprints differ. The peers then request what they lack.
 *
 * <p>Not thread-safe; times are monotonic milliseconds.
 */
final class ReportSender implements MessageSender {
  /** Largest size of one item in a frame. */
  static final int ITEM_BYTES = 70;

  /** Size of a HEADS message excluding its items: stamp, bounds of up to 10 bytes, list tag. */
  private static final int HEADS_BYTES = 44;

  /** Maximum number of logs queued for reporting. The next reconciliation finds the rest. */
  static final int LOGS_MAX = 4_096;

  /** Maximum number of key ranges queued for reporting. The next reconciliation finds the rest. */
  static final int SPANS_MAX = 64;

  /** Maximum number of frames per report. The next reconciliation covers the rest. */
  static final int FRAMES_MAX = 8;

  /** Shortest time until the same state of a log is reported again. */
  private static final long REPEAT_MILLIS = 2_000;

  private record LastReport(long mono, long count, long signedSeq) {}

  private final LinkSession link;
  private final SortedSet<LogId> logs = new TreeSet<>();
  private final Deque<RangesAnswer.Span> spans = new ArrayDeque<>();
  private final SortedMap<LogId, LastReport> lastReportByLog = new TreeMap<>();
  private long dueMono = NEVER;
  private int framesLeft;

  ReportSender(LinkSession link) {
    this.link = link;
  }

  /** Returns the number of bytes available for items in one frame of this link. */
  static int itemCapacityBytes(LinkSession link) {
    return link.limits.frameBytesMax() - link.context.codec().overheadBytes() - HEADS_BYTES;
  }

  @Override
  public void linkUp(long nowMono) {
    logs.clear();
    spans.clear();
    lastReportByLog.clear();
    dueMono = NEVER;
  }

  /**
   * Reports the logs in which a peer is behind this node. Uses a HEAD message if it can list all
   * logs.
   */
  void onHeads(Message.Heads heads, long nowMono) {
    boolean coversAll = heads.lower().isEmpty() && heads.upper().isEmpty();
    if ((heads.partial() && !link.isSmallGroup() && !link.limits.radio())
        || (coversAll && link.isBusy(nowMono))) {
      // The entries that the sender lacks are almost always in flight. If not, RANGES messages find
      // them.
      return;
    }
    List<LogId> aheadLogs = logsAheadOf(heads);
    if (!aheadLogs.isEmpty() && link.head.canListAllLogs()) {
      link.head.scheduleFullList(nowMono);
    } else {
      aheadLogs.forEach(log -> add(log, nowMono));
    }
  }

  private List<LogId> logsAheadOf(Message.Heads heads) {
    List<LogId> aheadLogs = new ArrayList<>();
    SortedSet<LogId> named = new TreeSet<>();
    for (Message.Heads.Item item : heads.items()) {
      named.add(item.log());
      if (isAheadOf(link.context.ledger().log(item.log()), item)) {
        aheadLogs.add(item.log());
      }
    }
    if (!heads.partial()) {
      for (LogState state : link.context.heads().logs(heads.lower(), heads.upper())) {
        if (!named.contains(state.log())) {
          aheadLogs.add(state.log());
        }
      }
    }
    return aheadLogs;
  }

  private static boolean isAheadOf(LogState own, Message.Heads.Item item) {
    return own.count() > item.count()
        || own.maxSeq() > item.maxSeq()
        || own.signedSeq() > item.signedSeq()
        || (own.count() == item.count() && own.count() > 0 && !own.sum().equals(item.sum()));
  }

  private void add(LogId log, long nowMono) {
    LogState state = link.context.ledger().log(log);
    LastReport before = lastReportByLog.get(log);
    boolean same =
        before != null
            && nowMono - before.mono() < REPEAT_MILLIS
            && before.count() == state.count()
            && before.signedSeq() == state.signedSeq();
    if (!same && logs.size() < LOGS_MAX && logs.add(log)) {
      schedule(nowMono);
    }
  }

  /** Queues a key range that is small and differs, or in which the peer holds nothing. */
  void report(RangesAnswer.Span span, long nowMono) {
    if (spans.size() < SPANS_MAX && !spans.contains(span)) {
      spans.add(span);
      schedule(nowMono);
    }
  }

  private void schedule(long nowMono) {
    if (dueMono == NEVER) {
      dueMono = nowMono + link.backoffMillis();
      framesLeft = FRAMES_MAX;
    }
  }

  /** Removes from the queue everything that another member has reported at least as completely. */
  void onOverheard(Message.Heads heads, long nowMono) {
    for (Message.Heads.Item item : heads.items()) {
      if (logs.contains(item.log()) && !isAheadOf(link.context.ledger().log(item.log()), item)) {
        logs.remove(item.log());
      }
    }
    if (trim(heads)) {
      countFrame();
      // Let the other member finish its report. The delay is random, so that members do not all
      // resume together.
      dueMono = Math.max(dueMono, nowMono + link.backoffMaxMillis() + link.backoffMillis());
    }
    unscheduleIfDone();
  }

  /**
   * Trims from the start of each queued key range what a message has reported. Returns whether any
   * range changed.
   */
  private boolean trim(Message.Heads heads) {
    List<RangesAnswer.Span> left = new ArrayList<>();
    for (RangesAnswer.Span span : spans) {
      Bytes upper = minUpperBound(heads.upper(), span.upper());
      if (!coversRange(span.lower(), upper, heads)) {
        left.add(span);
      } else if (!upper.equals(span.upper())) {
        left.add(new RangesAnswer.Span(upper, span.upper()));
      }
    }
    boolean trimmed = !left.equals(List.copyOf(spans));
    spans.clear();
    spans.addAll(left);
    return trimmed;
  }

  /** Returns the lower of two upper bounds; an empty bound means unbounded. */
  private static Bytes minUpperBound(Bytes one, Bytes other) {
    boolean first = other.isEmpty() || (!one.isEmpty() && one.compareTo(other) < 0);
    return first ? one : other;
  }

  /** Returns whether a message reports every log between two bounds as fully as this node would. */
  private boolean coversRange(Bytes lower, Bytes upper, Message.Heads heads) {
    boolean covered =
        !heads.partial()
            && heads.lower().compareTo(lower) <= 0
            && (upper.isEmpty() || lower.compareTo(upper) < 0);
    if (!covered) {
      return false;
    }
    SortedMap<LogId, Message.Heads.Item> items = new TreeMap<>();
    heads.items().forEach(item -> items.put(item.log(), item));
    for (LogState own : link.context.heads().logs(lower, upper)) {
      Message.Heads.Item item = items.get(own.log());
      if (item == null || isAheadOf(own, item)) {
        return false;
      }
    }
    return true;
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void sendDue(long nowMono) {
    int perFrame = Math.max(1, itemCapacityBytes(link) / ITEM_BYTES);
    if (link.isCrowded(nowMono)) {
      framesLeft = 0;
    } else if (!spans.isEmpty()) {
      reportSpan(spans.removeFirst(), perFrame, nowMono);
    } else {
      reportLogs(perFrame, nowMono);
    }
    countFrame();
    unscheduleIfDone();
  }

  private void unscheduleIfDone() {
    dueMono = logs.isEmpty() && spans.isEmpty() ? NEVER : dueMono;
  }

  /** Counts a sent frame, and discards the rest of the report once the frame limit is reached. */
  private void countFrame() {
    if (--framesLeft <= 0) {
      logs.clear();
      spans.clear();
    }
  }

  /** Sends one frame of a key range, and requeues the remainder. */
  private void reportSpan(RangesAnswer.Span span, int perFrame, long nowMono) {
    List<LogState> states = link.context.heads().logs(span.lower(), span.upper());
    Bytes upper = span.upper();
    if (states.size() > perFrame) {
      upper = states.get(perFrame).log().key();
      spans.addFirst(new RangesAnswer.Span(upper, span.upper()));
      states = states.subList(0, perFrame);
    }
    send(states, span.lower(), upper, false, nowMono);
  }

  private void reportLogs(int perFrame, long nowMono) {
    List<LogState> states = new ArrayList<>();
    while (states.size() < perFrame && !logs.isEmpty()) {
      LogId log = logs.first();
      logs.remove(log);
      states.add(link.context.ledger().log(log));
    }
    if (!states.isEmpty()) {
      send(states, Bytes.EMPTY, Bytes.EMPTY, true, nowMono);
    }
  }

  private void send(
      List<LogState> states, Bytes lower, Bytes upper, boolean partial, long nowMono) {
    List<Message.Heads.Item> items = new ArrayList<>();
    if (lastReportByLog.size() > LOGS_MAX) {
      lastReportByLog.clear();
    }
    for (LogState state : states) {
      items.add(HeadsIndex.item(state));
      lastReportByLog.put(state.log(), new LastReport(nowMono, state.count(), state.signedSeq()));
    }
    Message.Stamp stamp = link.context.sessions().nextStamp();
    link.send(Channel.SYNC, 0, new Message.Heads(items, stamp, lower, upper, partial), nowMono);
  }
}
