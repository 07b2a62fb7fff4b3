package io.echofield.swarmkit.tools.sim.nearby;

import io.echofield.swarmkit.app.links.Contact;
import io.echofield.swarmkit.app.membership.keys.ClosedSwarm;
import io.echofield.swarmkit.app.membership.keys.RosterChange;
import io.echofield.swarmkit.app.membership.keys.RosterComposer;
import io.echofield.swarmkit.app.membership.keys.SwarmCredentials;
import io.echofield.swarmkit.app.membership.keys.SwarmKeys;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Peer;
import io.echofield.swarmkit.core.health.PeerView;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Capability;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.context.NodeParts;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Outcome;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.lab.swarm.NodePartsBuilder;
import io.echofield.swarmkit.lab.swarm.RealKeys;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.Tamper;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.tools.sim.ScenarioCampaign;
import io.echofield.swarmkit.tools.sim.encryption.KeyedNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Simulates a fleet whose members accept {@code nearby}, in one of three scenarios: the base dies,
 * the base comes and goes, or a van visits a station that has no uplink and an old roster.
 *
 * <p>Checks that neighbours converge within 90 s (V-3), that each task runs once (V-11, V-19), that
 * no node connects to a machine it knows was removed, and that all discovered links eventually
 * close.
 */
public final class NearbySchedule implements Tamper, SwarmWatcher {
  private static final long SYNC_MILLIS_MAX = 90_000;
  private static final long MINUTE = 60_000;
  private static final long VISIT_MILLIS = 2 * MINUTE;
  private static final String DEPOT = "depot";
  private static final String HILL = "hill";

  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final ClosedSwarm initialSwarm;
  private final Site site;
  private final VirtualCell broker;
  private final VirtualNode base;
  private final Set<String> violations = new LinkedHashSet<>();
  private final Map<VirtualNode, KeyedNode> keyedByNode = new TreeMap<>();
  private final List<VirtualNode> vans = new ArrayList<>();
  private final List<TaskId> tasks = new ArrayList<>();
  private long departureWallMillis;

  private NearbySchedule(long seed, int vansMin, int vansMax) {
    this.random = new SplittableRandom(seed);
    this.swarm =
        new VirtualSwarm(new VirtualSettings(seed, false, new RealKeys(), 10_000, 30_000, true));
    byte[] key = new byte[SwarmCredentials.KEY_BYTES];
    random.nextBytes(key);
    this.initialSwarm =
        ClosedSwarm.of(
            "swarm",
            swarm.parts().id(),
            Bytes.copyOf(key),
            swarm.parts().authority().publicKey(),
            "sim",
            SwarmKeys.FIRST_VERSION);
    this.site = new Site(swarm, random.nextBoolean() ? 0 : 0.2, violations::add);
    this.broker = swarm.cell("base");
    broker.publishesWills = true;
    this.base = addMachine("base", Site.NO_NETWORK, broker);
    for (int left = random.nextInt(vansMin, vansMax + 1); left > 0; left--) {
      VirtualNode van = addMachine("van-" + seed % 97 + "-" + left, DEPOT, broker);
      van.metered = random.nextInt(4) == 0;
      vans.add(van);
    }
    swarm.tamper(this);
    swarm.watch(this);
  }

  /**
   * Runs one seed, whose remainder modulo 3 selects the scenario. The result counts the connections
   * to neighbours as actions.
   */
  public static ScenarioCampaign.Result run(long seed, int vansMin, int vansMax) {
    NearbySchedule schedule = new NearbySchedule(seed, vansMin, vansMax);
    switch (Math.floorMod(seed, 3)) {
      case 1 -> schedule.baseDies();
      case 2 -> schedule.baseFlaps();
      default -> schedule.vanVisitsStation();
    }
    schedule.checkEachTaskRanOnce();
    return new ScenarioCampaign.Result(
        seed, schedule.keyedByNode.size(), schedule.site.calls(), List.copyOf(schedule.violations));
  }

  private VirtualNode addMachine(String name, String network, VirtualCell... cells) {
    VirtualNode node = swarm.node(name, cells);
    node.maxAgeMillis = 15 * MINUTE;
    keyedByNode.put(node, new KeyedNode(node, initialSwarm.credentials(), keyedByNode::get));
    site.move(node, network);
    return node;
  }

