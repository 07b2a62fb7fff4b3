package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.service.Service;
import io.echofield.swarmkit.machine.service.Services;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Recognises a machine that is so short of CPU time or memory that its services answer late,
 * although they work. A restart would only add to the load.
 *
 * <p>Source: Documentation/accounting/psi.rst of the kernel, proc(5). Kernels without pressure
 * information, as on a Raspberry Pi, at least count processes and page faults.
 */
final class ResourcePressure {
  /**
   * Minimum number of runnable processes per CPU for an overload. With fewer, each is scheduled
   * soon.
   */
  private static final long RUNNING_PER_PROCESSOR = 4;

  /** Minimum fraction of time spent waiting for a CPU that indicates an overload. */
  private static final double CPU_STALL_THRESHOLD = 0.5;

  /** Minimum fraction of time spent waiting for memory to be paged in that indicates a shortage. */
  private static final double MEMORY_STALL_THRESHOLD = 0.2;

  /** Rate of major page faults that indicates a memory shortage. It keeps an SD card busy. */
  private static final double FAULTS_PER_SECOND = 200;

  /**
   * Share of the machine's CPU or RAM at which the service itself is the cause, so that a restart
   * helps.
   */
  private static final double SERVICE_SHARE_THRESHOLD = 0.5;

  private static final Pattern STALL_TOTAL = Pattern.compile("(?m)^some .*\\btotal=([0-9]{1,18})$");

  /**
   * Matches the number of runnable processes in {@code /proc/loadavg}. The load average is
   * unsuitable, because it includes processes blocked on a dead disk.
   */
  private static final Pattern RUNNING = Pattern.compile("^\\S+ \\S+ \\S+ ([0-9]{1,9})/");

  private static final Pattern FAULTS = Pattern.compile("(?m)^pgmajfault ([0-9]{1,18})$");
  private static final Pattern MEMORY = Pattern.compile("(?m)^MemTotal: +([0-9]{1,12}) kB$");

  private final Path proc;
  private final int processors;

  ResourcePressure(Path proc, Path sys) {
    this.proc = proc;
    this.processors = Processors.online(sys);
  }

  /**
   * A snapshot of the kernel's counters.
   *
   * @param cpuMicros time in which processes waited for a CPU; empty if it is not counted
   * @param memoryMicros time in which processes waited for memory; empty if it is not counted
   * @param faults major page faults
   * @param running number of runnable processes, excluding the current process
   * @param serviceCpuMillis CPU time of the service
   */
  record Snapshot(
      long nanos,
      OptionalLong cpuMicros,
      OptionalLong memoryMicros,
      long faults,
      long running,
      long serviceCpuMillis) {}

  /** Returns a snapshot of the counters as a baseline for later comparison. */
  Snapshot snapshot(Service service) {
    return new Snapshot(
        System.nanoTime(),
        readCounter("pressure/cpu", STALL_TOTAL),
        readCounter("pressure/memory", STALL_TOTAL),
        readCounter("vmstat", FAULTS).orElse(0),
        readCounter("loadavg", RUNNING).orElse(1) - 1,
        Services.cpuMillis(service));
  }

  /**
   * Describes the CPU or memory shortage since {@code before}; empty if there was none that
   * explains a slow response.
   */
  Optional<String> shortageSince(Snapshot before, Service service) {
    Snapshot now = snapshot(service);
    double seconds = (now.nanos() - before.nanos()) / (double) TimeUnit.SECONDS.toNanos(1);
    double own =
        (now.serviceCpuMillis() - before.serviceCpuMillis()) / 1_000.0 / seconds / processors;
    long running = Math.min(before.running(), now.running());
    if (own < SERVICE_SHARE_THRESHOLD
        && running >= RUNNING_PER_PROCESSOR * processors
        && stallFraction(before.cpuMicros(), now.cpuMicros(), seconds) >= CPU_STALL_THRESHOLD) {
      return Optional.of(running + " programs share " + processors + " processors");
    }
    boolean isShort =
        now.memoryMicros().isPresent()
            ? stallFraction(before.memoryMicros(), now.memoryMicros(), seconds)
                >= MEMORY_STALL_THRESHOLD
            : (now.faults() - before.faults()) / seconds >= FAULTS_PER_SECOND;
    return isShort && Services.memoryBytes(service) < SERVICE_SHARE_THRESHOLD * memoryBytes()
        ? Optional.of("processes are waiting for memory")
        : Optional.empty();
  }

  /**
   * Returns the fraction of time in which processes were stalled, or 1 if the kernel does not count
   * it.
   */
  private static double stallFraction(OptionalLong before, OptionalLong now, double seconds) {
    return before.isPresent() && now.isPresent()
        ? (now.getAsLong() - before.getAsLong()) / 1e6 / seconds
        : 1;
  }

  private double memoryBytes() {
    return readCounter("meminfo", MEMORY).orElse(Long.MAX_VALUE / 1_024) * 1_024.0;
  }

  private OptionalLong readCounter(String file, Pattern pattern) {
    return KernelFiles.readText(proc.resolve(file)).stream()
        .flatMap(text -> pattern.matcher(text).results())
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .findFirst();
  }
}
