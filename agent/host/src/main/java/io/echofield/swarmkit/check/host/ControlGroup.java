package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds how much memory the container or service of this process may use: the limits of its control
 * group and of all groups above it, in both versions of the kernel's interface.
 */
final class ControlGroup {
  private static final Pattern UNIFIED = Pattern.compile("(?m)^0::(/.*)$");
  private static final Pattern MEMORY =
      Pattern.compile("(?m)^[0-9]+:(?:[^:]*,)?memory(?:,[^:]*)?:(/.*)$");

  /** Maximum depth of nested control groups. Deeper ones are ignored. */
  private static final int LEVELS_MAX = 32;

  private final Path cgroupRoot;
  private final Path ownCgroupFile;

  ControlGroup(Path proc, Path sys) {
    this.cgroupRoot = sys.resolve("fs").resolve("cgroup");
    this.ownCgroupFile = proc.resolve("self").resolve("cgroup");
  }

  /**
   * The memory limit of a control group, and the memory still available within it.
   *
   * @param freeBytes available memory, including the inactive file cache, which the kernel reclaims
   *     first
   */
  record Memory(long limitBytes, long freeBytes) {}

  /**
   * Returns the group with the least free memory; empty if none has a limit below {@code
   * machineBytes}.
   */
  Optional<Memory> tightestLimit(long machineBytes) {
    String text = KernelFiles.readText(ownCgroupFile).orElse("");
    List<Memory> found = new ArrayList<>();
    for (Path group : hierarchy(cgroupRoot, UNIFIED.matcher(text))) {
      add(found, group, "memory.max", "memory.current", "inactive_file");
    }
    for (Path group : hierarchy(cgroupRoot.resolve("memory"), MEMORY.matcher(text))) {
      add(found, group, "memory.limit_in_bytes", "memory.usage_in_bytes", "total_inactive_file");
    }
    return found.stream()
        .filter(memory -> memory.limitBytes() < machineBytes)
        .min((one, other) -> Long.compare(one.freeBytes(), other.freeBytes()));
  }

  /**
   * Returns the folders of the group and its ancestors. In a container, {@code /proc/self/cgroup}
   * may list the host's group names; then only the top level exists.
   */
  private static List<Path> hierarchy(Path top, Matcher line) {
    List<Path> levels = new ArrayList<>();
    levels.add(top);
    if (line.find()) {
      Path level = top;
      for (String name : line.group(1).split("/")) {
        if (!name.isEmpty() && !name.equals("..") && levels.size() < LEVELS_MAX) {
          level = level.resolve(name);
          levels.add(level);
        }
      }
    }
    return levels;
  }

  private static void add(List<Memory> found, Path group, String max, String used, String cache) {
    OptionalLong limit = KernelFiles.readLong(group.resolve(max));
    if (limit.isEmpty() || limit.getAsLong() <= 0) {
      return; // Without a limit, the file contains "max".
    }
    OptionalLong current = KernelFiles.readLong(group.resolve(used));
    if (current.isPresent()) {
      String stat = KernelFiles.readText(group.resolve("memory.stat")).orElse("");
      Matcher line = Pattern.compile("(?m)^" + cache + " ([0-9]{1,18})$").matcher(stat);
      long reclaimable = line.find() ? Long.parseLong(line.group(1)) : 0;
      long working = Math.max(0, current.getAsLong() - reclaimable);
      found.add(new Memory(limit.getAsLong(), Math.max(0, limit.getAsLong() - working)));
    }
  }
}
