package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.KernelFiles;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the interface through which packets to one target leave. The kernel uses its best route,
 * whatever address a connection is bound to.
 *
 * <p>Only the {@code ip} program reports this. It is run when the routing tables change, and every
 * few minutes, because routing rules may change too. Not thread-safe.
 */
final class BestRoute {

  private static final List<Path> ROUTING_TABLES =
      List.of(Path.of("/proc/net/route"), Path.of("/proc/net/ipv6_route"));

  private static final Pattern DEVICE = Pattern.compile("\\bdev (\\S+)");
  private static final long CACHE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private String cacheKey = "";
  private Optional<String> device = Optional.empty();
  private long lastQueryNanos;

  /**
   * Checks that packets to a host would leave through this interface.
   *
   * @throws WrongInterfaceException if the packets would leave through another interface
   */
  void requireInterface(String expected, String host, long deadlineNanos)
      throws IOException, InterruptedException {
    InetAddress to = EgressInterface.resolve(host)[0];
    String from = EgressInterface.address(expected, to).getHostAddress().replaceAll("%.*", "");
    StringBuilder key = new StringBuilder(to.getHostAddress()).append(' ').append(from);
    ROUTING_TABLES.forEach(table -> key.append(KernelFiles.readText(table).orElse("")));
    if (!key.toString().equals(cacheKey) || System.nanoTime() - lastQueryNanos > CACHE_NANOS_MAX) {
      device = queryInterface(to.getHostAddress(), from, deadlineNanos);
      cacheKey = key.toString();
      lastQueryNanos = System.nanoTime();
    }
    if (device.isPresent() && !device.get().equals(expected)) {
      throw new WrongInterfaceException(host, device.get(), expected);
    }
  }

  /**
   * Returns the interface that {@code ip route get} reports; empty if {@code ip} is not installed
   * or there is no route.
   */
  private static Optional<String> queryInterface(String to, String from, long deadlineNanos)
      throws IOException, InterruptedException {
    Optional<String> program = ProgramFile.find("/usr/sbin/ip", "/sbin/ip", "/usr/bin/ip");
    if (program.isEmpty()) {
      return Optional.empty();
    }
    List<String> command = List.of(program.get(), "-o", "route", "get", to, "from", from);
    Matcher used = DEVICE.matcher(Program.run(command, deadlineNanos).output());
    return used.find() ? Optional.of(used.group(1)) : Optional.empty();
  }

  /** Thrown if packets would leave through an interface other than the one to be checked. */
  static final class WrongInterfaceException extends IOException {
    private static final long serialVersionUID = 1L;

    WrongInterfaceException(String host, String used, String expected) {
      super("packets to " + host + " leave by " + used + ", not " + expected + "; add a route");
    }
  }
}
