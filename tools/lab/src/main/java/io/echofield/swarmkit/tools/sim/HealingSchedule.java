package io.echofield.swarmkit.tools.sim;

import io.echofield.swarmkit.core.heal.ActionHistory;
import io.echofield.swarmkit.core.heal.Allowance;
import io.echofield.swarmkit.core.heal.Episode;
import io.echofield.swarmkit.core.heal.EpisodeState.Phase;
import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Precautions;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.text.WaitCode;
import io.echofield.swarmkit.lab.swarm.SwarmWatcher;
import io.echofield.swarmkit.lab.swarm.VirtualCell;
import io.echofield.swarmkit.lab.swarm.VirtualMachine;
import io.echofield.swarmkit.lab.swarm.VirtualNode;
import io.echofield.swarmkit.lab.swarm.VirtualSettings;
import io.echofield.swarmkit.lab.swarm.VirtualSwarm;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Simulates an hour of a small fleet whose rules restart services and machines, with faults drawn
 * from a seed: services that die or hang, a common cause that makes all of them fail together,
 * partitions, crashes and wrong clocks. A second fault that no action cures must not keep a rule
 * from its work. Each seed also runs {@link DisturbedRepairs}.
 *
 * <p>Its verdict uses only what a node could know: a peer counts as reachable if both could
 * communicate for {@code CONTACT_MILLIS_MIN} without a break, and as unhealthy after two unhealthy
 * cycles.
 */
public final class HealingSchedule {
  static final long CONTACT_MILLIS_MIN = 90_000;

  /** Time within which a node notices that a service has recovered: two health cycles. */
  private static final long RECOVERY_DETECTION_MILLIS = 60_000;

  private static final long SLICE_MILLIS = 5_000;
  private static final int SLICES = 3_600_000 / (int) SLICE_MILLIS;
  private static final long BEACON_MILLIS = 15_000;
  private static final long HEALTH_MILLIS = 30_000;
  private static final ActionName INEFFECTIVE_ACTION = new ActionName("noop");
  private static final List<Long> CLOCK_SKEWS_MILLIS =
      List.of(0L, 0L, 0L, 400_000L, -86_400_000L, 3_000_000_000_000L, -1_790_000_000_000L);

  private final long seed;
  private final SplittableRandom random;
  private final VirtualSwarm swarm;
  private final VirtualCell cell;
  private final List<Station> stations = new ArrayList<>();
  private final List<String> violations = new ArrayList<>();
  private boolean upstreamDown;
  private int restarts;

  private HealingSchedule(long seed) {
    this.seed = seed;
    this.random = new SplittableRandom(seed);
    this.swarm =
        new VirtualSwarm(
            new VirtualSettings(
                seed,
                false,
                VirtualSettings.withToyKeys(seed, false).keys(),
                BEACON_MILLIS,
                HEALTH_MILLIS,
                true));
    this.cell = swarm.cell("lan");
  }

  /** Runs one seed. The result counts the disruptive actions that started. */
  public static ScenarioCampaign.Result run(long seed) {
    return new HealingSchedule(seed).run();
  }

  /** A simulated machine whose service depends on a shared server. */
  private final class Station implements VirtualMachine {
    final VirtualNode node;
    final Set<String> startedAttempts = new TreeSet<>();
    boolean serviceRunning = true;
    boolean serviceHung;

    /** Whether the node's latest action was disruptive. Restarting a dead service is not. */
    boolean lastActionDisruptive;

    /** Time since which peers can reach this node; -1 if they cannot. */
    long connectedSinceMillis = -1;

    long unhealthySinceMillis = -1;

    /** Time since which the service has been healthy; -1 if it is unhealthy. */
    long healthySinceMillis;

    /** The start times of each action since the node's clock last jumped. */
    final Map<String, List<Long>> startTimesByAction = new TreeMap<>();

    Station(VirtualNode node) {
      this.node = node;
    }

    boolean up() {
      return serviceRunning && !serviceHung && !upstreamDown;
    }

