package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.ArrivingFloors;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SlowLine;
import java.util.List;

/**
 * Requests what this node lacks by the messages of one link: parts of logs, head signatures,
 * entries by the beginning of their IDs, and missing fragments.
 *
 * <p>The first request follows soon after the message, the next one when an answer has ended and
 * something is still missing. While nobody answers, the pauses grow. One thread; times are
 * monotonic milliseconds.
 */
public final class WantPlan implements MessageSender {
  private static final long JITTER_MILLIS = 50;
  private static final long NEXT_PART_MILLIS = 20;

  /** Bytes of a WANT beside its requests: the stamp. */
  private static final int WANT_BYTES = 16;

  private static final long QUIET_MILLIS = 300;

  /**
   * An answer has ended when no frame came for this many times the longest pause between two of its
   * frames: a slow link or a busy node stretches it.
   */
  private static final long SLOW = 4;

  private static final long SLOW_MILLIS_MAX = 10_000;

  /** An answer on a LAN ends where the next entry would exceed its limit. */
  private static final int LAST_ENTRY_BYTES_MAX = Entry.BYTES_MAX + 8;

  private static final long PAUSE_MILLIS = 2_000;

  /** Entries in one request on a slow line. New tasks wait behind the answer. */
  private static final int SLOW_LINE_ENTRIES_MAX = 48;

  private final LinkSession link;
  // what is wanted
  private final WantedLogs logs;
  private final WantedIds ids = new WantedIds();
  // when
  private long dueMono = NEVER;
  // all requests were unanswered: wait until a peer shows it again, news arrives or a peer is new
  private boolean resting;
  private boolean awaiting;
  // once per request, or a member that requests all the time would hold this node back for ever
  private boolean postponed;
  private long askedMono = -NEVER / 2;
  private int answeredBytes;
  private long awaitedEntries;
  // of the answer that is arriving: its newest frame, and the longest pause between two
  private long progressMono = -NEVER;
  private long slowestMillis;

  WantPlan(LinkSession link) {
    this.link = link;
    this.logs = new WantedLogs(link);
  }

  /**
   * Notes what is missing here of a log that a peer holds.
   *
   * @param live false for a retained message: the link may deliver the missing entries next, so the
   *     request waits until nothing more arrives
   */
  public void heard(Message.Heads.Item item, boolean live, long nowMono) {
    // What a peer showed earlier may be lost for good, for example by a restore.
    if (logs.lacks(item) && (!resting || logs.showsMore(item))) {
      boolean news = logs.add(item);
      long againMono = Math.max(askedMono + pauseMillis(), logs.nextMono(item.log()));
      wish(news, nowMono + (live ? 0 : quietMillis()), againMono);
    }
  }

  /** Notes entries that a peer listed and that are missing here. */
  void lists(List<Bytes> idPrefixes, long nowMono) {
    boolean news = ids.add(idPrefixes);
    if (!ids.isEmpty()) {
      wish(news, nowMono, askedMono + pauseMillis());
    }
  }

  private void wish(boolean news, long fromMono, long againMono) {
    resting &= !news;
    if (resting) {
      // A peer still shows it: request it once more, after the pause that is due.
      dueMono = Math.min(dueMono, Math.max(fromMono, againMono));
    } else if (dueMono == NEVER
        || (news && !link.keepsWait(dueMono, fromMono + link.backoffMaxMillis()))) {
      long wait =
          link.small() ? link.context.random().nextLong(JITTER_MILLIS) : link.backoffMillis();
      dueMono = Math.min(dueMono, fromMono + wait);
    }
  }

  /** Postpones the next request if a peer requests the same: one answer serves both. */
  void overheard(Message.Want want, long nowMono) {
    if (link.small() || postponed || dueMono == NEVER || logs.isEmpty()) {
      return;
    }
    if (want.logs().stream().anyMatch(range -> logs.isNext(range.log()))) {
      dueMono = Math.max(dueMono, nowMono + 2 * link.backoffMaxMillis());
      postponed = true;
    }
  }

  @Override
  public void linkUp(long nowMono) {
    awaitedEntries = 0;
    hurry(nowMono);
  }

  /** {@link WantedLogs#missingEntries}. */
  long missingEntries(boolean answerable) {
    return logs.missingEntries(answerable);
  }

  /**
   * Notes entries that came over this link, some of them new: an answer if any is wanted.
   *
   * @return whether they answer a request
   */
  boolean progress(List<Entry> entries, long nowMono) {
    resting &= nowMono - askedMono > pauseMillis();
    boolean wanted = !resting && anyWanted(entries);
    if (wanted) {
      logs.answerComes();
      awaitedEntries -= entries.size();
      answeredBytes += link.packer.costBytes(entries);
      // An answer that reached its limit has ended: the next part can be requested immediately.
      boolean over = answeredBytes > AnswerPlan.LAN_BYTES_MAX - LAST_ENTRY_BYTES_MAX;
      if (awaiting && progressMono >= askedMono) {
        slowestMillis = Math.max(slowestMillis, nowMono - progressMono);
      }
      progressMono = nowMono;
      dueMono =
          nowMono
              + (over
                  ? NEXT_PART_MILLIS
                  : Math.max(quietMillis(), slowMillis()) + link.staggerMillis());
    }
    return wanted && awaiting;
  }

