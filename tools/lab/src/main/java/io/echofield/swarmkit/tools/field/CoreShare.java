package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Limits processes to a share of one CPU core, using cgroup v1. Requires root. */
public final class CoreShare implements AutoCloseable {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup/cpu");
  private static final long PERIOD_MICROS = 100_000;

  private final Path group;

  private CoreShare(Path group) {
    this.group = group;
  }

  /** Whether the current user can create a CPU cgroup on this machine. */
  public static boolean isSupported() {
    return Files.exists(GROUPS.resolve("cpu.cfs_quota_us")) && Files.isWritable(GROUPS);
  }

  /** Limits an agent to a percentage of one core until {@link #close}. */
  public static CoreShare of(FieldNode node, int percent) throws IOException {
    Path group = Files.createDirectory(GROUPS.resolve("echofield-bench-" + node.pid()));
    CoreShare share = new CoreShare(group);
    try {
      write(group, "cpu.cfs_period_us", PERIOD_MICROS);
      write(group, "cpu.cfs_quota_us", PERIOD_MICROS / 100 * percent);
      write(group, "cgroup.procs", node.pid());
      return share;
    } catch (IOException e) {
      share.close();
      throw e;
    }
  }

  private static void write(Path group, String file, long number) throws IOException {
    Files.writeString(group.resolve(file), Long.toString(number));
  }

  /** Moves the processes back to the root cgroup, and deletes this one. */
  @Override
  public void close() throws IOException {
    for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
      write(GROUPS, "cgroup.procs", Long.parseLong(pid));
    }
    Files.delete(group);
  }
}
