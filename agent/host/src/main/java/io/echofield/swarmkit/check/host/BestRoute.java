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

  private static final List<Path> TABLES =
      List.of(Path.of("/proc/net/route"), Path.of("/proc/net/ipv6_route"));

  private static final Pattern DEVICE = Pattern.compile("\\bdev (\\S+)");
  private static final long KNOWN_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

  private String asked = "";
  private Optional<String> device = Optional.empty();
  private long askedNanos;

  /**
   * Checks that packets to a host would leave through this interface.
   *
   * @throws WrongInterfaceException if they would leave through another one
   */
  void require(String wanted, String host, long deadlineNanos)
      throws IOException, InterruptedException {
    InetAddress to = EgressInterface.resolve(host)[0];
    String from = EgressInterface.address(wanted, to).getHostAddress().replaceAll("%.*", "");
    StringBuilder question = new StringBuilder(to.getHostAddress()).append(' ').append(from);
    TABLES.forEach(table -> question.append(KernelFiles.text(table).orElse("")));
    if (!question.toString().equals(asked) || System.nanoTime() - askedNanos > KNOWN_NANOS_MAX) {
      device = ask(to.getHostAddress(), from, deadlineNanos);
      asked = question.toString();
      askedNanos = System.nanoTime();
    }
    if (device.isPresent() && !device.get().equals(wanted)) {
      throw new WrongInterfaceException(host, device.get(), wanted);
    }
  }

  /**
   * Returns the interface that {@code ip route get} reports; empty if {@code ip} is not installed
   * or there is no route.
   */
  private static Optional<String> ask(String to, String from, long deadlineNanos)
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

    WrongInterfaceException(String host, String used, String wanted) {
      super("packets to " + host + " leave by " + used + ", not " + wanted + "; add a route");
    }
  }
}