  private boolean anyWanted(List<Entry> entries) {
    boolean any = false;
    for (Entry entry : entries) {
      any |= logs.arrived(entry);
      any |= ids.wants(entry.id().bytes());
    }
    return any;
  }

  private long slowMillis() {
    return Math.min(SLOW * slowestMillis, SLOW_MILLIS_MAX);
  }

  private boolean nothingWanted() {
    return logs.isEmpty() && ids.isEmpty();
  }

  /** Returns how long nothing must arrive until an answer has ended. */
  private long quietMillis() {
    return link.limits.radio() ? link.backoffMaxMillis() : QUIET_MILLIS;
  }

  /** Returns the shortest pause before the same is requested again. */
  private long pauseMillis() {
    if (link.limits.onAir()) {
      return link.backoffMaxMillis(); // minutes already
    }
    // In a large group the answer itself may wait for the longest random time.
    if (link.limits.radio()) {
      return 4 * link.backoffMaxMillis();
    }
    return Math.max(
        link.servesSlowLine() ? SlowLine.DELAY_MILLIS : PAUSE_MILLIS, 2 * link.backoffMaxMillis());
  }

  /** Requests everything again soon: a new peer may answer. */
  void hurry(long nowMono) {
    if (!nothingWanted()) {
      resting = false;
      logs.hurry();
      if (!link.keepsWait(dueMono, nowMono + quietMillis() + 2 * link.backoffMaxMillis())) {
        dueMono = Math.min(dueMono, nowMono + quietMillis() + link.staggerMillis());
      }
    }
  }

  @Override
  public long dueMono() {
    long due = Math.min(dueMono, link.fragments.dueMono());
    if (link.isFeed()) {
      // Each request delays the acknowledgements that a slow reader needs before it can answer.
      return Math.max(due, link.load.pauseEndMono(askedMono + SlowLine.DELAY_MILLIS));
    }
    // A request that crosses its answer would make a slow line carry that answer twice.
    return link.onSlowLine() && awaitedEntries > 0
        ? Math.max(due, askedMono + link.roundTripLagMillis())
        : due;
  }

  @Override
  public void perform(long nowMono) {
    // If only fragments are due, request nothing else: peers had no time to answer the rest.
    WantContent want = nowMono >= dueMono ? ask(nowMono) : askFragments(nowMono);
    if (!want.isEmpty()) {
      Message.Stamp stamp = link.context.sessions().next();
      link.send(Channel.SYNC, 0, want.message(stamp), nowMono);
    }
  }

  private WantContent askFragments(long nowMono) {
    WantContent want = new WantContent(room());
    link.fragments.missing(WantContent.itemsIn(room()), nowMono).forEach(want::item);
    return want;
  }

  /** Returns what to request now, empty if nothing is missing, and plans the next request. */
  public WantContent ask(long nowMono) {
    logs.settle();
    ids.settle(id -> !link.context.ledger().reader().byPrefix(id, 1).isEmpty());
    WantContent want = new WantContent(room());
    if (link.onSlowLine()) {
      want.limitEntries(SLOW_LINE_ENTRIES_MAX);
    }
    // Reserve room for one branch and one gap, or fragments and IDs that nobody sends would crowd
    // them out.
    int fragments = WantContent.itemsIn(want.roomBesideLogs(!logs.isEmpty()));
    link.fragments.missing(fragments, nowMono).forEach(want::item);
    for (Bytes id : ids.next(want.roomBesideLogs(!logs.isEmpty()))) {
      want.item(new Message.Want.Item(id, 0));
    }
    if (!logs.isEmpty()) {
      askFloors(want);
    }
    logs.request(want, nowMono, pauseMillis());
    awaitedEntries = want.gapEntries();
    plan(!want.isEmpty(), nowMono);
    return want;
  }

  /** Requests a floor before other entries: until it is here, what it forgets looks like gaps. */
  private void askFloors(WantContent want) {
    Ledger ledger = link.context.ledger();
    for (ArrivingFloors.Parts parts : ledger.floors().awaitedParts()) {
      ledger
          .log(parts.log())
          .held()
          .missing(parts.fromSeq(), parts.toSeq(), want.rangesLeft() / 2)
          .forEach(gap -> want.range(new Message.Want.LogRange(parts.log(), gap.from(), gap.to())));
    }
  }

  private int room() {
    return link.limits.frameBytesMax() - link.context.codec().overheadBytes() - WANT_BYTES;
  }

  private void plan(boolean asked, long nowMono) {
    // A peer that holds it shows it as long as digests differ, and that ends the rest.
    resting = logs.allVain() && ids.allVain(WantedLogs.VAIN_MAX);
    if (nothingWanted() || resting) {
      dueMono = NEVER;
    } else {
      long next = ids.isEmpty() ? logs.nextMono() : nowMono;
      dueMono = Math.max(next, nowMono + pauseMillis());
    }
    answeredBytes = 0;
    slowestMillis = 0;
    awaiting = !nothingWanted();
    postponed = false;
    askedMono = asked ? nowMono : askedMono;
  }
}
