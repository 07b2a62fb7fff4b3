package io.echofield.swarmkit.tools.bench;

import java.util.SortedSet;
import java.util.SplittableRandom;
import java.util.TreeSet;

/**
 * Generates a schedule for a few nodes from a seed: they write, exchange data, make backups and
 * restore them without noticing. In the end all nodes exchange with all others, and everything that
 * any node still had before that must be on all of them.
 */
final class RestoreSchedule {
  static final int NODES = 3;

  private static final int STEPS = 40;

  /**
   * Total weight of all kinds of step. Writes, exchanges and backups have the weights below; the
   * rest are restores.
   */
  private static final int TOTAL_WEIGHT = 20;

  private static final int WRITE_WEIGHT = 10;
  private static final int EXCHANGE_WEIGHT = 8;
  private static final int BACKUP_WEIGHT = 1;

  /** A strategy for replicating the writes of several nodes. Not thread-safe. */
  interface Strategy {
    /** Makes a node write a unique value. */
    void write(int node, int value);

    /** Sends the writes that the receiver lacks, as far as the strategy can detect them. */
    void sync(int from, int to);

    void backup(int node);

    /** Restores the node's last backup; its empty state if there is none. */
    void restore(int node);

    /** Returns the values that a node holds. */
    SortedSet<Integer> values(int node);
  }

  private RestoreSchedule() {}

  /** Whether a write that some node held is missing on any node after the final exchange. */
  static boolean losesWrite(Strategy strategy, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    for (int step = 0; step < STEPS; step++) {
      int node = random.nextInt(NODES);
      int other = (node + 1 + random.nextInt(NODES - 1)) % NODES;
      int choice = random.nextInt(TOTAL_WEIGHT);
      if (choice < WRITE_WEIGHT) {
        strategy.write(node, step);
      } else if (choice < WRITE_WEIGHT + EXCHANGE_WEIGHT) {
        strategy.sync(node, other);
        strategy.sync(other, node);
      } else if (choice < WRITE_WEIGHT + EXCHANGE_WEIGHT + BACKUP_WEIGHT) {
        strategy.backup(node);
      } else {
        strategy.restore(node);
      }
    }
    SortedSet<Integer> held = new TreeSet<>();
    for (int node = 0; node < NODES; node++) {
      held.addAll(strategy.values(node));
    }
    exchangeAll(strategy);
    boolean everywhere = true;
    for (int node = 0; node < NODES; node++) {
      everywhere &= strategy.values(node).equals(held);
    }
    return !everywhere;
  }

  /** Synchronises all pairs of nodes often enough for every write to reach every node. */
  private static void exchangeAll(Strategy strategy) {
    for (int round = 0; round < NODES; round++) {
      for (int from = 0; from < NODES; from++) {
        for (int to = 0; to < NODES; to++) {
          if (from != to) {
            strategy.sync(from, to);
          }
        }
      }
    }
  }
}
