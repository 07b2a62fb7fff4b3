package io.echofield.swarmkit.tools.sim.encryption;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.membership.Authority;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.roster.RosterMender;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.Ledger;
import io.echofield.swarmkit.core.ledger.RemovalCut;
import io.echofield.swarmkit.core.ledger.RosterState;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.LedgerComparison;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.testing.Campaign;
import io.echofield.swarmkit.testing.Gate;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Seeded;
import io.echofield.swarmkit.testing.Shortened;
import io.echofield.swarmkit.testing.Shows;
import io.echofield.swarmkit.testing.Sizes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two machines with the authority's key invite and remove members while they are apart. The second
 * is a member, or a new machine with the first roster. In half of the runs the base is lost.
 */
@Campaign
class TwoAuthoritiesTest implements Tamper, SwarmWatcher {
  /** Covers several of the longest pauses between two requests for the roster. */
  private static final long SETTLE_MILLIS = 60 * 60_000;

  private final Map<VirtualNode, KeyedNode> keyed = new TreeMap<>();
  private final Map<VirtualNode, RosterMender> menders = new TreeMap<>();
  private final List<TaskId> ofBase = new ArrayList<>();
  private SplittableRandom random;
  private VirtualSwarm swarm;
  private SwarmCredentials joined;
  private VirtualCell west;
  private VirtualCell east;
  private VirtualNode base;
  private VirtualNode second;

