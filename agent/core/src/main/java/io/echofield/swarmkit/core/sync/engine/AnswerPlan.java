package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.frames.Packer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Answers requests on one link, and sends the entries that a peer is known to lack. Waits for a
 * random backoff, and omits what another member sends first.
 */
final class AnswerPlan implements MessageSender {
  /** Largest answer on a LAN, in bytes of uncompressed entries; the peer requests the rest. */
  static final int LAN_BYTES_MAX = 256 * 1_024;

  /**
   * Maximum answer size on a slow line, chosen so that new entries queue behind it for less than a
   * minute.
   */
  private static final int SLOW_BYTES_MAX = 6_144;

  /** Maximum number of frames per answer on a radio link. The peer requests the rest. */
  static final int RADIO_FRAMES_MAX = 8;

  /** Total size of the candidate entries from which one radio frame is packed. */
  private static final int RADIO_CHOICE_BYTES = 32_768;

  /**
   * Maximum number of forked entries with one sequence number that are considered for an answer.
   * Further ones are never sent.
   */
  static final int BRANCHES_MAX = 8_192;

  private static final int PAGE_ENTRIES = 256;

  /**
   * Approximate number of entries read per event for an answer on a LAN. The next event continues.
   */
  private static final int SLICE_ENTRIES = 500;

  private static final Comparator<StoredEntry> BY_LOG =
      Comparator.comparing((StoredEntry stored) -> stored.entry().log())
          .thenComparingLong(stored -> stored.entry().seq());

  private final LinkSession link;
  final PendingAnswers pending;
  private long dueMono = NEVER;
  private long leftBytes;
  private int readEntries;

  AnswerPlan(LinkSession link) {
    this.link = link;
    this.pending = new PendingAnswers(link.context);
  }

  @Override
  public void linkUp(long nowMono) {
    forget();
  }

  private void forget() {
    pending.clear();
    dueMono = NEVER;
  }

  /** Schedules the answer to a peer's request. */
  void asked(Message.Want want, long nowMono) {
    pending.asked(want);
    // On a LAN an entry that no peer has confirmed can come only from this node.
    boolean alone = dueMono == NEVER && !link.limits.radio() && pending.all(link.outbox::isPending);
    plan(nowMono + (alone ? 0 : link.backoffMillis()));
  }

  /**
   * Schedules entries that a peer lacks. If {@code mine}, the peer is reconciling with this node
   * and no backoff applies.
   */
  void push(Collection<EntryId> ids, boolean mine, long nowMono) {
    pending.lacked(ids);
    plan(nowMono + (mine ? 0 : link.backoffMillis()));
  }

  private void plan(long atMono) {
    if (dueMono == NEVER && !pending.isEmpty()) {
      dueMono = atMono;
      leftBytes = answerBytesMax();
    }
  }

  private long answerBytesMax() {
    if (link.limits.radio()) {
      return (long) RADIO_FRAMES_MAX * link.limits.frameBytesMax();
    }
    return link.onSlowLine() ? SLOW_BYTES_MAX : LAN_BYTES_MAX;
  }

  /** Returns whether an answer is waiting or under way. */
  boolean busy() {
    return dueMono != NEVER;
  }

  /** Removes from the answer the entries that the outbox has sent by radio. */
  void sent(List<Entry> entries) {
    pending.sent(entries);
    dueMono = pending.isEmpty() ? NEVER : dueMono;
  }

  /** Removes entries from the answer that another member sent on this link. */
  void overheard(List<Entry> entries, long nowMono) {
    if (!pending.isEmpty() && !entries.isEmpty() && pending.sent(entries)) {
      leave(nowMono);
    }
  }

  /**
   * Removes an entry from the answer when another member sends a fragment of it, since that member
   * will also send the rest.
   */
  void overheard(Entry entry, Message.Frag piece, long nowMono) {
    Bytes whole = entry.canonical();
    int to = piece.offset() + piece.bytes().size();
    boolean genuine =
        piece.total() == whole.size() && whole.slice(piece.offset(), to).equals(piece.bytes());
    if (genuine && piece.offset() == 0) {
      overheard(List.of(entry), nowMono);
    } else if (genuine && pending.sentFrom(entry, piece.offset())) {
      leave(nowMono);
    }
  }

  /**
   * Waits for the rest of another member's answer, for a random time, so that not all resume
   * together.
   */
  private void leave(long nowMono) {
    dueMono =
        pending.isEmpty()
            ? NEVER
            : Math.max(dueMono, nowMono + link.backoffMaxMillis() + link.backoffMillis());
  }