  private void baseDies() {
    VirtualNode laptop = addMachine("laptop", Site.NO_NETWORK, broker);
    swarm.nodes().forEach(site::start);
    enrol(laptop, Capability.OPERATOR);
    swarm.run(MINUTE + random.nextLong(20 * MINUTE));
    expect(
        site.calls() == 0 && site.links() == 0,
        "nodes opened nearby links while the base was reachable");
    killBase();
    site.move(laptop, DEPOT);
    List<VirtualNode> left = new ArrayList<>(vans);
    left.add(laptop);
    checkOrderCompletes(laptop, left, "the base died");
    VirtualNode lowest = vans.stream().min(Comparator.comparing(VirtualNode::author)).orElseThrow();
    site.crash(lowest);
    left.remove(lowest);
    checkOrderCompletes(laptop, left, "the lowest hub died");
    left.forEach(site::crash);
    left.add(lowest);
    for (VirtualNode node : left) {
      swarm.run(random.nextLong(10_000 / left.size()));
      site.start(node);
    }
    checkOrderCompletes(laptop, left, "all restarted");
    swarm.run(4 * MINUTE);
    laptop.addForAny("noop", 1).ifPresent(tasks::add);
    swarm.run(MINUTE);
    expect(
        site.links() <= 3 * left.size(),
        site.links() + " links remain among " + left.size() + " nodes");
  }

  private void baseFlaps() {
    swarm.nodes().forEach(site::start);
    for (int flap = random.nextInt(3, 7); flap > 0; flap--) {
      swarm.run(random.nextLong(3 * MINUTE));
      tasks.add(base.add(anyOf(vans), "noop").orElseThrow());
      killBase();
      swarm.run(15_000 + random.nextLong(2 * MINUTE));
      expect(
          site.links() <= 4 * vans.size(), site.links() + " links among " + vans.size() + " vans");
      site.start(base);
      vans.forEach(van -> broker.mute(van, false));
      broker.startBroker();
    }
    // A metered node may regain contact only after the other hubs have closed.
    swarm.run(2 * Contact.RECOVERED_AFTER_MILLIS + SYNC_MILLIS_MAX);
    expect(site.links() == 0, site.links() + " nearby links remain after the base returned");
    checkOrderCompletes(base, swarm.nodes(), "the base returned");
  }

  private void vanVisitsStation() {
    VirtualNode station = addMachine("station", HILL);
    List<VirtualNode> removedNodes =
        IntStream.range(0, 10).mapToObj(n -> addMachine("sold-" + n, Site.NO_NETWORK)).toList();
    station.machine =
        () -> Findings.of(List.of(new Reading("disk_pct", 99_000, HealthState.CRITICAL)));
    swarm.nodes().stream()
        .filter(node -> !removedNodes.contains(node))
        .toList()
        .forEach(site::start);
    swarm.run(MINUTE);
    if (random.nextBoolean()) {
      changeRoster(RosterChange.encryption());
    }
    for (VirtualNode node : removedNodes) {
      changeRoster(
          RosterChange.remove(List.of(new Body.RosterItem.Revoke(node.author(), List.of()))));
      swarm.run(5_000);
    }
    // This removed node does not know of its removal, and announces its hub among the vans.
    site.move(removedNodes.getFirst(), DEPOT);
    site.start(removedNodes.getFirst());
    VirtualNode van = addMachine("new-van", DEPOT, broker);
    van.metered = random.nextBoolean();
    site.start(van);
    enrol(van, Capability.R1);
    van.importEntries(
        base.core().roster().read(base.core().ledger().reader(), 1, Integer.MAX_VALUE));
    TaskId order = base.add(station, "noop").orElseThrow();
    tasks.add(order);
    swarm.run(3 * MINUTE);
    visit(van, station);
    expect(
        swarm.runUntil(
                () -> isDone(base, order) && criticalReportAtBase(station).isPresent(),
                SYNC_MILLIS_MAX)
            >= 0,
        "the station's result and health did not reach the base");
    criticalReportAtBase(station)
        .ifPresent(view -> {
          long lastContactMillis = view.peer().orElseThrow().lastSeenWallMillis();
          expect(
              lastContactMillis >= departureWallMillis - VISIT_MILLIS
                  && lastContactMillis <= departureWallMillis + 2_000,
              "the relayed health report has the wrong age");
        });
    // Only a van that has missed the removal may connect to the removed node; the site checks that.
    expect(
        site.wasCalled(removedNodes.getFirst())
            || removedNodes.getFirst().core().roster().version() == 1,
        "a removed machine received a newer roster");
  }

