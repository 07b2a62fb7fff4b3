package io.echofield.swarmkit.machine.network;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * What an interface loses when it goes down: its routes in all tables, and its static IPv6
 * addresses. The rules that choose a table stay, even if they name the interface.
 *
 * @param fingerprint summary of the routes as the kernel lists them, to notice changes cheaply
 * @param routes IPv4 and IPv6 routes, those without a gateway first
 * @param addresses IPv6 addresses with their prefix length
 */
record NetworkSetup(String fingerprint, List<Route> routes, List<String> addresses) {
  /** Route status flags that {@code ip} prints but does not accept. */
  private static final Set<String> STATUS_FLAGS =
      new TreeSet<>(List.of("linkdown", "dead", "offload", "trap", "rt_offload", "rt_trap"));

  private static final String NEXT_HOP = "nexthop";

  /**
   * Interval after which the routes are read again, because {@link #fingerprint} misses gateways of
   * other IPv4 tables.
   */
  private static final long REFRESH_NANOS = TimeUnit.MINUTES.toNanos(10);

  /**
   * An entry of a routing table.
   *
   * @param words as {@code ip route} prints and accepts them; they name the interface only if there
   *     are several next hops
   */
  record Route(String family, List<String> words) {
    boolean hasGateway() {
      return words.contains("via");
    }

    private boolean hasSeveralHops() {
      return words.contains(NEXT_HOP);
    }

    /** Returns a copy of this route with only the next hops that use the given interface. */
    private Route restrictedTo(String name) {
      List<String> own = new ArrayList<>();
      int begin = 0;
      for (int i = 1; i <= words.size(); i++) {
        if (i == words.size() || words.get(i).equals(NEXT_HOP)) {
          List<String> part = words.subList(begin, i);
          if (begin == 0 || usesInterface(part, name)) {
            own.addAll(part);
          }
          begin = i;
        }
      }
      return new Route(family, own);
    }
  }

