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
  private static final int RADIO_CANDIDATE_BYTES = 32_768;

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
  private long remainingBytes;
  private int readEntries;

  AnswerPlan(LinkSession link) {
    this.link = link;
    this.pending = new PendingAnswers(link.context);
  }

  @Override
  public void linkUp(long nowMono) {
    reset();
  }

  private void reset() {
    pending.clear();
    dueMono = NEVER;
  }

  /** Schedules the answer to a peer's request. */
  void onRequest(Message.Want want, long nowMono) {
    pending.addRequest(want);
    // On a LAN an entry that no peer has confirmed can come only from this node.
    boolean onlySource =
        dueMono == NEVER && !link.limits.radio() && pending.allMatch(link.outbox::isPending);
    schedule(nowMono + (onlySource ? 0 : link.backoffMillis()));
  }

  /**
   * Schedules entries that a peer lacks. If {@code addressedToSelf}, the peer is reconciling with
   * this node and no backoff applies.
   */
  void push(Collection<EntryId> ids, boolean addressedToSelf, long nowMono) {
    pending.addMissing(ids);
    schedule(nowMono + (addressedToSelf ? 0 : link.backoffMillis()));
  }

  private void schedule(long atMono) {
    if (dueMono == NEVER && !pending.isEmpty()) {
      dueMono = atMono;
      remainingBytes = answerBytesMax();
    }
  }

  private long answerBytesMax() {
    if (link.limits.radio()) {
      return (long) RADIO_FRAMES_MAX * link.limits.frameBytesMax();
    }
    return link.onSlowLine() ? SLOW_BYTES_MAX : LAN_BYTES_MAX;
  }

  /** Returns whether an answer is waiting or under way. */
  boolean isBusy() {
    return dueMono != NEVER;
  }

  /** Removes from the answer the entries that the outbox has sent by radio. */
  void onSent(List<Entry> entries) {
    pending.removeSent(entries);
    dueMono = pending.isEmpty() ? NEVER : dueMono;
  }

  /** Removes entries from the answer that another member sent on this link. */
  void onOverheard(List<Entry> entries, long nowMono) {
    if (!pending.isEmpty() && !entries.isEmpty() && pending.removeSent(entries)) {
      yieldToOtherSender(nowMono);
    }
  }

  /**
   * Removes an entry from the answer when another member sends a fragment of it, since that member
   * will also send the rest.
   */
  void onOverheard(Entry entry, Message.Frag fragment, long nowMono) {
    Bytes entryBytes = entry.canonical();
    int to = fragment.offset() + fragment.bytes().size();
    boolean matches =
        fragment.total() == entryBytes.size()
            && entryBytes.slice(fragment.offset(), to).equals(fragment.bytes());
    if (matches && fragment.offset() == 0) {
      onOverheard(List.of(entry), nowMono);
    } else if (matches && pending.removeSentFrom(entry, fragment.offset())) {
      yieldToOtherSender(nowMono);
    }
  }

  /**
   * Delays this answer while another member is answering. The delay is random, so that members do
   * not all resume together.
   */
  private void yieldToOtherSender(long nowMono) {
    dueMono =
        pending.isEmpty()
            ? NEVER
            : Math.max(dueMono, nowMono + link.backoffMaxMillis() + link.backoffMillis());
  }

  void onOverheard(LogId signature) {
    pending.signatures().remove(signature);
    dueMono = pending.isEmpty() ? NEVER : dueMono;
  }

  @Override
  public long dueMono() {
    return dueMono;
  }

  @Override
  public void sendDue(long nowMono) {
    boolean radio = link.limits.radio();
    Optional<EntryId> rest = radio ? pending.firstPartial() : Optional.empty();
    if (rest.isPresent()) {
      // On a radio link, the remaining fragments of an entry use a whole turn.
      remainingBytes -= sendRemainingFragments(rest.get(), nowMono);
      endIfDone(nowMono);
      return;
    }
    SortedMap<Long, StoredEntry> chosen = new TreeMap<>();
    // On a radio link, select far more candidates than fit in a frame, so that it can be filled
    // with consecutive entries of one log.
    long budget = radio ? RADIO_CANDIDATE_BYTES : remainingBytes;
    readEntries = 0;
    long left = selectRanges(selectItems(budget, chosen, nowMono), chosen, nowMono);
    List<StoredEntry> entries = new ArrayList<>(chosen.values());
    entries.sort(BY_LOG);
    List<Packer.Unit> units = link.packer.pack(entries);
    if (radio && !units.isEmpty()) {
      units = units.subList(0, 1);
      remainingBytes -= (long) units.getFirst().frames().size() * link.limits.frameBytesMax();
    }
    for (Packer.Unit unit : units) {
      unit.frames().forEach(frame -> link.send(Channel.DELTA, 0, frame, nowMono));
      pending.removeSent(unit.entries());
      if (link.limits.onAir()) {
        entries.stream()
            .filter(stored -> unit.entries().contains(stored.entry()))
            .forEach(link.outbox::markSentInAnswer);
      }
    }
    if (!radio && !chosen.isEmpty()) {
      link.outbox.markInFlight(SeqRanges.ofAscending(chosen.keySet()), nowMono);
    }
    if (isSliceOver() && left > 0) {
      remainingBytes = left;
      dueMono = nowMono + 1;
    } else if (!radio || units.isEmpty()) {
      end(nowMono);
    } else {
      endIfDone(nowMono);
    }
  }

  private boolean isSliceOver() {
    return !link.limits.radio() && readEntries >= SLICE_ENTRIES;
  }

  private void endIfDone(long nowMono) {
    if (remainingBytes <= 0 || pending.isEmpty()) {
      end(nowMono);
    }
  }

  private void end(long nowMono) {
    pending.signatures().forEach(log -> link.signatures.enqueue(log, nowMono));
    reset();
  }

  /** Adds entries requested by ID; returns the bytes left, 0 or less if some did not fit. */
  private long selectItems(long budget, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = budget;
    for (EntryId item : pending.items()) {
      if (pending.isPartial(item)) {
        left -= sendRemainingFragments(item, nowMono);
      } else {
        left = add(pending.findEntry(item).stream().toList(), left, chosen, nowMono);
        if (!link.limits.radio()) {
          var _ = pending.take(item); // The entry is being sent now or is already in flight.
        }
      }
      if (left <= 0 || isSliceOver()) {
        break;
      }
    }
    return left;
  }

  /**
   * Sends the requested remaining fragments of a large entry; returns an upper bound for the bytes
   * of its frames.
   */
  private int sendRemainingFragments(EntryId item, long nowMono) {
    Optional<StoredEntry> held = pending.findEntry(item);
    int offset = pending.take(item);
    if (held.isEmpty()) {
      return 0; // A floor has pruned the entry in the meantime.
    }
    int bytes = 0;
    for (Message.Frag fragment : link.packer.fragments(held.get().entry(), offset)) {
      link.send(Channel.DELTA, 0, fragment, nowMono);
      bytes += link.context.codec().fragOverheadBytes() + fragment.bytes().size();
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
      if (link.outbox.isInFlight(stored, nowMono)) {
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

  /** As {@link #selectItems}, for the ranges of logs. */
  private long selectRanges(long budget, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = budget;
    for (Message.Want.LogRange range : List.copyOf(pending.ranges())) {
      left = selectRange(range, left, chosen, nowMono);
    }
    return left;
  }

  /**
   * Adds as many entries of a range as fit, reading page by page; returns the bytes left, 0 or less
   * if some did not fit.
   */
  private long selectRange(
      Message.Want.LogRange range, long bytes, SortedMap<Long, StoredEntry> chosen, long nowMono) {
    long left = bytes;
    long from = range.from();
    while (from <= range.to() && left > 0 && !isSliceOver()) {
      List<StoredEntry> page =
          link.context.ledger().reader().log(range.log(), from, range.to(), PAGE_ENTRIES);
      boolean full = page.size() == PAGE_ENTRIES;
      long last = full ? page.getLast().entry().seq() : range.to();
      // A full page may split forked entries that share a sequence number, so start the next page
      // at that number.
      long next = full && last > from ? last : last + 1;
      if (full && last == from) {
        page = randomForkPage(range.log(), from);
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
  private List<StoredEntry> randomForkPage(LogId log, long seq) {
    List<StoredEntry> all =
        new ArrayList<>(link.context.ledger().reader().log(log, seq, seq, BRANCHES_MAX));
    Collections.rotate(all, link.context.random().nextInt(all.size()));
    return all.subList(0, PAGE_ENTRIES);
  }
}