    @Override
    public Findings runChecks() {
      Reading up =
          new Reading("web_up", up() ? 1_000 : 0, up() ? HealthState.OK : HealthState.CRITICAL);
      Reading processes = new Reading("web_procs", serviceRunning ? 1_000 : 0, HealthState.OK);
      Reading tank = new Reading("tank_up", 0, HealthState.DEGRADED);
      return new Findings(List.of(up, tank), List.of(processes), new TreeMap<>(Map.of()));
    }

    @Override
    public boolean execute(Job.RunAction job) {
      if (!job.action().equals(INEFFECTIVE_ACTION)) {
        serviceRunning = true;
        serviceHung = false;
      }
      return true;
    }

    void updateState(long now) {
      boolean connected = node.isRunning() && !node.isSuspended() && cell.connected(node);
      connectedSinceMillis = trueSince(connected, connectedSinceMillis, now);
      unhealthySinceMillis = trueSince(!up(), unhealthySinceMillis, now);
      healthySinceMillis = trueSince(up(), healthySinceMillis, now);
    }

    private static long trueSince(boolean condition, long previousMillis, long now) {
      if (!condition) {
        return -1;
      }
      return previousMillis < 0 ? now : previousMillis;
    }

    /** Records an action, and returns the rate limit that it exceeds, if any. */
    Optional<Allowance> recordAction(String action, long now) {
      List<Long> times = startTimesByAction.computeIfAbsent(action, any -> new ArrayList<>());
      times.add(now);
      List<Allowance> limits =
          action.equals("reboot") ? Precautions.RESTART_LIMITS : Precautions.DEFAULT_LIMITS;
      return limits.stream()
          .filter(limit ->
              times.stream().filter(time -> now - time < limit.millis()).count() > limit.times())
          .findFirst();
    }

    /**
     * Whether the service's repair is blocked by a rate limit that the other rule's attempts used
     * up.
     */
    boolean isStarved(long now) {
      long own =
          startTimesByAction.entrySet().stream()
              .filter(each -> !each.getKey().equals(INEFFECTIVE_ACTION.text()))
              .flatMap(each -> each.getValue().stream())
              .filter(time -> now - time < ActionHistory.DEFAULT_NODE_LIMIT.millis())
              .count();
      return own < ActionHistory.DEFAULT_NODE_LIMIT.times()
          && node.isRunning()
          && node.core().healer().episodes().stream()
              .filter(episode -> episode.rule().name().equals("web"))
              .flatMap(episode -> episode.task().stream())
              .flatMap(task -> node.core().waitReason(task).stream())
              .anyMatch(reason ->
                  reason.is(WaitCode.WAIT_LIMIT)
                      && reason.text("of").equals(ActionHistory.NODE_LIMIT_LABEL));
    }

    boolean isDisrupting() {
      return lastActionDisruptive
          && node.isRunning()
          && node.core().healer().episodes().stream()
              .filter(episode -> episode.rule().name().equals("web"))
              .map(Episode::phase)
              .anyMatch(phase -> phase == Phase.ACTS || phase == Phase.VERIFIES);
    }
  }

  private final class ActionChecker implements SwarmWatcher {
    @Override
    public void onJobStart(VirtualNode node, Job.RunAction job) {
      Station self = stations.get(node.number());
      if (!self.startedAttempts.add(job.task() + " " + job.gen() + " " + job.term())) {
        reportViolation(node, "began the same attempt twice");
      }
      String action = job.action().text();
      self.recordAction(action, swarm.nowMillis())
          .ifPresent(
              limit -> reportViolation(node, "did " + action + " more often than " + limit.text()));
      if (job.action().equals(INEFFECTIVE_ACTION)) {
        return;
      }
      if (self.up()
          && self.healthySinceMillis >= 0
          && swarm.nowMillis() - self.healthySinceMillis > RECOVERY_DETECTION_MILLIS) {
        reportViolation(node, "repaired a healthy service");
      }
      self.lastActionDisruptive = self.serviceRunning || !action.equals("restart");
      if (!self.lastActionDisruptive) {
        return;
      }
      restarts++;
      long now = swarm.nowMillis();
      List<Station> reachable =
          stations.stream()
              .filter(other -> other != self && hasSteadyContact(self, other, now))
              .toList();
      long unhealthy =
          reachable.stream()
              .filter(other -> other.unhealthySinceMillis >= 0)
              .filter(
                  other -> now - other.unhealthySinceMillis > 2 * swarm.settings().healthMillis())
              .count();
      if (allSettled(now) && 2 * unhealthy > reachable.size()) {
        reportViolation(
            node, "acted while " + unhealthy + " of " + reachable.size() + " peers were unhealthy");
      }
      reachable.stream()
          .filter(Station::isDisrupting)
          .findFirst()
          .ifPresent(
              other -> reportViolation(node, "acted at the same time as " + other.node.id()));
    }