  /** Runs {@code ip}, which must succeed, and returns its output. */
  static String runIp(long deadlineNanos, String... words)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(findIpProgram()));
    command.addAll(List.of(words));
    Program.Result ended = Program.run(command, deadlineNanos);
    NetworkManager.requireSuccess(command, ended);
    return ended.output();
  }

  private static String findIpProgram() throws IOException {
    return ProgramFile.find("/usr/sbin/ip", "/sbin/ip", "/usr/bin/ip", "/bin/ip")
        .orElseThrow(() -> new IOException("there is no program ip; install iproute2"));
  }

  /**
   * Returns a fingerprint of the routes: the target, gateway, mask and metric of each, without
   * usage counters. For IPv4 these are the routes of the main table; for the other tables the
   * kernel lists only targets, and those of all interfaces.
   */
  static String fingerprint(String name) {
    return lines("/proc/net/route", name).map(words -> joinColumns(words, 1, 2, 6, 7)).toList()
        + ";"
        + lines("/proc/net/ipv6_route", name).map(words -> joinColumns(words, 0, 1, 4, 5)).toList()
        + ";"
        + lines("/proc/net/fib_trie").map(words -> joinColumns(words, 0, 1, 2)).toList().hashCode()
        + ";"
        + System.nanoTime() / REFRESH_NANOS;
  }

  private static Stream<String[]> lines(String file, String name) {
    return lines(file)
        .filter(words -> words[0].equals(name) || words[words.length - 1].equals(name));
  }

  private static Stream<String[]> lines(String file) {
    return KernelFiles.readRows(Path.of(file)).stream();
  }

  private static String joinColumns(String[] words, int... columns) {
    StringBuilder text = new StringBuilder();
    for (int column : columns) {
      text.append(column < words.length ? words[column] : "").append(' ');
    }
    return text.toString();
  }

  static NetworkSetup read(String name, String fingerprint, long deadlineNanos)
      throws IOException, InterruptedException {
    List<Route> routes = new ArrayList<>(routes(name, "-4", deadlineNanos));
    routes.addAll(routes(name, "-6", deadlineNanos));
    routes.sort((one, other) -> Boolean.compare(one.hasGateway(), other.hasGateway()));
    List<String> addresses = new ArrayList<>();
    String output =
        runIp(
            deadlineNanos, "-o", "-6", "addr", "show", "dev", name, "scope", "global", "permanent");
    for (String line : output.lines().toList()) {
      List<String> words = List.of(line.strip().split("\\s+"));
      int at = words.indexOf("inet6");
      if (at >= 0 && at + 1 < words.size()) {
        addresses.add(words.get(at + 1));
      }
    }
    return new NetworkSetup(fingerprint, routes, addresses);
  }

  /**
   * Returns the routes of all tables, except those that the kernel or a router's advertisement
   * restores.
   */
  private static List<Route> routes(String name, String family, long deadlineNanos)
      throws IOException, InterruptedException {
    String all = runIp(deadlineNanos, "-o", family, "route", "show", "table", "all");
    Stream<String> lines = all.lines();
    if (all.length() >= Program.OUTPUT_BYTES_MAX) {
      // The output was truncated, so list only this interface's routes. That listing omits the
      // interface name and multipath routes.
      String own = runIp(deadlineNanos, "-o", family, "route", "show", "table", "all", "dev", name);
      lines = own.lines().map(line -> line + " dev " + name);
    }
    return lines
        .filter(line -> !line.contains("proto kernel") && !line.contains("proto ra"))
        // Skip temporary routes: the program that added them will renew them.
        .filter(line -> !line.contains(" expires "))
        .map(line -> words(line, name))
        .filter(words -> !words.isEmpty())
        .map(words -> new Route(family, words))
        .toList();
  }

  /**
   * Converts a line of {@code ip route} output to command arguments; empty if the route belongs to
   * other interfaces.
   */
  private static List<String> words(String line, String name) {
    List<String> words = new ArrayList<>(List.of(line.replace('\\', ' ').strip().split("\\s+")));
    words.removeIf(STATUS_FLAGS::contains);
    // A next-hop ID is lost when the link goes down; the line also contains the hop itself.
    removeOption(words, "nhid");
    if (!usesInterface(words, name)) {
      return List.of();
    }
    if (!words.contains(NEXT_HOP)) {
      removeOption(words, "dev");
    }
    return List.copyOf(words);
  }

  private static void removeOption(List<String> words, String key) {
    int at = words.indexOf(key);
    if (at >= 0) {
      words.subList(at, Math.min(at + 2, words.size())).clear();
    }
  }

  private static boolean usesInterface(List<String> words, String name) {
    return Collections.indexOfSubList(words, List.of("dev", name)) >= 0;
  }

  /**
   * Restores missing addresses and routes.
   *
   * @return the number of restored routes
   * @throws IOException if any route could not be restored; the remaining routes are still restored
   */
  int restore(String name, long deadlineNanos) throws IOException, InterruptedException {
    for (String address : addresses) {
      // Skip duplicate address detection, during which no route can use the address as its source.
      runIp(deadlineNanos, "-6", "addr", "replace", address, "dev", name, "nodad");
    }
    List<Route> missing = new ArrayList<>(routes);
    missing.removeAll(routes(name, "-4", deadlineNanos));
    missing.removeAll(routes(name, "-6", deadlineNanos));
    List<IOException> failures = new ArrayList<>();
    for (Route route : missing) {
      try {
        restoreOne(route, name, deadlineNanos);
      } catch (IOException e) {
        failures.add(e);
      }
    }
    if (!failures.isEmpty()) {
      int restoredCount = missing.size() - failures.size();
      IOException first = failures.getFirst();
      throw new IOException(
          "restored " + restoredCount + " of " + missing.size() + " routes: " + first.getMessage(),
          first);
    }
    return missing.size();
  }

  private static void restoreOne(Route route, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!route.hasSeveralHops()) {
      replace(route, deadlineNanos, "dev", name);
      return;
    }
    try {
      replace(route, deadlineNanos);
    } catch (IOException e) {
      // Another interface of this multipath route is down, so restore only this interface's hops.
      replace(route.restrictedTo(name), deadlineNanos);
    }
  }

  private static void replace(Route route, long deadlineNanos, String... more)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(route.family(), "route", "replace"));
    command.addAll(route.words());
    command.addAll(List.of(more));
    runIp(deadlineNanos, command.toArray(String[]::new));
  }
}
