package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * V-14: whatever brokers forget, restore or swap, no ledger loses entries, and nodes correct their
 * own retained data.
 */
final class RetainedIsAHint extends Checker {
  private record TopicKey(int node, String cell, Channel channel) {}

  private static final long STEP_MILLIS = 100;
  private static final int REPAIR_STEPS = 150;

  private final Map<Integer, Long> arrivals = new HashMap<>();
  private final Map<TopicKey, Bytes> lastFrameByTopic = new HashMap<>();
  private final Set<TopicKey> mayBeLost = new HashSet<>();

  @Override
  public int invariant() {
    return 14;
  }

  @Override
  public void onRestore(VirtualNode node, boolean shown) {
    arrivals.remove(node.number());
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    long held = node.core().ledger().arrivals();
    Long before = arrivals.put(node.number(), held);
    if (before != null && held < before) {
      reportViolation(node, "held " + before + " entries and now holds " + held);
    }
  }

  @Override
  public void onSend(VirtualNode node, VirtualCell cell, Channel channel, int slot, Bytes frame) {
    if (channel == Channel.BEACON || channel == Channel.HEAD) {
      TopicKey topic = new TopicKey(node.number(), cell.name().text(), channel);
      lastFrameByTopic.put(topic, frame);
      // A slow transport may deliver this frame after it was replaced.
      if (cell.quality.loss() > 0 || cell.bytesPerSecond > 0) {
        mayBeLost.add(topic);
      } else {
        mayBeLost.remove(topic);
      }
    }
  }

  /** Checks after the scenario: by then every node had time to correct its topics. */
  @Override
  public void onEnd() {
    if (!simulation().fullyHealed()) {
      return;
    }
    for (VirtualNode node : simulation().running()) {
      for (VirtualCell cell : node.cells()) {
        if (cell.limits().retained() && cell.connected(node)) {
          compare(node, cell, Channel.BEACON);
          compare(node, cell, Channel.HEAD);
        }
      }
    }
  }

  private void compare(VirtualNode node, VirtualCell cell, Channel channel) {
    TopicKey topic = new TopicKey(node.number(), cell.name().text(), channel);
    Bytes mine = lastFrameByTopic.get(topic);
    Optional<VirtualCell.RetainedFrame> kept = cell.retained(channel, node.id(), 0);
    // A node detects an overwritten head when it reconnects, but does not detect a lost head. It
    // sends a new head after the next change; on a metered link, only if a member needs it.
    boolean hidden =
        channel == Channel.HEAD
            && (node.metered
                || kept.filter(k -> !k.own()).isPresent()
                || mayBeLost.contains(topic));
    // A bridge may bring data that the node published on another cell.
    boolean same = kept.filter(k -> isNewest(node, channel, k.frame())).isPresent();
    boolean due = mine != null || channel == Channel.BEACON;
    if (due && !same && !hidden && !awaitCorrection(node, cell, channel)) {
      reportViolation(node, "its retained " + channel + " message on " + cell.name() + " is stale");
    }
  }

  private boolean isNewest(VirtualNode node, Channel channel, Bytes frame) {
    return node.cells().stream()
        .map(cell -> lastFrameByTopic.get(new TopicKey(node.number(), cell.name().text(), channel)))
        .anyMatch(frame::equals);
  }

  /**
   * Runs the swarm briefly and returns whether the retained frame gets corrected. A bridge can
   * always bring older data, which is corrected within a backoff of 10 s.
   */
  private boolean awaitCorrection(VirtualNode node, VirtualCell cell, Channel channel) {
    for (int step = 0; step < REPAIR_STEPS; step++) {
      simulation().swarm().run(STEP_MILLIS);
      if (cell.retained(channel, node.id(), 0)
          .filter(kept -> isNewest(node, channel, kept.frame()))
          .isPresent()) {
        return true;
      }
    }
    return false;
  }
}
