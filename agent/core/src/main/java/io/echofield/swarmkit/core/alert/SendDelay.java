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
  private static final int SETTLINGS_MAX = 5;

  /**
   * How long to wait for the records of other senders; see {@link IncidentSettings#settleMillis}.
   */
  private final long settleMillis;

  private final SenderOrder order;

  /** When each alert first became due. */
  private final SortedMap<String, Long> dueMono = new TreeMap<>();

  /**
   * For each alert, the last time at which this node may have missed other senders' records. Turns
   * begin after that.
   */
  private final SortedMap<String, Long> deafMono = new TreeMap<>();

  private final NavigableSet<LinkName> up = new TreeSet<>();

  /** When a link came up last. */
  private long linkedMono = Long.MIN_VALUE / 2;

  private long startedMono = Long.MIN_VALUE;
  private Now now = new Now(0, 0);
  private OptionalLong openSinceMono = OptionalLong.empty();
  private boolean asked;

  SendDelay(SenderOrder order, long settleMillis) {
    this.settleMillis = settleMillis;
    this.order = order;
  }

  /** Updates the time and the link states. Call before each poll. */
  void at(SwarmNode node, Now time, OptionalLong openSince) {
    for (LinkView link : node.links()) {
      if (!link.up()) {
        up.remove(link.name());
      } else if (up.add(link.name())) {
        linkedMono = time.monoMillis();
      }
    }
    now = time;
    openSinceMono = openSince;
    startedMono = startedMono == Long.MIN_VALUE ? time.monoMillis() : startedMono;
    asked = false;
  }

  /** Whether {@link #may} has returned false since {@link #at}. */
  boolean asked() {
    return asked;
  }

  /**
   * Whether this node may send an alert now.
   *
   * @param key the alert's key
   * @param machine the incident's first machine by key ID
   * @param reporter the node that reported the incident; empty if none did
   */
  boolean may(SwarmNode node, String key, AlertedMachine machine, Optional<Author> reporter) {
    long due = dueMono.computeIfAbsent(key, each -> now.monoMillis());
    long wait = order.waitMillis(node, machine, reporter, now.wallMillis());
    boolean alone = !order.hasOthers(node, now.wallMillis());
    boolean first = wait == 0 && now.monoMillis() - due < settleMillis;
    long settle = alone ? 0 : settleMillis;
    boolean deaf = !alone && node.reach().mayBeDeaf(due, now.monoMillis());
    long begun = deafMono.merge(key, deaf ? now.monoMillis() : due, Math::max);
    boolean may =
        !deaf
            && now.monoMillis() - Math.max(begun, startedMono) >= wait
            && now.monoMillis() - startedMono >= settle
            && (now.monoMillis() - linkedMono >= settleMillis
                || now.monoMillis() - due >= SETTLINGS_MAX * settleMillis)
            && (alone
                || first
                || (openSinceMono.isPresent()
                    && now.monoMillis() - openSinceMono.getAsLong() >= Math.max(wait, settle)));
    asked |= !may;
    return may;
  }

  /** Forgets an alert that is no longer due. */
  void drop(String key) {
    dueMono.remove(key);
    deafMono.remove(key);
  }
}