  static LongStream seeds() {
    return Sizes.seeds("recovery.schedules", Sizes.shortened(2, 8), 500);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Shows({"K-20", "K-21"})
  @Shortened
  @Needs.Time
  @Gate
  void exactlyTheMembersGetTheKeyAndTheWorkOfALostBaseStays(long seed) throws KeyException {
    begin(seed);
    for (int left = random.nextInt(3); left > 0; left--) {
      decide(base, west);
    }
    second = random.nextBoolean() ? swarm.node(1) : machine(east);
    for (VirtualNode node : swarm.nodes()) {
      if (node.equals(second) || (node.number() > 2 && random.nextBoolean())) {
        node.cut(west);
        node.heal(east);
      }
    }
    admit(second, second.id(), second, Authority.OPERATOR);
    for (int left = random.nextInt(1, 8); left > 0; left--) {
      boolean first = random.nextBoolean();
      decide(first ? base : second, first ? west : east);
    }
    boolean lost = random.nextBoolean();
    if (lost) {
      loseBase();
    }
    swarm.nodes().forEach(node -> node.heal(west));
    settle();
    if (lost) {
      VirtualNode repaired = machine(west);
      invite(second, base.id(), repaired);
      settle();
    }

    for (VirtualNode member : members()) {
      Ledger ledger = member.core().ledger();
      assertThat(ledger.isOperator(base.author())).as("its shared settings apply").isTrue();
      assertThat(ofBase).allMatch(id -> member.task(id).filter(TaskView::accepted).isPresent());
    }
  }

  /** The second authority receives only versions that it did not write itself. */
  @Seeded({53_000_199, 53_000_209})
  @Needs.Time
  @Gate
  void anAuthorityThatLacksTheNewestKeyChangesIt(long seed) throws KeyException {
    exactlyTheMembersGetTheKeyAndTheWorkOfALostBaseStays(seed);
  }

  private void begin(long seed) throws KeyException {
    random = new SplittableRandom(seed);
    swarm = new VirtualSwarm(VirtualSettings.withRealKeys(seed));
    byte[] key = new byte[SwarmCredentials.KEY_BYTES];
    random.nextBytes(key);
    joined =
        ClosedSwarm.of(
                "swarm",
                swarm.parts().id(),
                Bytes.copyOf(key),
                swarm.parts().authority().publicKey(),
                "sim",
                1)
            .credentials();
    west = swarm.cell("west");
    east = swarm.cell("east");
    for (int left = 5; left > 0; left--) {
      VirtualNode node = swarm.node(west, east);
      keyed.put(node, new KeyedNode(node, joined, keyed::get));
    }
    base = swarm.node(0);
    swarm.tamper(this);
    swarm.watch(this);
    swarm.startAll();
    swarm.nodes().forEach(node -> node.cut(east));
    swarm.run(3_000);
    if (random.nextBoolean()) {
      change(base, RosterChange.encryption());
    }
  }

  /** Starts a machine with the first roster and the first key. */
  private VirtualNode machine(VirtualCell cell) {
    VirtualNode node = swarm.node(west, east);
    keyed.put(node, new KeyedNode(node, joined, keyed::get));
    node.start();
    node.cut(cell.equals(west) ? east : west);
    return node;
  }

  /** Nodes 1 and 2 stay, so that the base always has a witness. */
  private void decide(VirtualNode authority, VirtualCell cell) throws KeyException {
    VirtualNode any = swarm.node(random.nextInt(3, swarm.nodes().size()));
    int choice = random.nextInt(4);
    if (choice < 2 && !any.equals(second) && isMember(authority, any)) {
      change(
          authority,
          RosterChange.remove(
              RemovalCut.atCurrentEntries(authority.core().ledger(), any.author())));
    } else if (choice == 2) {
      change(authority, RosterChange.rotate());
    } else {
      VirtualNode guest = machine(cell);
      invite(authority, guest.id(), guest);
    }
    swarm.run(random.nextInt(8_000));
  }

  /** The base writes in two logs that the second authority has not seen. */
  private void loseBase() throws KeyException {
    for (int log = 0; log < 2; log++) {
      ofBase.add(base.add(swarm.node(2), "noop").orElseThrow());
      swarm.runUntil(() -> LedgerComparison.equal(base, swarm.node(2)), SETTLE_MILLIS);
      base.crash();
      base.loseRecord();
      base.start();
    }
    change(
        second, RosterChange.remove(RemovalCut.openEnded(second.core().ledger(), base.author())));
    base.crash();
  }

  private void invite(VirtualNode authority, NodeId name, VirtualNode guest) throws KeyException {
    admit(authority, name, guest, List.of(Capability.R0));
    SwarmNode core = authority.core();
    guest.importEntries(core.roster().read(core.ledger().reader(), 1, Integer.MAX_VALUE));
  }

  private void admit(VirtualNode authority, NodeId name, VirtualNode guest, List<Capability> may)
      throws KeyException {
    change(
        authority,
        RosterChange.add(
            new Body.RosterItem.Member(name, guest.keys().publicKey(), may, List.of(), 0)));
  }

  private void change(VirtualNode authority, RosterChange change) throws KeyException {
    SwarmNode core = authority.core();
    RosterComposer composer = composer();
    authority.importEntries(
        composer.compose(
            composer.readBase(core.roster(), core.ledger(), keyed.get(authority).keys()),
            change,
            HybridTime.ofWall(authority.wallMillis())));
  }

  private RosterComposer composer() {
    return new RosterComposer(
        joined.swarmId(), KeyedNode.signer("authority"), swarm.parts().codec(), random.split());
  }

  private static boolean isMember(VirtualNode judge, VirtualNode node) {
    return judge.core().roster().member(node.author()).isPresent();
  }

  private List<VirtualNode> members() {
    return swarm.nodes().stream().filter(node -> isMember(second, node)).toList();
  }

  /** Removed machines keep running, and ask for the roster too. */
  private void settle() {
    long end = swarm.nowMillis() + SETTLE_MILLIS;
    while (!faults().isEmpty() && swarm.nowMillis() < end) {
      swarm.run(5_000);
    }
    assertThat(faults()).isEmpty();
  }

  private List<String> faults() {
    List<String> faults = new ArrayList<>();
    RosterState roster = second.core().roster();
    Bytes key = keyed.get(second).keys().currentSwarmKey();
    if (!roster.keyHolders(second.core().ledger().reader()).consistent()) {
      faults.add("a change is due");
    }
    for (VirtualNode node : swarm.nodes()) {
      boolean hasKey = keyed.get(node).keys().currentSwarmKey().equals(key);
      if (roster.revoked().containsKey(node.author())) {
        if (hasKey) {
          faults.add(node + " was removed, and has the key");
        }
      } else if (!hasKey || !isMember(second, node) || !LedgerComparison.equal(second, node)) {
        faults.add(node + " is left out");
      }
    }
    return faults;
  }

  @Override
  public NodeParts parts(VirtualNode node, NodeParts parts) {
    FrameCodec frames = keyed.get(node).startSession();
    menders.put(
        node,
        new RosterMender(() -> Optional.of(composer()), keyed.get(node).keys(), random.split()));
    return new NodePartsBuilder(parts).frameCodec(frames).build();
  }

  @Override
  public Event event(VirtualNode node, Event event) {
    keyed.get(node).keys().initialise(node.core().roster());
    return event;
  }

  /** Beacons cause events often enough for the mender. */
  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    keyed.get(node).afterCommit();
    var _ = menders.get(node).attend(keyed.get(node), node.core(), node.clock.now());
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    throw why;
  }
}
