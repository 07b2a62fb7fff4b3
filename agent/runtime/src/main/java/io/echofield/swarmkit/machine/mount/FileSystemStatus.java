package io.echofield.swarmkit.machine.mount;

import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What statfs(2) reports beyond the free space.
 *
 * @param inodes 0 if their number has no limit
 * @param id derived from the UUID on ext4 and Btrfs, but from the device number on most others
 */
public record FileSystemStatus(long inodes, long freeInodes, String id) {
  private static final Pattern OUTPUT = Pattern.compile("([0-9]{1,18}) ([0-9]{1,18}) (\\S+)\\s*");

  /** Runs {@code stat}, because Java has no API for this. Returns empty if that fails. */
  public static Optional<FileSystemStatus> of(Path folder, long deadlineNanos)
      throws InterruptedException {
    Optional<String> stat = ProgramFile.find("/usr/bin/stat", "/bin/stat");
    if (stat.isEmpty()) {
      return Optional.empty();
    }
    try {
      List<String> command = List.of(stat.get(), "-f", "-c", "%c %d %i", "--", folder.toString());
      return Optional.of(OUTPUT.matcher(Program.run(command, deadlineNanos).output()))
          .filter(Matcher::matches)
          .map(found ->
              new FileSystemStatus(
                  Long.parseLong(found.group(1)), Long.parseLong(found.group(2)), found.group(3)));
    } catch (IOException e) {
      return Optional.empty();
    }
  }
}
