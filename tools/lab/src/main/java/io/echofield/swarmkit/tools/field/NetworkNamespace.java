package io.echofield.swarmkit.tools.field;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs a process in namespaces of its own, where it can make network interfaces that nobody else
 * sees and that lead nowhere else. When the process ends in any way, the kernel also ends all
 * processes that it started, and removes their interfaces. Needs root.
 */
public final class NetworkNamespace {
  /** Command prefix that runs a process in new namespaces. */
  public static final List<String> COMMAND =
      List.of(
          "unshare", "--mount", "--net", "--pid", "--fork", "--kill-child", "--mount-proc", "--");

  private static final Path FOLDER = Path.of("/run");

  /** The tools that the process needs, with their Debian packages. */
  private static final Map<String, String> TOOLS =
      Map.of("unshare", "util-linux", "nsenter", "util-linux", "ip", "iproute2", "ss", "iproute2");

  private NetworkNamespace() {}

  /**
   * Checks that the current user can create network namespaces on this machine.
   *
   * @throws IOException if a tool or a privilege is missing; the message says what to do
   */
  public static void check() throws IOException, InterruptedException {
    for (Map.Entry<String, String> tool : TOOLS.entrySet()) {
      try {
        run(List.of(tool.getKey(), "-V"), "");
      } catch (IOException e) {
        throw new IOException(
            tool.getKey() + " is not installed; on Debian: apt-get install " + tool.getValue(), e);
      }
    }
    List<String> command = new ArrayList<>(COMMAND);
    command.addAll(List.of("ip", "link", "set", "lo", "up"));
    try {
      run(command, "");
    } catch (IOException e) {
      throw new IOException(
          "packets are counted in a network namespace, which only root can create; run"
              + " this command as root ("
              + e.getMessage()
              + ")",
          e);
    }
  }

  /**
   * Prepares the namespaces of this process, which was started by {@link #COMMAND}.
   *
   * @return a folder in memory that only this process and its children see
   */
  public static Path enter() throws IOException, InterruptedException {
    // Mounting over /run also hides an agent that runs as a system service.
    run(List.of("mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", FOLDER.toString()), "");
    run(List.of("ip", "link", "set", "lo", "up"), "");
    return Files.createDirectory(FOLDER.resolve("field"));
  }

  /**
   * Runs a short command and returns its output.
   *
   * @throws IOException if it cannot be started or fails; with its output
   */
  static String run(List<String> command, String input) throws IOException, InterruptedException {
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    try (var in = process.outputWriter(StandardCharsets.UTF_8)) {
      in.write(input);
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + ": " + output.strip());
    }
    return output;
  }
}
