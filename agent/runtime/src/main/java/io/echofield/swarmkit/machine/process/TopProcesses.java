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
  private static final long SAMPLE_MILLIS = 200;

  private TopProcesses() {}

  /**
   * The resources that one process uses.
   *
   * @param cpuPercent percentage of one CPU, measured over a short sample
   */
  public record Usage(long pid, String name, long memoryBytes, double cpuPercent) {}

  /** Returns the processes that use most memory, then the others that use most CPU time. */
  public static List<Usage> sample(int limit) throws InterruptedException {
    Map<Long, Long> cpuTicksByPid = new TreeMap<>();
    for (long pid : ProcessTable.pids()) {
      ProcessTable.stat(pid).ifPresent(stat -> cpuTicksByPid.put(pid, stat.cpuTicks()));
    }
    long start = System.nanoTime();
    TimeUnit.MILLISECONDS.sleep(SAMPLE_MILLIS);
    double ticks = (System.nanoTime() - start) / 1e6 / ProcessTable.TICK_MILLIS;
    List<Usage> all = new ArrayList<>();
    for (ProcessTable.Stat stat : ProcessTable.stats(List.copyOf(cpuTicksByPid.keySet()))) {
      double used = 100 * (stat.cpuTicks() - cpuTicksByPid.get(stat.pid())) / ticks;
      long memory = ProcessTable.memoryBytes(List.of(stat.pid()));
      all.add(new Usage(stat.pid(), stat.name(), memory, used));
    }
    List<Usage> found = new ArrayList<>(top(all, limit, Usage::memoryBytes));
    all.removeAll(found);
    found.addAll(top(all, limit, Usage::cpuPercent));
    return found;
  }

  private static List<Usage> top(List<Usage> all, int limit, ToDoubleFunction<Usage> metric) {
    return all.stream()
        .filter(usage -> metric.applyAsDouble(usage) > 0)
        .sorted(Comparator.comparingDouble(metric).reversed())
        .limit(limit)
        .toList();
  }
}
