package io.echofield.swarmkit.tools.sim.encryption;

import io.echofield.swarmkit.api.record.MemberPoll;
import io.echofield.swarmkit.app.membership.keys.KeyRequests;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.app.membership.roster.RosterPort;
import io.echofield.swarmkit.app.membership.roster.RosterResender;
import io.echofield.swarmkit.app.membership.roster.RosterWatch;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.feature.encryption.EncryptionPoll;
import io.echofield.swarmkit.lab.swarm.RealKeys;
import io.echofield.swarmkit.lab.swarm.SwarmParts;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.security.Ed25519Signer;
import io.echofield.swarmkit.wire.EnrolMessage;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.FrameWire;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Adds an agent's management of swarm keys to a virtual node. */
public final class KeyedNode implements RosterPort {
  private static final Map<String, Ed25519Signer> SIGNERS = new ConcurrentHashMap<>();

  final VirtualNode node;

  /** Whether the node does not answer the encryption poll yet. */
  boolean withholdsAnswer;

  /** Whether the node's key file says that the swarm encrypts. */
  boolean keyFileEncrypts;

  private final VirtualSwarm swarm;
  private final SwarmCredentials initialCredentials;
  private final Function<VirtualNode, KeyedNode> peers;

  // State of the running process, replaced at each start.
  private SwarmKeys keys;
  private RosterResender router;
  private RosterWatch watch;
  private long wakeMonoMillis;

  public KeyedNode(
      VirtualNode node,
      SwarmCredentials initialCredentials,
      Function<VirtualNode, KeyedNode> peers) {
    this.node = node;
    this.swarm = node.swarm();
    this.initialCredentials = initialCredentials;
    this.peers = peers;
  }

  /**
   * Returns the Ed25519 signer for a name. It is cached, because deriving one takes a millisecond.
   */
  public static Ed25519Signer signer(String name) {
    return SIGNERS.computeIfAbsent(name, key -> Ed25519Signer.ofSeed(RealKeys.seed(key)));
  }

  public SwarmKeys keys() {
    return keys;
  }

  /** Resets the state for a new process of the node, and returns its frame codec. */
  public FrameCodec startSession() {
    Ed25519Signer self = signer(node.id().text());
    SwarmParts parts = swarm.parts();
    keys = new SwarmKeys(initialCredentials, SwarmKeys.FIRST_VERSION, self);
    if (keyFileEncrypts) {
      keys.enableEncryption();
    }
    keys.onEncryption(() -> keyFileEncrypts = true);
    router =
        new RosterResender(
            new KeyRequests(initialCredentials.swarmId(), self, parts.keys().verifier()),
            parts.authority().author(),
            parts.codec(),
            swarm.random().split());
    watch = new RosterWatch(keys, router);
    wakeMonoMillis = Long.MAX_VALUE;
    return new FrameWire(parts.hash(), keys, node.author(), parts.codec());
  }

  /** Does what the agent does after each commit. */
  public void afterCommit() {
    keys.initialise(node.core().roster());
    Now now = node.clock.now();
    long due = watch.attend(this, node.core(), now);
    if (due != Long.MAX_VALUE && (due < wakeMonoMillis || wakeMonoMillis <= now.monoMillis())) {
      wakeMonoMillis = due;
      schedule(Math.max(1, due - now.monoMillis()), this::afterCommit);
    }
  }

  /** Answers the operator's encryption poll, as an agent does soon after receiving it. */
  void answerPoll() {
    if (!withholdsAnswer) {
      poll().dueAnswer().ifPresent(node::command);
    }
  }

  MemberPoll poll() {
    boolean indexed = false;
    while (!indexed) {
      indexed = node.core().ledger().index().advanceRecent();
    }
    return EncryptionPoll.of(node.core());
  }

  /** Runs something later, unless the process has ended by then. */
  private void schedule(long millis, Runnable action) {
    long process = node.startsAndStops();
    swarm.schedule(
        millis,
        () -> {
          if (node.startsAndStops() == process) {
            action.run();
          }
        });
  }

  @Override
  public void importEntries(List<Entry> entries) {
    schedule(0, () -> node.importEntries(entries));
  }

  @Override
  public void post(LinkName link, Bytes message) {
    EnrolMessage read = ((Decoded.Accepted<EnrolMessage>) EnrolWire.decode(message)).value();
    for (VirtualCell cell : node.cells()) {
      if (cell.name().equals(link) && cell.connected(node)) {
        cell.connected().stream()
            .filter(
                other -> !other.equals(node) && swarm.random().nextDouble() >= cell.quality.loss())
            .map(peers)
            .forEach(peer ->
                peer.schedule(
                    5,
                    () -> {
                      peer.router.onMessage(link, read);
                      peer.afterCommit();
                    }));
      }
    }
  }

  @Override
  public void postAll(Bytes message) {
    node.cells().forEach(cell -> post(cell.name(), message));
  }

  @Override
  public Optional<Integer> frameBytesMax(LinkName link) {
    return Optional.of(VirtualSwarm.LAN.frameBytesMax());
  }

  @Override
  public void clearRetained(NodeId gone) {
    // A broker may ignore the request, so the simulated ones keep a removed member's retained
    // messages.
  }

  @Override
  public void resendRetained() {
    schedule(
        0,
        () -> {
          for (VirtualCell cell : node.cells()) {
            if (cell.connected(node)) {
              node.cut(cell);
              node.heal(cell);
            }
          }
        });
  }

  @Override
  public void reportRemoval(long rosterVersion) {
    // No report is needed, because the schedule knows which members it removed.
  }
}
