package io.echofield.swarmkit.core.node.peer;

import io.echofield.swarmkit.core.health.Card;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.engine.SyncEngine;
import java.util.Optional;
import java.util.function.Supplier;

/** Keeps this node's card current, and sends a changed one to the peers. One thread. */
public final class CardMonitor {
  /** Shortest time between two looks. The node never wakes for one. */
  private static final long LOOK_MILLIS = 2_000;

  // fixed
  private final Optional<Supplier<Card>> source;
  private final SyncEngine engine;
  // while the process runs
  private Optional<Card> card;
  private long lookMono = Long.MIN_VALUE;

  public CardMonitor(Optional<Card> first, Optional<Supplier<Card>> source, SyncEngine engine) {
    this.card = first;
    this.source = source;
    this.engine = engine;
  }

  public Optional<Card> get() {
    return card;
  }

  public void timePassed(Now now) {
    if (source.isPresent() && now.monoMillis() >= lookMono) {
      lookMono = now.monoMillis() + LOOK_MILLIS;
      Optional<Card> newer = source.map(Supplier::get);
      if (!newer.equals(card)) {
        card = newer;
        engine.announce().cardChanged(now.monoMillis());
      }
    }
  }
}
