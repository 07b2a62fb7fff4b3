package io.echofield.swarmkit.check.host;

import com.sun.management.OperatingSystemMXBean;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures memory usage ({@code mem_pct}) on systems without {@code /proc}. The JVM reports only
 * free memory. macOS uses nearly all spare memory as a file cache, so there the check reads the
 * available memory from {@code vm_stat}.
 */
final class JvmMemoryCheck implements HealthCheck {
  private static final Path VM_STAT = Path.of("/usr/bin/vm_stat");
  private static final Pattern PAGE_SIZE = Pattern.compile("page size of ([0-9]{1,9}) bytes");

  private final Hysteresis hysteresis;

  JvmMemoryCheck(Limit limit) {
    this.hysteresis = Hysteresis.high(limit);
  }

  @Override
  public List<Reading> run(long deadlineNanos) {
    OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    long total = system.getTotalMemorySize();
    if (total < 1) {
      return List.of();
    }
    long available = availableOnMac(deadlineNanos).orElse(system.getFreeMemorySize());
    return List.of(MemoryCheck.reading(total - Math.min(total, available), total, hysteresis));
  }

  /**
   * Returns the bytes that programs can get without swapping, from the output of {@code vm_stat}.
   */
  private static OptionalLong availableOnMac(long deadlineNanos) {
    if (!Files.isExecutable(VM_STAT)) {
      return OptionalLong.empty();
    }
    try {
      return parseAvailableBytes(Program.run(List.of(VM_STAT.toString()), deadlineNanos).output());
    } catch (IOException e) {
      return OptionalLong.empty(); // The caller falls back to the free memory that the JVM reports.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return OptionalLong.empty();
    }
  }

  /** Parses the output of {@code vm_stat} into the number of bytes available without swapping. */
  static OptionalLong parseAvailableBytes(String vmStat) {
    Matcher page = PAGE_SIZE.matcher(vmStat);
    if (!page.find()) {
      return OptionalLong.empty();
    }
    long pages = 0;
    for (String kind : List.of("free", "inactive", "speculative")) {
      Matcher line = Pattern.compile("Pages " + kind + ":\\s+([0-9]{1,12})\\.").matcher(vmStat);
      if (!line.find()) {
        return OptionalLong.empty();
      }
      pages += Long.parseLong(line.group(1));
    }
    return OptionalLong.of(pages * Long.parseLong(page.group(1)));
  }
}
