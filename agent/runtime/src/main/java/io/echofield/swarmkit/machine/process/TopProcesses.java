package io.echofield.swarmkit.machine.process;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;

/**
 * Finds the processes that use the most RAM and CPU. Reports only their names, because arguments
 * may contain secrets.
 */
public final class TopProcesses {
  private static final long LOOK_MILLIS = 200;

  private TopProcesses() {}

  /**
   * The resources that one process uses.
   *
   * @param cpuPercent percentage of one CPU, measured over a short sample
   */
  public record Usage(long pid, String name, long memoryBytes, double cpuPercent) {}

  /** Returns the processes that use most memory, then the others that use most CPU time. */
  public static List<Usage> now(int most) throws InterruptedException {
    Map<Long, Long> before = new TreeMap<>();
    for (long pid : ProcessTable.pids()) {
      ProcessTable.stat(pid).ifPresent(stat -> before.put(pid, stat.cpuTicks()));
    }
    long start = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(LOOK_MILLIS);
    double ticks = (System.nanoTime() - start) / 1e6 / ProcessTable.TICK_MILLIS;
    List<Usage> all = new ArrayList<>();
    for (ProcessTable.Stat stat : ProcessTable.stats(List.copyOf(before.keySet()))) {
      double used = 100 * (stat.cpuTicks() - before.get(stat.pid())) / ticks;
      long memory = ProcessTable.memoryBytes(List.of(stat.pid()));
      all.add(new Usage(stat.pid(), stat.name(), memory, used));
    }
    List<Usage> found = new ArrayList<>(top(all, most, Usage::memoryBytes));
    all.removeAll(found);
    found.addAll(top(all, most, Usage::cpuPercent));
    return found;
  }

  private static List<Usage> top(List<Usage> all, int most, ToDoubleFunction<Usage> by) {
    return all.stream()
        .filter(usage -> by.applyAsDouble(usage) > 0)
        .sorted(Comparator.comparingDouble(by).reversed())
        .limit(most)
        .toList();
  }
}