  void overheard(LogId signature) {
    pending.signatures().remove(signature);
    dueMono = pending.isEmpty() ? NEVER : dueMono;
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void perform(long nowMono) {
    boolean radio = link.limits.radio();
    Optional<EntryId> rest = radio ? pending.firstRest() : Optional.empty();
    if (rest.isPresent()) {
      // On a radio link, the remaining fragments of an entry use a whole turn.
      leftBytes -= sendRest(rest.get(), nowMono);
      endIfOver(nowMono);
      return;
    }
    SortedMap<Long, StoredEntry> chosen = new TreeMap<>();
    // By radio choose from far more than one frame holds, so that the frame gets runs of one log.
    long budget = radio ? RADIO_CHOICE_BYTES : leftBytes;
    readEntries = 0;
    long left = takeRanges(takeItems(budget, chosen, nowMono), chosen, nowMono);
    List<StoredEntry> entries = new ArrayList<>(chosen.values());
    entries.sort(BY_LOG);
    List<Packer.Unit> units = link.packer.pack(entries);
    if (radio && !units.isEmpty()) {
      units = units.subList(0, 1);
      leftBytes -= (long) units.get(0).frames().size() * link.limits.frameBytesMax();
    }
    for (Packer.Unit unit : units) {
      unit.frames().forEach(frame -> link.send(Channel.DELTA, 0, frame, nowMono));
      pending.sent(unit.entries());
      if (link.limits.onAir()) {
        entries.stream()
            .filter(stored -> unit.entries().contains(stored.entry()))
            .forEach(link.outbox::answered);
      }
    }
    if (!radio && !chosen.isEmpty()) {
      link.outbox.handedOver(SeqRanges.ofAscending(chosen.keySet()), nowMono);
    }
    if (isSliceOver() && left > 0) {
      leftBytes = left;
      dueMono = nowMono + 1;
    } else if (!radio || units.isEmpty()) {
      end(nowMono);
    } else {
      endIfOver(nowMono);
    }
  }

  private boolean isSliceOver() {
    return !link.limits.radio() && readEntries >= SLICE_ENTRIES;
  }

  private void endIfOver(long nowMono) {
    if (leftBytes <= 0 || pending.isEmpty()) {
      end(nowMono);
    }
  }

  private void end(long nowMono) {
    pending.signatures().forEach(log -> link.signatures.signed(log, nowMono));
    forget();
  }

  /** Adds entries requested by ID; returns the bytes left, 0 or less if some did not fit. */
  private long takeItems(long budget, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = budget;
    for (EntryId item : pending.items()) {
      if (pending.isRest(item)) {
        left -= sendRest(item, nowMono);
      } else {
        left = add(pending.held(item).stream().toList(), left, chosen, nowMono);
        if (!link.limits.radio()) {
          int unused = pending.take(item); // The entry is being sent now or is already in flight.
        }
      }
      if (left <= 0 || isSliceOver()) {
        break;
      }
    }
    return left;
  }

  /**
   * Sends the requested rest of a large entry; returns an upper bound for the bytes of its frames.
   */
  private int sendRest(EntryId item, long nowMono) {
    Optional<StoredEntry> held = pending.held(item);
    int offset = pending.take(item);
    if (held.isEmpty()) {
      return 0; // A floor has pruned the entry in the meantime.
    }
    int bytes = 0;
    for (Message.Frag piece : link.packer.pieces(held.get().entry(), offset)) {
      link.send(Channel.DELTA, 0, piece, nowMono);
      bytes += link.context.codec().fragOverheadBytes() + piece.bytes().size();
    }
    return bytes;
  }

  /**
   * Adds entries as long as they fit, and at least one. Skips entries that are already in flight.
   */
  private long add(
      List<StoredEntry> entries, long bytes, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = bytes;
    readEntries += entries.size();
    for (StoredEntry stored : entries) {
      if (link.outbox.onItsWay(stored, nowMono)) {
        continue;
      }
      left -= link.packer.costBytes(stored);
      if (left <= 0 && !chosen.isEmpty()) {
        return left;
      }
      chosen.put(stored.arrival(), stored);
    }
    return left;
  }

  /** As {@link #takeItems}, for the ranges of logs. */
  private long takeRanges(long budget, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = budget;
    for (Message.Want.LogRange range : List.copyOf(pending.ranges())) {
      left = fill(range, left, chosen, nowMono);
    }
    return left;
  }

  /**
   * Adds what fits of a range, read page by page; returns the bytes left, 0 or less if some did not
   * fit.
   */
  private long fill(
      Message.Want.LogRange range, long bytes, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = bytes;
    long from = range.from();
    while (from <= range.to() && left > 0 && !isSliceOver()) {
      List<StoredEntry> page =
          link.context.ledger().reader().log(range.log(), from, range.to(), PAGE_ENTRIES);
      boolean full = page.size() == PAGE_ENTRIES;
      long last = full ? page.get(page.size() - 1).entry().seq() : range.to();
      // A full page may end between two branches with the same sequence number, which then begins
      // the next page.
      long next = full && last > from ? last : last + 1;
      if (full && last == from) {
        page = anyBranches(range.log(), from);
      }
      left = add(page.stream().filter(e -> e.entry().seq() < next).toList(), left, chosen, nowMono);
      if (!link.limits.radio()) {
        // These entries are being sent now or are already in flight.
        pending.remove(range.log(), from, next - 1);
      }
      from = next;
    }
    return left;
  }

  /**
   * Returns one page of the forked entries with a sequence number. It starts at a random entry, so
   * that repeated answers eventually cover all.
   */
  private List<StoredEntry> anyBranches(LogId log, long seq) {
    List<StoredEntry> all =
        new ArrayList<>(link.context.ledger().reader().log(log, seq, seq, BRANCHES_MAX));
    Collections.rotate(all, link.context.random().nextInt(all.size()));
    return all.subList(0, PAGE_ENTRIES);
  }
}
