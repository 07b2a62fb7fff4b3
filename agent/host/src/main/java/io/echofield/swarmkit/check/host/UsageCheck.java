package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures {@code cpu_pct} from {@code /proc/stat}, or {@code swap_pct} from {@code /proc/meminfo}.
 *
 * <p>CPU usage is the share of time since the previous run in which the machine's CPUs were neither
 * idle nor waiting for a disk; all CPUs together are 100 %. Fields as in proc_stat(5).
 */
final class UsageCheck implements DetailedCheck {
  /**
   * Matches the CPU times user, nice, system, idle, iowait, irq, softirq and steal. Guest time is
   * included in user.
   */
  private static final Pattern CPU_TIMES = Pattern.compile("cpu +" + "([0-9]{1,17})\\s".repeat(8));

  private static final int IDLE = 4;
  private static final int IOWAIT = 5;

  /** Sampling period of the first run, which has no previous sample to compare with. */
  private static final long FIRST_SAMPLE_MILLIS = 300;

  private record Ticks(long busy, long total) {}

  private final Path proc;
  private final ResourceUsage.Resource resource;
  private final Optional<Hysteresis> hysteresis;

  // Volatile, because successive runs use different threads.
  private volatile Optional<Ticks> previousTicks = Optional.empty();

  UsageCheck(Path proc, ResourceUsage usage) {
    this.proc = proc;
    this.resource = usage.resource();
    this.hysteresis = usage.limit().map(Hysteresis::high);
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    boolean isCpu = resource == ResourceUsage.Resource.CPU;
    // Skip the thresholds for the first CPU sample, which is short and dominated by the agent's
    // startup.
    boolean applyLimits = hysteresis.isPresent() && !(isCpu && previousTicks.isEmpty());
    long percent = isCpu ? measureCpu() : measureSwap();
    HealthState state = applyLimits ? hysteresis.orElseThrow().classify(percent) : HealthState.OK;
    Reading reading = new Reading(resource.readingName(), percent, state);
    return hysteresis.isPresent()
        ? NamedFindings.of(reading, "")
        : NamedFindings.detail(reading, "");
  }

  private long measureCpu() throws CheckException {
    if (previousTicks.isEmpty()) {
      previousTicks = Optional.of(readTicks());
      try {
        Thread.sleep(FIRST_SAMPLE_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new CheckException("was interrupted", e);
      }
    }
    Ticks last = previousTicks.orElseThrow();
    Ticks now = readTicks();
    previousTicks = Optional.of(now);
    // The kernel's count of iowait can decrease.
    return percent(now.busy() - last.busy(), now.total() - last.total());
  }

  private Ticks readTicks() throws CheckException {
    Path file = proc.resolve("stat");
    Matcher times = CPU_TIMES.matcher(read(file));
    if (!times.lookingAt()) {
      throw new CheckException(file + " does not begin with CPU times");
    }
    long total = 0;
    for (int field = 1; field <= times.groupCount(); field++) {
      total += Long.parseLong(times.group(field));
    }
    long idle = Long.parseLong(times.group(IDLE)) + Long.parseLong(times.group(IOWAIT));
    return new Ticks(total - idle, total);
  }

  /** Returns the swap usage in thousandths of a percent; 0 on a machine without swap space. */
  private long measureSwap() throws CheckException {
    String text = read(proc.resolve("meminfo"));
    long total = MemoryCheck.parseBytes(text, "SwapTotal").orElse(0);
    return percent(total - MemoryCheck.parseBytes(text, "SwapFree").orElse(total), total);
  }

  private static long percent(long part, long total) {
    return total <= 0 ? 0 : ReadingMath.percentMilli(Math.max(0, Math.min(part, total)), total);
  }

  private static String read(Path file) throws CheckException {
    return KernelFiles.readText(file).orElseThrow(() -> new CheckException("cannot read " + file));
  }
}
