package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.StoredEntry;
import io.echofield.swarmkit.core.node.context.Rejections;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.node.event.Send;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.LinkView;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * V-18: the writes and messages of one event are bounded, a node keeps to its share of a radio
 * channel, the number of kinds of refusals is limited, and an entry leaves an outbox only
 * after another node stores it. Tests of the single classes cover the heap that members can occupy.
 */
final class EverythingBounded extends Checker {
  /**
   * Writes for one new entry: the entry, its log, its task's live list, and whether the task is
   * due.
   */
  private static final long WRITES_PER_ENTRY_MAX = 4;

  /** Other writes of one event: up to 256 tasks checked together, cursors, counters, peers. */
  private static final int OTHER_WRITES_MAX = 300;

  /**
   * Limit of bytes that one event may send on one LAN, besides entries of the ledger; most seen:
   * 16,669.
   */
  private static final long SENT_BYTES_MAX = 24_576;

  /**
   * Number of times that one event may send the entire ledger: as new entries, as an answer and as
   * a tail.
   */
  private static final long LEDGER_COPIES_MAX = 3;

  /**
   * Bursts that one event may send, whatever the ledger's size: one, and an equally large answer
   * . Frames of tails (16), HEADS (8) and RANGES (4) come on top.
   */
  private static final long BURSTS_MAX = 2;

  private static final long OTHER_FRAMES_MAX = 28;

  /** Entries written by a node that no other node is known to have stored yet. */
  private final Map<EntryId, Integer> writerByUnreplicatedEntry = new HashMap<>();

  private final ComposedEntries composed = new ComposedEntries();
  private final Set<EntryId> writtenEntries = new HashSet<>();
  private final Map<Integer, Map<LinkName, Long>> cursors = new HashMap<>();
  private final RadioShares shares = new RadioShares();

  @Override
  public int invariant() {
    return 18;
  }

  @Override
  public void onCompose(VirtualNode node, Entry entry) {
    composed.add(node, entry);
  }

  @Override
  public void onProcessEnd(VirtualNode node) {
    composed.discard(node);
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    cursors.remove(node.number());
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    if (event instanceof Event.LinkUp up) {
      shares.linkUp(node, up.link());
    }
    checkBounds(node, outcome);
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Append append) {
        onStored(node, append.stored().entry());
        shares.recordEntrySize(append.stored().entry());
      }
    }
    composed.discard(node);
    for (Write write : outcome.writes()) {
      if (write instanceof Write.Cursor cursor) {
        checkCursorAdvance(node, cursor);
      }
    }
  }

  private void checkBounds(VirtualNode node, Outcome outcome) {
    long entries = outcome.writes().stream().filter(Write.Append.class::isInstance).count();
    if (outcome.writes().size() > WRITES_PER_ENTRY_MAX * entries + OTHER_WRITES_MAX) {
      reportViolation(
          node,
          "makes " + outcome.writes().size() + " writes at once for " + entries + " new entries");
    }
    for (VirtualCell cell : node.cells()) {
      long bytes = sentBytes(outcome, cell.name());
      // On a radio link, the node's share of the channel is the limit instead.
      if (bytes > SENT_BYTES_MAX && !cell.limits().radio() && bytes > sentBytesMax(node, cell)) {
        reportViolation(node, "sent " + bytes + " bytes at once on " + cell.name());
      }
    }
  }

  private static long sentBytes(Outcome outcome, LinkName link) {
    long bytes = 0;
    for (Send send : outcome.sends()) {
      bytes += send instanceof Send.OfFrame f && f.link().equals(link) ? f.frame().size() : 0;
    }
    return bytes;
  }

  private static long sentBytesMax(VirtualNode node, VirtualCell cell) {
    LinkLimits limits = cell.limits();
    long held =
        node.store().reader().arrivals(0, Integer.MAX_VALUE).stream()
            .mapToLong(stored -> stored.entry().canonical().size())
            .sum();
    return Math.min(
        SENT_BYTES_MAX + LEDGER_COPIES_MAX * held,
        BURSTS_MAX * limits.burstBytes() + OTHER_FRAMES_MAX * limits.frameBytesMax());
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    if (cell.limits().radio() && !shares.tryConsume(node, cell, frame)) {
      reportViolation(node, "exceeded its share of the channel on " + cell.name());
    }
  }

  private void onStored(VirtualNode node, Entry entry) {
    // Two duplicates of a node may write the very same entry.
    boolean own = composed.removeIfComposed(node, entry);
    if (own && writtenEntries.add(entry.id())) {
      writerByUnreplicatedEntry.put(entry.id(), node.number());
    } else {
      Integer writer = writerByUnreplicatedEntry.get(entry.id());
      if (writer != null && writer != node.number()) {
        writerByUnreplicatedEntry.remove(entry.id());
      }
    }
  }

  private void checkCursorAdvance(VirtualNode node, Write.Cursor cursor) {
    long before =
        cursors
            .computeIfAbsent(node.number(), number -> new HashMap<>())
            .getOrDefault(cursor.link(), 0L);
    cursors.get(node.number()).put(cursor.link(), cursor.arrival());
    int count = Math.clamp(cursor.arrival() - before, 0, Integer.MAX_VALUE);
    for (StoredEntry stored : node.store().reader().arrivals(before, count)) {
      Integer writer = writerByUnreplicatedEntry.get(stored.entry().id());
      if (writer != null && writer == node.number() && stored.arrival() <= cursor.arrival()) {
        reportViolation(
            node,
            "took entry "
                + stored.arrival()
                + " off the outbox of "
                + cursor.link()
                + ", although no other node stores it");
        return;
      }
    }
  }

  @Override
  public void onEnd() {
    for (VirtualNode node : simulation().running()) {
      if (node.core().rejections().counts().size() > Rejections.REASONS_MAX + 1) {
        reportViolation(node, "tracks too many distinct refusal reasons");
      }
      for (LinkView link : node.core().links()) {
        if (link.pending() < 0 || link.cursor() > node.core().ledger().arrivals()) {
          reportViolation(node, "the outbox of " + link.name() + " is ahead of the ledger");
        }
      }
    }
  }
}
