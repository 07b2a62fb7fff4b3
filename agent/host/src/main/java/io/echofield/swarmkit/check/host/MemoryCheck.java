package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures the memory in use: {@code mem_pct}, from {@code MemTotal} and {@code MemAvailable} in
 * {@code /proc/meminfo}.
 *
 * <p>On kernels without {@code MemAvailable} (before 3.14), free memory, buffers and cache count as
 * available. In a container or service with a limit, that limit is the total, and the available
 * memory is the unused part of the limit, capped at the machine's available memory.
 */
final class MemoryCheck implements DetailedCheck {
  private final Path file;
  private final ControlGroup group;
  private final Hysteresis hysteresis;

  MemoryCheck(Path proc, Path sys, Limit limit) {
    this.file = proc.resolve("meminfo");
    this.group = new ControlGroup(proc, sys);
    this.hysteresis = Hysteresis.high(limit);
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    String text =
        KernelFiles.readText(file).orElseThrow(() -> new CheckException("cannot read " + file));
    OptionalLong totalBytes = parseBytes(text, "MemTotal");
    OptionalLong available = parseBytes(text, "MemAvailable");
    if (available.isEmpty()) {
      available = sum(text, "MemFree", "Buffers", "Cached");
    }
    if (totalBytes.isEmpty() || totalBytes.getAsLong() < 1 || available.isEmpty()) {
      throw new CheckException(file + " does not contain the total and available memory");
    }
    long total = totalBytes.getAsLong();
    long free = available.getAsLong();
    Optional<ControlGroup.Memory> limited = group.tightestLimit(total);
    if (limited.isPresent()) {
      total = limited.get().limitBytes();
      free = Math.min(free, limited.get().freeBytes());
    }
    Reading reading = reading(total - free, total, hysteresis);
    boolean mentionsLimit = limited.isPresent() && reading.state() != HealthState.OK;
    return NamedFindings.of(
        reading, mentionsLimit ? "of the " + total / 1_000_000 + " MB allowed here" : "");
  }

  static Reading reading(long used, long total, Hysteresis hysteresis) {
    long percent = ReadingMath.percentMilli(Math.max(0, used), total);
    return new Reading("mem_pct", percent, hysteresis.classify(percent));
  }

  private static OptionalLong sum(String text, String... names) {
    long sum = 0;
    for (String name : names) {
      OptionalLong part = parseBytes(text, name);
      if (part.isEmpty()) {
        return part;
      }
      sum += part.getAsLong();
    }
    return OptionalLong.of(sum);
  }

  static OptionalLong parseBytes(String text, String name) {
    Matcher line = Pattern.compile("(?m)^" + name + ":\\s+([0-9]{1,15}) kB$").matcher(text);
    return line.find()
        ? OptionalLong.of(Long.parseLong(line.group(1)) * 1_024)
        : OptionalLong.empty();
  }
}
