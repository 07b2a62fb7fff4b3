package io.echofield.swarmkit.tools.it.campaign;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * One run of a script, as the script itself recorded it.
 *
 * @param start the line of the story in which it began
 * @param success the line in which it exited with 0
 */
record RecordedRun(
    String machine,
    String script,
    int version,
    String pid,
    Path folder,
    int start,
    Optional<Integer> success) {
  boolean isOn(String name) {
    return machine.equals(name);
  }

  /** Asks the kernel. A zombie, or another process with this ID, does not name the script. */
  boolean isAlive() {
    try {
      return Files.readString(Path.of("/proc", pid, "cmdline"), StandardCharsets.ISO_8859_1)
          .contains(script);
    } catch (IOException ended) {
      return false;
    }
  }

  /** Returns what it prints. */
  String output() {
    return "output of " + pid + ".";
  }

  @Override
  public String toString() {
    return "%s v%s on %s as %s".formatted(script, version, machine, pid);
  }
}
