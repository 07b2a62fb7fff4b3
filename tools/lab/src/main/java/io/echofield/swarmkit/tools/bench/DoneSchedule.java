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
  private static final double ACTS = 0.5;

  /** A state change that a node attempts; it has no effect if it is not allowed. */
  enum Act {
    CLAIM,
    TAKE_OVER,
    START,
    FAIL,
    END
  }

  /** A strategy for replicating one task across several nodes. Not thread-safe. */
  interface Keeper {
    /**
     * Makes a node attempt a state change. All clocks agree on the time.
     *
     * @return updates for the other nodes; empty if the change was not allowed
     */
    List<Object> act(int node, Act act, int time);

    /** Delivers an update to a node. */
    void receive(int node, Object said);

    /** Whether a node ever finished the task. */
    boolean ended();

    boolean showsDone(int node);
  }

  private record OnTheWay(int to, Object said) {}

  private DoneSchedule() {}

  /** Whether the task was done and some node does not show it in the end. */
  static boolean loses(Keeper keeper, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    List<OnTheWay> onTheWay = new ArrayList<>();
    for (int time = 0; time < STEPS; time++) {
      // Every strategy gets the same random numbers, regardless of its behaviour.
      boolean acts = random.nextDouble() < ACTS;
      int node = random.nextInt(NODES);
      Act act = Act.values()[random.nextInt(Act.values().length)];
      double which = random.nextDouble();
      if (acts) {
        keeper.act(node, act, time).forEach(said -> tell(onTheWay, node, said));
      } else {
        deliverOne(keeper, onTheWay, which);
      }
    }
    while (!onTheWay.isEmpty()) {
      deliverOne(keeper, onTheWay, random.nextDouble());
    }
    boolean shown = true;
    for (int node = 0; node < NODES; node++) {
      shown &= keeper.showsDone(node);
    }
    return keeper.ended() && !shown;
  }

  private static void tell(List<OnTheWay> onTheWay, int from, Object said) {
    for (int to = 0; to < NODES; to++) {
      if (to != from) {
        onTheWay.add(new OnTheWay(to, said));
      }
    }
  }

  private static void deliverOne(Keeper keeper, List<OnTheWay> onTheWay, double which) {
    if (!onTheWay.isEmpty()) {
      OnTheWay one = onTheWay.remove((int) (which * onTheWay.size()));
      keeper.receive(one.to(), one.said());
    }
  }
}