  /**
   * Takes the van to the station and back. It may lose its uplink on the way there, and restart on
   * the way back.
   */
  private void visit(VirtualNode van, VirtualNode station) {
    site.move(van, Site.NO_NETWORK);
    if (random.nextInt(3) > 0) {
      van.cut(broker);
    }
    swarm.run(random.nextLong(5 * MINUTE));
    site.move(van, HILL);
    swarm.run(VISIT_MILLIS);
    site.move(van, Site.NO_NETWORK);
    departureWallMillis = station.wallMillis();
    swarm.run(random.nextLong(40 * MINUTE));
    if (random.nextBoolean()) {
      site.crash(van);
      site.start(van);
    }
    van.heal(broker);
  }

  private Optional<PeerView> criticalReportAtBase(VirtualNode station) {
    return base.core()
        .board()
        .view(station.author(), base.wallMillis())
        .filter(view ->
            view.peer()
                .flatMap(Peer::report)
                .filter(report -> report.state() == HealthState.CRITICAL)
                .isPresent());
  }

  /** Kills the base silently, so that the vans notice only when their pings go unanswered. */
  private void killBase() {
    broker.publishesWills = false;
    site.crash(base);
    broker.publishesWills = true;
    vans.forEach(van -> broker.mute(van, true));
    swarm.schedule(10_000, broker::stopBroker);
  }

  private void checkOrderCompletes(
      VirtualNode operator, List<VirtualNode> candidates, String precedingEvent) {
    TaskId task = operator.add(anyOf(candidates), "noop").orElseThrow();
    tasks.add(task);
    long end = swarm.nowMillis() + SYNC_MILLIS_MAX;
    do {
      swarm.run(1_000);
    } while (!(isDone(operator, task) && swarm.converged()) && swarm.nowMillis() < end);
    expect(
        isDone(operator, task) && swarm.converged(), "ledgers differ 90 s after " + precedingEvent);
  }

  private static boolean isDone(VirtualNode node, TaskId task) {
    return node.task(task).filter(view -> view.status() == TaskStatus.DONE).isPresent();
  }

  private void checkEachTaskRanOnce() {
    for (TaskId task : tasks) {
      long runs =
          swarm.nodes().stream()
              .flatMap(node -> node.executedJobs.stream())
              .filter(run -> run.task().equals(task))
              .count();
      expect(runs == 1, "task " + (tasks.indexOf(task) + 1) + " ran " + runs + " times");
    }
  }

  private VirtualNode anyOf(List<VirtualNode> nodes) {
    return nodes.get(random.nextInt(nodes.size()));
  }

  private void expect(boolean condition, String message) {
    if (!condition) {
      violations.add(message);
    }
  }

  private void enrol(VirtualNode node, Capability highest) {
    changeRoster(
        RosterChange.add(
            new Body.RosterItem.Member(
                node.id(),
                node.keys().publicKey(),
                List.of(Capability.R0, highest),
                List.of(),
                0)));
  }

  private void changeRoster(RosterChange change) {
    SwarmNode core = base.core();
    RosterComposer composer =
        new RosterComposer(
            initialSwarm.credentials().swarmId(),
            KeyedNode.signer("authority"),
            swarm.parts().codec(),
            random);
    try {
      base.importEntries(
          composer.compose(
              composer.readBase(core.roster(), core.ledger(), keyedByNode.get(base).keys()),
              change,
              HybridTime.ofWall(base.wallMillis())));
    } catch (KeyException e) {
      throw new IllegalStateException(e);
    }
  }

  @Override
  public NodeParts parts(VirtualNode node, NodeParts parts) {
    return new NodePartsBuilder(parts).frameCodec(keyedByNode.get(node).startSession()).build();
  }

  @Override
  public Event event(VirtualNode node, Event event) {
    keyedByNode.get(node).keys().initialise(node.core().roster());
    return event;
  }

  @Override
  public void onCommit(VirtualNode node, Event event, Outcome outcome) {
    keyedByNode.get(node).afterCommit();
  }

  @Override
  public void onCoreFailure(VirtualNode node, Event event, RuntimeException why) {
    violations.add(node + " failed: " + why);
  }
}
