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
  /** Logs in one HEAD: those that changed last. RANGES find the others. */
  static final int LOGS_MAX = 16;

  private static final int SIGNATURES_MAX = 4;
  private static final long CHANGE_MILLIS = 500;

  /** Half of the time for which a claim settles in any case. */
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
  // whether it is due only because of entries that came over this link
  private boolean onlyReceived;
  // the changes of logs that the last HEAD reported, or one of another member in its place
  private long reportedChanges;
  private long lastMono = -NEVER / 2;
  private Message.Stamp stamp = new Message.Stamp(0, 0);
  // while the process lives: the changes of logs when a reachable peer held the same
  private long agreedChanges = NOTHING;
  private long briefedChanges = NOTHING;
  // whether this node brings entries of others here, which only its own HEAD shows to later readers
  private boolean forwards;
  // why peers may depend on the next HEAD to learn that their entries have arrived here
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

  /** By radio HEADS messages report single logs, where they differ. */
  private boolean silent() {
    return link.limits.radio() || link.context.settings().liveOnly();
  }

  /** On a metered link the digests of the feed show every change. */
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
   * Publishes a HEAD soon: the logs changed. {@code learnedHere}: by entries that came over this
   * link.
   */
  void changed(boolean learnedHere, long nowMono) {
    if (!silent() && !onlyIfAsked()) {
      boolean lazy = learnedHere && !link.small();
      // In a large group all members learned it together: let few of them report it, and later.
      long from = Math.max(nowMono, lastMono + (lazy ? LARGE_GROUP_CHANGE_MILLIS : CHANGE_MILLIS));
      soon(lazy ? afterWaits(from, LARGE_GROUP_WAITS) : from, lazy);
    }
  }

  /** Publishes one HEAD for all own changes during a burst; that of no other member replaces it. */
  void later(long nowMono) {
    if (!silent()) {
      dueMono = prompted ? NEVER : dueMono;
      soon(afterWaits(nowMono, LARGE_GROUP_WAITS), false);
    }
  }

  /** Publishes a HEAD after a time, unless another member does: entries came over this link. */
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

  /** Publishes a HEAD soon: a peer waits for the sign that its claim has arrived here. */
  void receipt(long nowMono) {
    owesReceipt = true;
    now(Math.max(nowMono, lastMono + RECEIPT_MILLIS));
  }

  /** Publishes all logs: a peer lacks something. */
  void promptAll(long nowMono) {
    briefedChanges = link.context.heads().changes();
    prompt(nowMono);
  }

  /**
   * Publishes a HEAD: a peer holds something else. Not in a large group with more logs than a HEAD
   * names: each member would list others, so none would replace another's. RANGES find them there.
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

  /** Notes that a reachable peer holds the same. */
  void agreed() {
    agreedChanges = link.context.heads().changes();
    briefedChanges = NOTHING;
    agreedSinceLast = true;
  }

  /** Notes a new claim, whose author takes any HEAD that lists it for a receipt. */
  void claimed() {
    owesReceipt = true;
  }

  /** Notes a task, or a step of one, that did not come over this link. */
  void forwards(Author author) {
    forwards |= !author.equals(link.context.self());
  }

  /** Drops a HEAD that any member could send if another one has reported as much. */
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
      // A peer that differs has not read the last one yet, and copies would only delay it.
      return Math.max(dueMono, lastMono + SLOW_REPEAT_MILLIS);
    }
    return Math.max(dueMono, link.load.pauseEndMono(lastMono + LineLoad.REPORT_MILLIS));
  }

  @Override
  public void perform(long nowMono) {
    if (prompted && !link.small() && !namesAll()) {
      dueMono = NEVER; // each member would list other logs, so all of them would publish one
      return;
    } else if (prompted && link.isBusy(nowMono)) {
      dueMono = nowMono + CHANGE_MILLIS + LARGE_GROUP_WAITS * link.backoffMillis();
      return;
    }
    if (nothingNew()) {
      // The peer that differs has news, not this node. If that does not help, the next HEAD names
      // all.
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
   * Returns the logs that changed since peers held the same, if that suffices; otherwise all, or
   * those that changed last.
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
   * Returns whether the changed logs suffice: the transport does not retain the HEAD, a peer held
   * the same before, and this state was not reported in vain. A peer that still differs gets all
   * logs.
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
