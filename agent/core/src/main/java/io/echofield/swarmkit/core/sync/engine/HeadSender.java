package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.HeadSig;
import io.echofield.swarmkit.core.ledger.LogState;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.HeadsIndex;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.pace.LineLoad;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Publishes HEAD, a single retained frame that summarises this node's own logs and the most
 * recently changed logs, and carries this node's signatures. If there are few logs, it lists them
 * all.
 */
public final class HeadSender implements MessageSender {
  /**
   * Maximum number of logs per HEAD message, most recently changed first. RANGES messages cover the
   * rest.
   */
  static final int LOGS_MAX = 16;

  private static final int SIGNATURES_MAX = 4;
  private static final long CHANGE_MILLIS = 500;

  /** Minimum interval between receipts: half the minimum settling time of a claim. */
  private static final long RECEIPT_MILLIS = 250;

  /** Time allowed for the author of new entries to publish its own HEAD. */
  private static final long AUTHOR_HEAD_DELAY_MILLIS = 1_000;

  private static final long LARGE_GROUP_CHANGE_MILLIS = 15_000;
  private static final int LARGE_GROUP_BACKOFF_FACTOR = 10;
  private static final long MISMATCH_INTERVAL_MILLIS = 2_000;
  private static final long SLOW_REPEAT_MILLIS = 180_000;
  private static final int SIGNATURE_BYTES = 160;
  private static final long UNSET = -1;

  private final LinkSession link;
  private long dueMono = NEVER;
  private boolean suppressible;
  // Whether the next HEAD is due only because entries arrived on this link.
  private boolean dueOnlyToReceivedEntries;
  // The change count covered by the last HEAD, or by an equivalent one from another member.
  private long reportedChanges;
  private long lastSentMono = -NEVER / 2;
  private Message.Stamp stamp = new Message.Stamp(0, 0);
  // The change count when a reachable peer last held the same logs. Survives a reconnect.
  private long changesAtLastSync = UNSET;
  private long changesAtLastBriefHead = UNSET;
  // Whether this node forwards other authors' entries to this link. Only its own HEAD lists them
  // for later readers.
  private boolean forwardsEntries;
  // These flags decide whether peers need the next HEAD as confirmation of their entries.
  private boolean receiptPending;
  private boolean syncedSinceLastHead;

  HeadSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    dueMono = isDisabled() || isOnDemand() ? NEVER : nowMono;
    suppressible = false;
    dueOnlyToReceivedEntries = false;
    stamp = new Message.Stamp(link.context.sessions().session(), 0);
  }

  /**
   * Whether no HEAD is sent: on a live-only node, or on a radio link, where HEADS messages report
   * the logs that differ.
   */
  private boolean isDisabled() {
    return link.limits.radio() || link.context.settings().liveOnly();
  }

  /**
   * Whether a HEAD is sent only on demand, as on a metered link whose feed digests show every
   * change.
   */
  private boolean isOnDemand() {
    return link.limits.metered() && !link.usesRetention();
  }

  /** Returns whether one HEAD names every log stored here. */
  boolean canListAllLogs() {
    return !isDisabled() && link.context.ledger().logs().size() <= logsMax();
  }

  /** Returns how many logs one HEAD can name: fewer where frames are small. */
  int logsMax() {
    return Math.min(LOGS_MAX, ReportSender.itemCapacityBytes(link) / ReportSender.ITEM_BYTES);
  }

  /** Returns the stamp of the HEAD that the transport retains. */
  Message.Stamp stamp() {
    return stamp;
  }

  void scheduleNow(long nowMono) {
    if (!isDisabled()) {
      schedule(nowMono, false);
    }
  }

  /**
   * Schedules a HEAD because the logs changed. {@code fromThisLink} says whether the change arrived
   * on this link.
   */
  void onLogsChanged(boolean fromThisLink, long nowMono) {
    if (!isDisabled() && !isOnDemand()) {
      boolean lazy = fromThisLink && !link.isSmallGroup();
      // In a large group all members receive the change together, so wait longer and let only a few
      // report it.
      long from =
          Math.max(nowMono, lastSentMono + (lazy ? LARGE_GROUP_CHANGE_MILLIS : CHANGE_MILLIS));
      schedule(lazy ? afterBackoff(from, LARGE_GROUP_BACKOFF_FACTOR) : from, lazy);
    }
  }

  /**
   * Schedules a single HEAD for all of this node's changes during a burst. Other members cannot
   * suppress it.
   */
  void scheduleAfterBurst(long nowMono) {
    if (!isDisabled()) {
      dueMono = suppressible ? NEVER : dueMono;
      schedule(afterBackoff(nowMono, LARGE_GROUP_BACKOFF_FACTOR), false);
    }
  }

  /** Schedules a HEAD after entries arrived on this link. Another member's HEAD may suppress it. */
  void onEntriesReceived(long fromMono) {
    boolean noOtherReason = dueOnlyToReceivedEntries || dueMono == NEVER;
    if (!link.isSmallGroup()) {
      onLogsChanged(true, fromMono);
    } else if (!isDisabled()) {
      schedule(fromMono + AUTHOR_HEAD_DELAY_MILLIS + link.backoffMillis(), true);
    }
    dueOnlyToReceivedEntries = noOtherReason;
  }

  /**
   * Publishes a scheduled HEAD immediately, because readers fetch the retained tail only for
   * entries listed in a HEAD.
   */
  void flushBeforeTail(long nowMono) {
    if (dueMono != NEVER && !suppressible) {
      sendDue(nowMono);
    }
  }

  /** Schedules a HEAD as the receipt for a peer's claim. */
  void scheduleReceipt(long nowMono) {
    receiptPending = true;
    scheduleNow(Math.max(nowMono, lastSentMono + RECEIPT_MILLIS));
  }

  /** Schedules a HEAD that lists all logs, because a peer lacks entries. */
  void scheduleFullList(long nowMono) {
    changesAtLastBriefHead = link.context.heads().changeCount();
    onMismatch(nowMono);
  }

  /**
   * Schedules a HEAD because a peer's digest differs. Does nothing in a large group with more logs
   * than a HEAD can list: each member would list different logs, so none would be suppressed.
   * RANGES messages are used there.
   */
  void onMismatch(long nowMono) {
    if (!isDisabled() && (link.isSmallGroup() || canListAllLogs())) {
      long at =
          link.isSmallGroup()
              ? nowMono + link.context.random().nextLong(CHANGE_MILLIS)
              : afterBackoff(nowMono + CHANGE_MILLIS, 1);
      schedule(Math.max(at, lastSentMono + MISMATCH_INTERVAL_MILLIS), true);
    }
  }

  /**
   * Returns the time to publish in a large group: after the random backoff multiplied by {@code
   * factor}.
   */
  private long afterBackoff(long fromMono, int factor) {
    return link.keepsSchedule(dueMono, fromMono + factor * link.backoffMaxMillis())
        ? dueMono
        : fromMono + factor * link.backoffMillis();
  }

  private void schedule(long atMono, boolean maySuppress) {
    suppressible = maySuppress && (suppressible || dueMono == NEVER);
    dueOnlyToReceivedEntries = false;
    dueMono = Math.min(dueMono, atMono);
  }

  /** Records that a reachable peer holds the same logs as this node. */
  void onPeerInSync() {
    changesAtLastSync = link.context.heads().changeCount();
    changesAtLastBriefHead = UNSET;
    syncedSinceLastHead = true;
  }

  /** Records a new claim. Its author treats any HEAD that lists it as a receipt. */
  void onClaim() {
    receiptPending = true;
  }

  /** Records a task entry that did not arrive on this link, and is therefore forwarded to it. */
  void onForwarded(Author author) {
    forwardsEntries |= !author.equals(link.context.self());
  }

  /** Cancels a suppressible HEAD if another member has reported at least the same. */
  void onOverheard(Message.Heads heads) {
    if (dueMono == NEVER || !(dueOnlyToReceivedEntries || (suppressible && !link.isSmallGroup()))) {
      return;
    }
    List<LogState> changedLogs =
        dueOnlyToReceivedEntries
            ? link.context.heads().changedSince(reportedChanges, logsMax())
            : List.of();
    SortedSet<LogId> missing = new TreeSet<>();
    (changedLogs.isEmpty() ? selectLogs() : changedLogs).forEach(state -> missing.add(state.log()));
    for (Message.Heads.Item item : heads.items()) {
      if (item.count() >= link.context.ledger().log(item.log()).count()) {
        missing.remove(item.log());
      }
    }
    if (missing.isEmpty()) {
      dueMono = NEVER;
      reportedChanges = link.context.heads().changeCount();
    }
  }

  @Override
  public long dueMono() {
    boolean repeats = suppressible && reportedChanges == link.context.heads().changeCount();
    if (repeats && link.onSlowLine() && link.usesRetention()) {
      // The differing peer has not read the last HEAD yet, and repeating it would only delay that
      // peer.
      return Math.max(dueMono, lastSentMono + SLOW_REPEAT_MILLIS);
    }
    return Math.max(dueMono, link.load.batchEndMono(lastSentMono + LineLoad.REPORT_MILLIS));
  }

  @Override
  public void sendDue(long nowMono) {
    if (suppressible && !link.isSmallGroup() && !canListAllLogs()) {
      dueMono = NEVER; // Each member would list different logs, so no HEAD would be suppressed.
      return;
    } else if (suppressible && link.isBusy(nowMono)) {
      dueMono = nowMono + CHANGE_MILLIS + LARGE_GROUP_BACKOFF_FACTOR * link.backoffMillis();
      return;
    }
    if (isRedundant()) {
      // The differing peer has the new entries, not this node. If the mismatch persists, the next
      // HEAD lists all logs.
      changesAtLastBriefHead = changesAtLastSync;
      dueMono = NEVER;
      suppressible = false;
      return;
    }
    List<LogState> logs = selectLogs();
    changesAtLastBriefHead =
        mayBeBrief() ? link.context.heads().changeCount() : changesAtLastBriefHead;
    List<Message.Heads.Item> items = new ArrayList<>();
    List<HeadSig> signatures = new ArrayList<>();
    int signaturesMax =
        Math.min(
            SIGNATURES_MAX,
            (ReportSender.itemCapacityBytes(link) - logs.size() * ReportSender.ITEM_BYTES)
                / SIGNATURE_BYTES);
    for (LogState state : logs) {
      items.add(HeadsIndex.item(state));
      if (state.log().author().equals(link.context.self()) && signatures.size() < signaturesMax) {
        state.signature().ifPresent(signatures::add);
      }
    }
    boolean partial = logs.size() < link.context.ledger().logs().size();
    stamp = link.context.sessions().nextStamp();
    Message.Heads heads = new Message.Heads(items, stamp, Bytes.EMPTY, Bytes.EMPTY, partial);
    link.send(Channel.HEAD, 0, new Message.Head(heads, signatures), nowMono);
    reportedChanges = link.context.heads().changeCount();
    receiptPending = false;
    syncedSinceLastHead = false;
    lastSentMono = nowMono;
    dueMono = NEVER;
    suppressible = false;
  }

  /**
   * Returns the logs to list: those changed since a peer was last in sync, if that suffices;
   * otherwise the most recently changed ones that fit.
   */
  private List<LogState> selectLogs() {
    List<LogState> changedLogs = mayBeBrief() ? logsChangedSinceSync() : List.of();
    if (!changedLogs.isEmpty()) {
      return changedLogs;
    }
    return link.context.heads().newest(listsOnlyOwnLog() ? 1 : logsMax());
  }

  /**
   * Returns whether to list only this node's log. In a large group, each author lists its
   * own log, and matching beacons confirm the entries.
   */
  private boolean listsOnlyOwnLog() {
    return !link.isSmallGroup()
        && !canListAllLogs()
        && !forwardsEntries
        && !receiptPending
        && syncedSinceLastHead;
  }

  /**
   * Returns whether a HEAD can be skipped: it would not be retained, nothing changed since peers
   * were last in sync, and it would not list all logs anyway. RANGES messages find any remaining
   * differences.
   */
  private boolean isRedundant() {
    boolean unchanged = link.context.heads().changeCount() == Math.max(0, changesAtLastSync);
    return !link.usesRetention() && unchanged && (mayBeBrief() || !canListAllLogs());
  }

  /**
   * Returns whether listing only the changed logs suffices: the HEAD is not retained, a peer was in
   * sync before, and a short list has not been tried for this state. A peer that still differs then
   * gets all logs.
   */
  private boolean mayBeBrief() {
    return !link.usesRetention()
        && link.isSmallGroup()
        && changesAtLastSync != UNSET
        && changesAtLastBriefHead != link.context.heads().changeCount();
  }

  private List<LogState> logsChangedSinceSync() {
    return link.context.heads().changedSince(changesAtLastSync, logsMax());
  }
}