    private boolean hasSteadyContact(Station one, Station other, long now) {
      return one.connectedSinceMillis >= 0
          && other.connectedSinceMillis >= 0
          && now - Math.max(one.connectedSinceMillis, other.connectedSinceMillis)
              >= CONTACT_MILLIS_MIN;
    }

    /** Whether no node has joined or left so recently that its peers may have stale information. */
    private boolean allSettled(long now) {
      return stations.stream()
          .allMatch(station ->
              station.connectedSinceMillis >= 0
                  && now - station.connectedSinceMillis >= CONTACT_MILLIS_MIN);
    }
  }

  private void reportViolation(VirtualNode node, String description) {
    violations.add(Texts.format("%.0f s: %s %s", swarm.nowMillis() / 1e3, node.id(), description));
  }

  private ScenarioCampaign.Result run() {
    int nodes = 2 + random.nextInt(6);
    for (int i = 0; i < nodes; i++) {
      VirtualNode node = swarm.node(cell);
      Station station = new Station(node);
      node.machine = station;
      node.maxAgeMillis = 900_000;
      // Keep the first node unmetered: metered nodes on their own learn of each other's faults only
      // occasionally.
      node.metered = i > 0 && random.nextInt(3) == 0;
      var _ =
          i > 0
              && !node.metered
              && random.nextInt(4) == 0; // The seeds that tests name depend on this draw.
      node.remedyMillis = 500L + random.nextInt(20_000);
      node.clock.skewMillis = CLOCK_SKEWS_MILLIS.get(random.nextInt(CLOCK_SKEWS_MILLIS.size()));
      List<ActionName> steps = new ArrayList<>(List.of(new ActionName("restart")));
      if (random.nextBoolean()) {
        steps.add(new ActionName("reboot"));
      }
      Hold hold = random.nextBoolean() ? Hold.USUAL : Hold.time(60_000L + random.nextInt(240_000));
      Rule web = new Rule("web", List.of(Term.down("web", hold)), steps);
      Rule tank =
          new Rule("tank", List.of(Term.down("tank", Hold.USUAL)), List.of(INEFFECTIVE_ACTION));
      node.rules = List.of(tank, web);
      stations.add(station);
    }
    swarm.watch(new ActionChecker());
    swarm.startAll();
    for (int slice = 0; slice < SLICES; slice++) {
      swarm.run(SLICE_MILLIS);
      long now = swarm.nowMillis();
      for (Station station : stations) {
        station.updateState(now);
        if (station.isStarved(now)) {
          reportViolation(station.node, "was held back by the attempts of another rule");
        }
      }
      injectRandomEvent();
    }
    violations.addAll(DisturbedRepairs.violations(seed));
    return new ScenarioCampaign.Result(seed, nodes, restarts, violations);
  }

  /** Causes a fault, or ends one. */
  private void injectRandomEvent() {
    Station any = stations.get(random.nextInt(stations.size()));
    switch (random.nextInt(120)) {
      case 0 -> any.serviceRunning = false;
      case 1, 2 -> any.serviceHung = true;
      case 3 -> upstreamDown = true;
      case 4, 5 -> upstreamDown = false;
      case 6 -> any.node.cut(cell);
      case 7, 8 -> any.node.heal(cell);
      case 9 -> any.node.restart();
      case 10 -> {
        any.node.clock.skewMillis =
            CLOCK_SKEWS_MILLIS.get(random.nextInt(CLOCK_SKEWS_MILLIS.size()));
        // After a restart the node treats the clock jump as downtime, so earlier actions may no
        // longer count.
        any.startTimesByAction.clear();
      }
      default -> {}
    }
  }
}
