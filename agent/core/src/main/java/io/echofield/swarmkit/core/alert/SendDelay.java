package io.echofield.swarmkit.core.alert;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.LinkView;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Decides when this node may send an alert that another node may send too. */
final class SendDelay {
  /** Maximum delay of an alert due to flapping links, in multiples of {@link #settleMillis}. */
  private static final int SETTLE_PERIODS_MAX = 5;

  /**
   * How long to wait for the records of other senders; see {@link IncidentSettings#settleMillis}.
   */
  private final long settleMillis;

  private final SenderOrder order;

  /** When each alert first became due. */
  private final SortedMap<String, Long> dueMonoByAlert = new TreeMap<>();

  /**
   * For each alert, the last time at which this node may have missed other senders' records. Turns
   * begin after that.
   */
  private final SortedMap<String, Long> turnStartMonoByAlert = new TreeMap<>();

  private final NavigableSet<LinkName> connectedLinks = new TreeSet<>();

  /** The most recent time at which a link came up. */
  private long lastLinkUpMono = Long.MIN_VALUE / 2;

  private long startedMono = Long.MIN_VALUE;
  private Now now = new Now(0, 0);
  private OptionalLong canSendSinceMono = OptionalLong.empty();
  private boolean hasDeferredAlert;

  SendDelay(SenderOrder order, long settleMillis) {
    this.settleMillis = settleMillis;
    this.order = order;
  }

  /** Updates the time and the link states. Call before each poll. */
  void beginPoll(SwarmNode node, Now time, OptionalLong canSendSince) {
    for (LinkView link : node.links()) {
      if (!link.up()) {
        connectedLinks.remove(link.name());
      } else if (connectedLinks.add(link.name())) {
        lastLinkUpMono = time.monoMillis();
      }
    }
    now = time;
    canSendSinceMono = canSendSince;
    startedMono = startedMono == Long.MIN_VALUE ? time.monoMillis() : startedMono;
    hasDeferredAlert = false;
  }

  /** Whether {@link #maySend} has returned false since {@link #beginPoll}. */
  boolean hasDeferredAlert() {
    return hasDeferredAlert;
  }

  /**
   * Whether this node may send an alert now.
   *
   * @param key the alert's key
   * @param machine the incident's first machine by key ID
   * @param reporter the node that reported the incident; empty if none did
   */
  boolean maySend(SwarmNode node, String key, AlertedMachine machine, Optional<Author> reporter) {
    long due = dueMonoByAlert.computeIfAbsent(key, each -> now.monoMillis());
    long wait = order.waitMillis(node, machine, reporter, now.wallMillis());
    boolean alone = !order.hasOtherSenders(node, now.wallMillis());
    boolean first = wait == 0 && now.monoMillis() - due < settleMillis;
    long settle = alone ? 0 : settleMillis;
    boolean mayMissRecords =
        !alone && node.reachability().mayHaveMissedEntries(due, now.monoMillis());
    long turnStart =
        turnStartMonoByAlert.merge(key, mayMissRecords ? now.monoMillis() : due, Math::max);
    boolean allowed =
        !mayMissRecords
            && now.monoMillis() - Math.max(turnStart, startedMono) >= wait
            && now.monoMillis() - startedMono >= settle
            && (now.monoMillis() - lastLinkUpMono >= settleMillis
                || now.monoMillis() - due >= SETTLE_PERIODS_MAX * settleMillis)
            && (alone
                || first
                || (canSendSinceMono.isPresent()
                    && now.monoMillis() - canSendSinceMono.getAsLong() >= Math.max(wait, settle)));
    hasDeferredAlert |= !allowed;
    return allowed;
  }

  /** Forgets an alert that is no longer due. */
  void drop(String key) {
    dueMonoByAlert.remove(key);
    turnStartMonoByAlert.remove(key);
  }
}
