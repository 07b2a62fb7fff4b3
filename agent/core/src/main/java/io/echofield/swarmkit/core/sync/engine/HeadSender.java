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
 * Publishes HEAD: what this node holds of its own logs and of those that changed last, with its own
 * signatures, in one frame that the transport retains. It names all logs if there are few.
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

  /** Time in which the author of new entries publishes its own HEAD. */
  private static final long AUTHOR_MILLIS = 1_000;

  private static final long LARGE_GROUP_CHANGE_MILLIS = 15_000;
  private static final int LARGE_GROUP_WAITS = 10;
  private static final long PROMPT_MILLIS = 2_000;
  private static final long SLOW_REPEAT_MILLIS = 180_000;
  private static final int SIGNATURE_BYTES = 160;
  private static final long NOTHING = -1;

  private final LinkSession link;
  private long dueMono = NEVER;
  private boolean prompted;
  // Whether the next HEAD is due only because entries arrived on this link.
  private boolean onlyReceived;
  // The change count covered by the last HEAD, or by an equivalent one from another member.
  private long reportedChanges;
  private long lastMono = -NEVER / 2;
  private Message.Stamp stamp = new Message.Stamp(0, 0);
  // The change count when a reachable peer last held the same logs. Survives a reconnect.
  private long agreedChanges = NOTHING;
  private long briefedChanges = NOTHING;
  // Whether this node forwards other authors' entries to this link. Only its own HEAD lists them
  // for later readers.
  private boolean forwards;
  // These flags decide whether peers need the next HEAD as confirmation of their entries.
  private boolean owesReceipt;
  private boolean agreedSinceLast;

  HeadSender(LinkSession link) {
    this.link = link;
  }

  @Override
  public void linkUp(long nowMono) {
    dueMono = silent() || onlyIfAsked() ? NEVER : nowMono;
    prompted = false;
    onlyReceived = false;
    stamp = new Message.Stamp(link.context.sessions().session(), 0);
  }

  /**
   * Whether no HEAD is sent: on a live-only node, or on a radio link, where HEADS messages report
   * the logs that differ.
   */
  private boolean silent() {
    return link.limits.radio() || link.context.settings().liveOnly();
  }

  /**
   * Whether a HEAD is sent only on demand, as on a metered link whose feed digests show every
   * change.
   */
  private boolean onlyIfAsked() {
    return link.limits.metered() && !link.retains();
  }

  /** Returns whether one HEAD names every log stored here. */
  boolean namesAll() {
    return !silent() && link.context.ledger().logs().size() <= logsMax();
  }

  /** Returns how many logs one HEAD can name: fewer where frames are small. */
  int logsMax() {
    return Math.min(LOGS_MAX, ReportSender.room(link) / ReportSender.ITEM_BYTES);
  }

  /** Returns the stamp of the HEAD that the transport retains. */
  Message.Stamp stamp() {
    return stamp;
  }

  void now(long nowMono) {
    if (!silent()) {
      soon(nowMono, false);
    }
  }

  /**
   * Schedules a HEAD because the logs changed. {@code learnedHere} says whether the change arrived
   * on this link.
   */
  void changed(boolean learnedHere, long nowMono) {
    if (!silent() && !onlyIfAsked()) {
      boolean lazy = learnedHere && !link.small();
      // In a large group all members receive the change together, so wait longer and let only a few
      // report it.
      long from = Math.max(nowMono, lastMono + (lazy ? LARGE_GROUP_CHANGE_MILLIS : CHANGE_MILLIS));
      soon(lazy ? afterWaits(from, LARGE_GROUP_WAITS) : from, lazy);
    }
  }

  /**
   * Schedules a single HEAD for all of this node's changes during a burst. Other members cannot
   * suppress it.
   */
  void later(long nowMono) {
    if (!silent()) {
      dueMono = prompted ? NEVER : dueMono;
      soon(afterWaits(nowMono, LARGE_GROUP_WAITS), false);
    }
  }

  /** Schedules a HEAD after entries arrived on this link. Another member's HEAD may suppress it. */
  void received(long fromMono) {
    boolean noOtherReason = onlyReceived || dueMono == NEVER;
    if (!link.small()) {
      changed(true, fromMono);
    } else if (!silent()) {
      soon(fromMono + AUTHOR_MILLIS + link.backoffMillis(), true);
    }
    onlyReceived = noOtherReason;
  }

  /** Publishes a planned HEAD now, because readers fetch a tail only for entries that it lists. */
  void beforeTail(long nowMono) {
    if (dueMono != NEVER && !prompted) {
      perform(nowMono);
    }
  }

  /** Schedules a HEAD as the receipt for a peer's claim. */
  void receipt(long nowMono) {
    owesReceipt = true;
    now(Math.max(nowMono, lastMono + RECEIPT_MILLIS));
  }

  /** Schedules a HEAD that lists all logs, because a peer lacks entries. */
  void promptAll(long nowMono) {
    briefedChanges = link.context.heads().changes();
    prompt(nowMono);
  }

  /**
   * Schedules a HEAD because a peer's digest differs. Does nothing in a large group with more logs
   * than a HEAD can list: each member would list different logs, so none would be suppressed.
   * RANGES messages are used there.
   */
  void prompt(long nowMono) {
    if (!silent() && (link.small() || namesAll())) {
      long at =
          link.small()
              ? nowMono + link.context.random().nextLong(CHANGE_MILLIS)
              : afterWaits(nowMono + CHANGE_MILLIS, 1);
      soon(Math.max(at, lastMono + PROMPT_MILLIS), true);
    }
  }

  /** Returns when a member of a large group publishes, after a multiple of the random wait. */
  private long afterWaits(long fromMono, int waits) {
    return link.keepsWait(dueMono, fromMono + waits * link.backoffMaxMillis())
        ? dueMono
        : fromMono + waits * link.backoffMillis();
  }

  private void soon(long atMono, boolean becausePrompted) {
    prompted = becausePrompted && (prompted || dueMono == NEVER);
    onlyReceived = false;
    dueMono = Math.min(dueMono, atMono);
  }

  /** Records that a reachable peer holds the same logs as this node. */
  void agreed() {
    agreedChanges = link.context.heads().changes();
    briefedChanges = NOTHING;
    agreedSinceLast = true;
  }

  /** Records a new claim. Its author treats any HEAD that lists it as a receipt. */
  void claimed() {
    owesReceipt = true;
  }

  /** Records a task entry that did not arrive on this link, and is therefore forwarded to it. */
  void forwards(Author author) {
    forwards |= !author.equals(link.context.self());
  }

  /** Cancels a suppressible HEAD if another member has reported at least the same. */
  void overheard(Message.Heads heads) {
    if (dueMono == NEVER || !(onlyReceived || (prompted && !link.small()))) {
      return;
    }
    List<LogState> news =
        onlyReceived ? link.context.heads().changedSince(reportedChanges, logsMax()) : List.of();
    SortedSet<LogId> missing = new TreeSet<>();
    (news.isEmpty() ? chosen() : news).forEach(state -> missing.add(state.log()));
    for (Message.Heads.Item item : heads.items()) {
      if (item.count() >= link.context.ledger().log(item.log()).count()) {
        missing.remove(item.log());
      }
    }
    if (missing.isEmpty()) {
      dueMono = NEVER;
      reportedChanges = link.context.heads().changes();
    }
  }

  @Override
  public long dueMono() {
    boolean repeats = prompted && reportedChanges == link.context.heads().changes();
    if (repeats && link.onSlowLine() && link.retains()) {
      // The differing peer has not read the last HEAD yet, and repeating it would only delay that
      // peer.
      return Math.max(dueMono, lastMono + SLOW_REPEAT_MILLIS);
    }
    return Math.max(dueMono, link.load.pauseEndMono(lastMono + LineLoad.REPORT_MILLIS));
  }

  @Override
  public void perform(long nowMono) {
    if (prompted && !link.small() && !namesAll()) {
      dueMono = NEVER; // Each member would list different logs, so no HEAD would be suppressed.
      return;
    } else if (prompted && link.isBusy(nowMono)) {
      dueMono = nowMono + CHANGE_MILLIS + LARGE_GROUP_WAITS * link.backoffMillis();
      return;
    }
    if (nothingNew()) {
      // The differing peer has the new entries, not this node. If the mismatch persists, the next
      // HEAD lists all logs.
      briefedChanges = agreedChanges;
      dueMono = NEVER;
      prompted = false;
      return;
    }
    List<LogState> logs = chosen();
    briefedChanges = mayBeBrief() ? link.context.heads().changes() : briefedChanges;
    List<Message.Heads.Item> items = new ArrayList<>();
    List<HeadSig> signatures = new ArrayList<>();
    int signaturesMax =
        Math.min(
            SIGNATURES_MAX,
            (ReportSender.room(link) - logs.size() * ReportSender.ITEM_BYTES) / SIGNATURE_BYTES);
    for (LogState state : logs) {
      items.add(HeadsIndex.item(state));
      if (state.log().author().equals(link.context.self()) && signatures.size() < signaturesMax) {
        state.signature().ifPresent(signatures::add);
      }
    }
    boolean partial = logs.size() < link.context.ledger().logs().size();
    stamp = link.context.sessions().next();
    Message.Heads heads = new Message.Heads(items, stamp, Bytes.EMPTY, Bytes.EMPTY, partial);
    link.send(Channel.HEAD, 0, new Message.Head(heads, signatures), nowMono);
    reportedChanges = link.context.heads().changes();
    owesReceipt = false;
    agreedSinceLast = false;
    lastMono = nowMono;
    dueMono = NEVER;
    prompted = false;
  }

  /**
   * Returns the logs to list: those changed since a peer was last in sync, if that suffices;
   * otherwise the most recently changed ones that fit.
   */
  private List<LogState> chosen() {
    List<LogState> news = mayBeBrief() ? newsSinceAgreed() : List.of();
    return news.isEmpty() ? link.context.heads().newest(ownSuffices() ? 1 : logsMax()) : news;
  }

  /**
   * Returns whether to list only the own log: in a large group every author lists its own,
   * and equal beacons confirm the entries.
   */
  private boolean ownSuffices() {
    return !link.small() && !namesAll() && !forwards && !owesReceipt && agreedSinceLast;
  }

  /**
   * Returns whether a HEAD would be useless: the transport does not retain it, and nothing changed
   * since peers held the same. Also if not all logs fit, since RANGES find what differs.
   */
  private boolean nothingNew() {
    boolean unchanged = link.context.heads().changes() == Math.max(0, agreedChanges);
    return !link.retains() && unchanged && (mayBeBrief() || !namesAll());
  }

  /**
   * Returns whether listing only the changed logs suffices: the HEAD is not retained, a peer was in
   * sync before, and a short list has not been tried for this state. A peer that still differs then
   * gets all logs.
   */
  private boolean mayBeBrief() {
    return !link.retains()
        && link.small()
        && agreedChanges != NOTHING
        && briefedChanges != link.context.heads().changes();
  }

  private List<LogState> newsSinceAgreed() {
    return link.context.heads().changedSince(agreedChanges, logsMax());
  }
}
