package io.echofield.swarmkit.tools.sim.check;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.HealthDocument;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.Frame;
import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.lab.swarm.VirtualBridge;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.tools.sim.Checker;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * V-23: a broker's health topics agree with {@code node list} on the nodes that may write there,
 * apart from the time that a change needs.
 */
final class HealthTopicsAreTrue extends Checker {
  private static final long SAMPLE_MILLIS = 10_000;
  private static final long STALE_MILLIS_MAX = 300_000;

  /** A node with a radio waits for four statuses before it reports a peer as offline. */
  private static final long RADIO_DETECTION_MILLIS = 3_600_000;

  /** Time for the nodes to detect that a peer is gone. */
  private static final long DETECTION_MILLIS = 90_000;

  private static final String OFFLINE = HealthState.OFFLINE.word();

  private record Topic(VirtualCell cell, VirtualNode node) {}

  /** The deadline by which each incorrect health topic must be corrected. */
  private Map<Topic, Long> deadlines = new HashMap<>();

  private long sampleMillis;

  /**
   * Topics that are exempt from the check. A beacon without a document, as after a wipe, looks like
   * {@code documents: false}.
   */
  private final Set<Topic> exemptTopics = new HashSet<>();

  @Override
  public int invariant() {
    return 23;
  }

  @Override
  public void onTimeJump() {
    deadlines.clear();
  }

  @Override
  public void onDelivery(
      VirtualNode node, VirtualCell cell, Channel channel, boolean retained, Bytes frame) {
    if (cell.limits().retained()
        && simulation().swarm().decode(frame) instanceof Decoded.Accepted<Frame> read
        && read.value().message() instanceof Message.Beacon) {
      for (VirtualNode peer : simulation().swarm().nodes()) {
        if (read.value().sender().filter(peer.author()::equals).isPresent()
            && cell.health.of(peer.id()).isEmpty()) {
          exemptTopics.add(new Topic(cell, peer));
        }
      }
    }
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    if (simulation().swarm().nowMillis() >= sampleMillis) {
      sample();
    }
  }

  /**
   * Causes one long outage, because most outages in a schedule are too short to test this
   * invariant.
   */
  @Override
  public void afterSuccess() {
    List<VirtualNode> running = simulation().running();
    if (!simulation().fullyHealed() || running.size() < 2) {
      return;
    }
    VirtualSwarm swarm = simulation().swarm();
    settle(0);
    VirtualNode lost = running.get(swarm.random().nextInt(running.size()));
    swarm.bridges().forEach(VirtualBridge::cut);
    lost.cells().forEach(cell -> lost.cutWithWill(cell, SAMPLE_MILLIS));
    settle(DETECTION_MILLIS);
    lost.cells().forEach(lost::heal);
    swarm.run(SAMPLE_MILLIS);
    swarm.bridges().forEach(VirtualBridge::heal);
    settle(SAMPLE_MILLIS);
  }

  /**
   * Runs for {@code millis}, and then until every topic that is still wrong has been corrected.
   * Does not wait for radio links.
   */
  private void settle(long millis) {
    VirtualSwarm swarm = simulation().swarm();
    swarm.run(millis);
    sample();
    long fromMillis = swarm.nowMillis();
    while (simulation().violations().isEmpty()
        && deadlines.values().stream().anyMatch(at -> at <= fromMillis + STALE_MILLIS_MAX)) {
      swarm.run(SAMPLE_MILLIS);
      sample();
    }
  }

  private void sample() {
    long nowMillis = simulation().swarm().nowMillis();
    sampleMillis = nowMillis + SAMPLE_MILLIS;
    exemptTopics.removeIf(topic -> document(topic).isPresent());
    Map<Topic, Long> wrong = new HashMap<>();
    for (VirtualCell cell : simulation().cells().values()) {
      List<VirtualNode> writers =
          cell.connected().stream().filter(node -> mayWrite(node, cell)).toList();
      for (VirtualNode peer : simulation().nodes().values()) {
        Topic topic = new Topic(cell, peer);
        List<String> listed =
            writers.stream().map(node -> listedState(node, peer)).distinct().toList();
        if (listed.size() == 1
            && !listed.contains("")
            && !agrees(topic, listed.getFirst(), writers)) {
          wrong.put(
              topic, deadlines.getOrDefault(topic, nowMillis + allowedMillis(listed.getFirst())));
          if (nowMillis > wrong.get(topic)) {
            report(topic, listed.getFirst());
          }
        }
      }
    }
    deadlines = wrong;
  }

  private long allowedMillis(String listed) {
    boolean radio =
        listed.equals(OFFLINE)
            && simulation().cells().values().stream().anyMatch(cell -> cell.limits().radio());
    return STALE_MILLIS_MAX + (radio ? RADIO_DETECTION_MILLIS : 0);
  }

  private void report(Topic topic, String listed) {
    String shown =
        document(topic)
            .map(found -> found.state().word() + found.via().map(via -> " via " + via).orElse(""))
            .orElse("nothing");
    reportViolation(
        topic.node(),
        "is listed as " + listed + ", but its topic on " + topic.cell().name() + " says " + shown);
  }

  private static boolean mayWrite(VirtualNode node, VirtualCell cell) {
    return cell.limits().retained()
        && !node.metered
        && !node.isSuspended()
        && node.core().roster().member(node.author()).isPresent();
  }

  private boolean agrees(Topic topic, String listed, List<VirtualNode> writers) {
    // Compare names, because a duplicate node shares the topic of its original.
    if (exemptTopics.stream().anyMatch(other -> other.node().id().equals(topic.node().id()))) {
      return true;
    }
    Optional<HealthDocument> document = document(topic);
    String shown = document.map(found -> found.state().word()).orElse(OFFLINE);
    if (shown.equals(listed) || document.isEmpty()) {
      return shown.equals(listed);
    }
    // The node itself, or a gateway behind a bridge, may have newer information.
    return simulation().running().stream()
        .filter(node -> node.id().equals(document.get().via().orElse(topic.node().id())))
        .filter(node -> !writers.contains(node) && !shown.equals(OFFLINE))
        .anyMatch(node ->
            topic.cell().isReachedBy(node) && listedState(node, topic.node()).equals(shown));
  }

  private static Optional<HealthDocument> document(Topic topic) {
    return topic.cell().health.of(topic.node().id());
  }

  /**
   * Returns a member's state in a node's list, with all kinds of absence as offline; else empty.
   */
  private static String listedState(VirtualNode node, VirtualNode peer) {
    if (node.id().equals(peer.id())) {
      return node.core().report().map(own -> own.state().word()).orElse("");
    }
    return node.core()
        .board()
        .view(peer.author(), node.wallMillis())
        .filter(view -> view.report().isPresent())
        .map(PeerView::state)
        .map(state -> state.isReachable() ? state.word() : OFFLINE)
        .orElse("");
  }
}
