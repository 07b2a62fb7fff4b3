package io.echofield.swarmkit.machine.network;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.ProcessTable;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The program that listens on a TCP port of this machine, on systems with /proc.
 *
 * @param program the program's name, at most 15 characters; empty if visible only to root
 * @param pid the process ID; 0 if visible only to root
 * @param unit the systemd service that runs it; empty if none does
 */
public record PortUser(String program, long pid, Optional<String> unit) {
  private static final String TCP_LISTEN_STATE = "0A";
  private static final Pattern UNIT = Pattern.compile("/([A-Za-z0-9_.@-]+[.]service)$");

  /**
   * Returns the program that listens on a port; empty if there is none or it cannot be determined.
   */
  public static Optional<PortUser> of(int port) {
    return of(ProcessTable.PROC, port);
  }

  static Optional<PortUser> of(Path proc, int port) {
    List<String> sockets = new ArrayList<>();
    for (String table : List.of("net/tcp", "net/tcp6")) {
      for (String[] words : KernelFiles.readRows(proc.resolve(table))) {
        // Columns: number, local address and port, remote address and port, state, ..., inode
        if (words.length > 9
            && words[3].equals(TCP_LISTEN_STATE)
            && Integer.parseInt(words[1].substring(words[1].indexOf(':') + 1), 16) == port) {
          sockets.add("socket:[" + words[9] + "]");
        }
      }
    }
    return sockets.isEmpty()
        ? Optional.empty()
        : Optional.of(owner(proc, sockets).orElseGet(() -> new PortUser("", 0, Optional.empty())));
  }

  private static Optional<PortUser> owner(Path proc, List<String> sockets) {
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(proc, "[0-9]*")) {
      for (Path process : processes) {
        if (ownsSocket(process, sockets)) {
          String name =
              KernelFiles.readAll(process.resolve("comm")).replaceAll("[\r\n]", "").strip();
          long pid = Long.parseLong(process.getFileName().toString());
          return Optional.of(new PortUser(name, pid, unit(process)));
        }
      }
    } catch (IOException e) {
      // Without /proc no process is known.
      return Optional.empty();
    }
    return Optional.empty();
  }

  private static boolean ownsSocket(Path process, List<String> sockets) {
    try (DirectoryStream<Path> open = Files.newDirectoryStream(process.resolve("fd"))) {
      for (Path file : open) {
        if (Files.isSymbolicLink(file)
            && sockets.contains(Files.readSymbolicLink(file).toString())) {
          return true;
        }
      }
    } catch (IOException e) {
      // The process has ended or belongs to another user.
      return false;
    }
    return false;
  }

  private static Optional<String> unit(Path process) {
    return KernelFiles.readAll(process.resolve("cgroup"))
        .lines()
        .map(UNIT::matcher)
        .filter(Matcher::find)
        .map(found -> found.group(1))
        .findFirst();
  }
}
