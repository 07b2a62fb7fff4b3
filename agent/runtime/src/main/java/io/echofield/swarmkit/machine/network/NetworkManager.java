package io.echofield.swarmkit.machine.network;

import io.echofield.swarmkit.machine.process.Program;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * A program that controls a network interface and knows its addresses and routes.
 *
 * @param downCommand the command that takes the interface down
 * @param upCommand the command that brings it up
 */
record NetworkManager(List<String> downCommand, List<String> upCommand) {
  /**
   * Returns the program that controls an interface, if there is one.
   *
   * @param index the interface's number
   * @param root the directory that contains run, sbin and usr
   */
  static Optional<NetworkManager> of(String name, String index, Path root, long deadlineNanos)
      throws IOException, InterruptedException {
    String nmcli = root.resolve("usr/bin/nmcli").toString();
    if (isInstalled(nmcli) && Files.isDirectory(root.resolve("run/NetworkManager"))) {
      List<String> query = List.of(nmcli, "-g", "GENERAL.STATE", "device", "show", name);
      Program.Result state = Program.run(query, deadlineNanos);
      // State 10 is "unmanaged".
      if (state.exit() == 0 && !state.output().startsWith("10 ")) {
        return Optional.of(
            new NetworkManager(
                List.of(nmcli, "device", "disconnect", name),
                List.of(nmcli, "device", "connect", name)));
      }
    }
    String networkctl = root.resolve("usr/bin/networkctl").toString();
    Path link = root.resolve("run/systemd/netif/links").resolve(index);
    if (isInstalled(networkctl)
        && Files.isReadable(link)
        && !Files.readString(link).contains("ADMIN_STATE=unmanaged")) {
      return Optional.of(
          new NetworkManager(List.of(networkctl, "down", name), List.of(networkctl, "up", name)));
    }
    String ifup = root.resolve("sbin/ifup").toString();
    Path state = root.resolve("run/network/ifstate");
    if (isInstalled(ifup)
        && Files.isReadable(state)
        && Files.readAllLines(state, StandardCharsets.ISO_8859_1).contains(name + "=" + name)) {
      String ifdown = root.resolve("sbin/ifdown").toString();
      return Optional.of(
          new NetworkManager(List.of(ifdown, "--force", name), List.of(ifup, "--force", name)));
    }
    return Optional.empty();
  }

  private static boolean isInstalled(String program) {
    return Files.isExecutable(Path.of(program));
  }

  /**
   * Brings the interface up even if it could not be taken down. The program may start a DHCP
   * client.
   */
  void restart(long deadlineNanos) throws IOException, InterruptedException {
    Program.launch(downCommand, deadlineNanos);
    requireSuccess(upCommand, Program.launch(upCommand, deadlineNanos));
  }

  /** Fails unless the program ended in time and successfully. */
  static void requireSuccess(List<String> command, Program.Result ended) throws IOException {
    if (ended.timedOut() || ended.exit() != 0) {
      throw new IOException(
          String.join(" ", command)
              + (ended.timedOut()
                  ? " timed out"
                  : " failed with exit code " + ended.exit() + ": " + ended.lastLine()));
    }
  }
}
