package io.echofield.swarmkit.tools.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Generates faults for one task and a few nodes from a seed. Each node claims, takes over, runs,
 * fails or finishes the task when its own state allows it, and receives the others' updates late
 * and in any order. In the end all nodes have received everything, and a finished task must show as
 * done. The task is never cancelled or reopened.
 */
final class DoneSchedule {
  static final int NODES = 3;

  private static final int STEPS = 60;
  private static final double ACTION_PROBABILITY = 0.5;

  /** A state change that a node attempts; it has no effect if it is not allowed. */
  enum Act {
    CLAIM,
    TAKE_OVER,
    START,
    FAIL,
    END
  }

  /** A strategy for replicating one task across several nodes. Not thread-safe. */
  interface Strategy {
    /**
     * Makes a node attempt a state change. All clocks agree on the time.
     *
     * @return updates for the other nodes; empty if the change was not allowed
     */
    List<Object> act(int node, Act act, int time);

    /** Delivers an update to a node. */
    void receive(int node, Object update);

    /** Whether a node ever finished the task. */
    boolean wasFinished();

    boolean showsDone(int node);
  }

  private record InFlightUpdate(int to, Object update) {}

  private DoneSchedule() {}

  /** Whether a finished task ends up not showing as done on some node. */
  static boolean losesDone(Strategy strategy, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<InFlightUpdate> inFlight = new ArrayList<>();
    for (int time = 0; time < STEPS; time++) {
      // Every strategy gets the same random numbers, regardless of its behaviour.
      boolean acts = random.nextDouble() < ACTION_PROBABILITY;
      int node = random.nextInt(NODES);
      Act act = Act.values()[random.nextInt(Act.values().length)];
      double position = random.nextDouble();
      if (acts) {
        strategy.act(node, act, time).forEach(update -> broadcast(inFlight, node, update));
      } else {
        deliverOne(strategy, inFlight, position);
      }
    }
    while (!inFlight.isEmpty()) {
      deliverOne(strategy, inFlight, random.nextDouble());
    }
    boolean shown = true;
    for (int node = 0; node < NODES; node++) {
      shown &= strategy.showsDone(node);
    }
    return strategy.wasFinished() && !shown;
  }

  private static void broadcast(List<InFlightUpdate> inFlight, int from, Object update) {
    for (int to = 0; to < NODES; to++) {
      if (to != from) {
        inFlight.add(new InFlightUpdate(to, update));
      }
    }
  }

  private static void deliverOne(
      Strategy strategy, List<InFlightUpdate> inFlight, double position) {
    if (!inFlight.isEmpty()) {
      InFlightUpdate delivery = inFlight.remove((int) (position * inFlight.size()));
      strategy.receive(delivery.to(), delivery.update());
    }
  }
}
