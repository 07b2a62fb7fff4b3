package io.echofield.swarmkit.tools.doctor;

import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the OOM kill count of a cgroup, v1 or v2. The count is lost with the cgroup, which a
 * restart usually replaces.
 */
final class GroupKills {
  private static final Pattern CGROUP_V2 = Pattern.compile("(?m)^0::/(.*)$");
  private static final Pattern CGROUP_V1_MEMORY =
      Pattern.compile("(?m)^[0-9]+:(?:[^:]*,)?memory(?:,[^:]*)?:/(.*)$");
  private static final Pattern KILLS = Pattern.compile("(?m)^oom_kill ([0-9]{1,18})$");
  private static final Pattern LINE =
      Pattern.compile("(?m)^group_kills ([0-9]{1,18}) ([0-9]+) (/.*)$");

  private final Path root;

  /**
   * Creates an instance.
   *
   * @param root the file system root, which contains {@code proc} and {@code sys}
   */
  GroupKills(Path root) {
    this.root = root;
  }

  /** An OOM kill count. The inode distinguishes a cgroup from a later one with the same name. */
  private record Count(long kills, String inode, Path file) {}

  /**
   * Returns a line with the OOM kill count of this process's cgroup, or an empty string if it is
   * unavailable.
   */
  String countLine() {
    String own = KernelFiles.readAll(root.resolve("proc/self/cgroup"));
    return ownCount(CGROUP_V1_MEMORY.matcher(own), "sys/fs/cgroup/memory", "memory.oom_control")
        .or(() -> ownCount(CGROUP_V2.matcher(own), "sys/fs/cgroup", "memory.events"))
        .map(now -> "group_kills " + now.kills() + " " + now.inode() + " " + now.file() + "\n")
        .orElse("");
  }

  /**
   * Returns whether the OOM kill count has risen since the {@link #countLine} in this text; empty
   * if that line or its cgroup is missing.
   */
  Optional<Boolean> hasIncreasedSince(String text) {
    Matcher line = LINE.matcher(text);
    return line.find()
        ? readCount(line.group(3))
            .filter(now -> now.inode().equals(line.group(2)))
            .map(now -> now.kills() > Long.parseLong(line.group(1)))
        : Optional.empty();
  }

  /**
   * Reads the count of this process's cgroup. Also tries the mount root, where a container may see
   * its own cgroup.
   */
  private Optional<Count> ownCount(Matcher group, String top, String name) {
    String folder = root.resolve(top) + "/";
    return group.find()
        ? readCount(folder + group.group(1) + "/" + name).or(() -> readCount(folder + name))
        : Optional.empty();
  }

  private static Optional<Count> readCount(String name) {
    try {
      Path file = Path.of(name);
      String inode = String.valueOf(Files.getAttribute(file, "unix:ino"));
      Matcher kills = KILLS.matcher(KernelFiles.readText(file).orElse(""));
      return kills.find()
          ? Optional.of(new Count(Long.parseLong(kills.group(1)), inode, file))
          : Optional.empty();
    } catch (IOException | InvalidPathException | UnsupportedOperationException e) {
      // The group is gone, the line is damaged, or this is not Linux.
      return Optional.empty();
    }
  }
}
