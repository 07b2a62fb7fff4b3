package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Holds processes to a share of one core, by a control group of version 1. Needs root. */
public final class CoreShare implements AutoCloseable {
  private static final Path GROUPS = Path.of("/sys/fs/cgroup/cpu");
  private static final long PERIOD_MICROS = 100_000;

  private final Path group;

  private CoreShare(Path group) {
    this.group = group;
  }

  /** Whether this user can make such a group here. */
  public static boolean isPossible() {
    return Files.exists(GROUPS.resolve("cpu.cfs_quota_us")) && Files.isWritable(GROUPS);
  }

  /** Holds an agent to this share until {@link #close}. */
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

  /** Lets the processes go, and deletes the group. */
  @Override
  public void close() throws IOException {
    for (String pid : Files.readAllLines(group.resolve("cgroup.procs"))) {
      write(GROUPS, "cgroup.procs", Long.parseLong(pid));
    }
    Files.delete(group);
  }
}
