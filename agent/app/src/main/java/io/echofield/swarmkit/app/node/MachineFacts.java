package io.echofield.swarmkit.app.node;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.app.links.OwnAddresses;
import io.echofield.swarmkit.core.health.NodeProfile;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.machine.KernelFiles;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Reads the operating system, IP addresses and the machine's uptime at node start, for the node's
 * profile.
 */
final class MachineFacts {
  private static final long CACHE_TTL_NANOS = TimeUnit.MINUTES.toNanos(1);
  private static final int ADDRESSES_MAX = 4;
  private static final int SYSTEM_BYTES_MAX = 64;
  private static final String NAME_KEY = "PRETTY_NAME=";

  // Set at construction.
  private final Path root;
  private final long uptimeAtStartSeconds;

  // Guarded by this object's monitor.
  @GuardedBy("this")
  private NodeProfile.Machine facts;

  @GuardedBy("this")
  private long lastReadNanos;

  /**
   * Records the current uptime, so call it when the node starts. {@code root} contains {@code etc}
   * and {@code proc}.
   */
  MachineFacts(Path root) {
    this.root = root;
    String seconds = KernelFiles.readAll(root.resolve("proc/uptime")).split("\\.", 2)[0];
    this.uptimeAtStartSeconds =
        seconds.matches("[0-9]{1,9}") ? Math.max(1, Long.parseLong(seconds)) : 0;
  }

  synchronized NodeProfile.Machine get() {
    if (facts == null || System.nanoTime() - lastReadNanos >= CACHE_TTL_NANOS) {
      lastReadNanos = System.nanoTime();
      List<String> addresses =
          OwnAddresses.all().stream().limit(ADDRESSES_MAX).map(MachineFacts::compressIpv6).toList();
      // Read the system name only once: the driver thread also calls this, and must not block on a
      // disk.
      facts =
          new NodeProfile.Machine(
              facts == null ? readSystemName() : facts.system(), addresses, uptimeAtStartSeconds);
    }
    return facts;
  }

  /** Writes the first run of zeros in an IPv6 address as {@code ::}. */
  private static String compressIpv6(String address) {
    return address.replaceFirst("(:0){2,}(:|$)", "::");
  }

  /** Returns the operating system's name from os-release(5), and the CPU architecture. */
  private String readSystemName() {
    String name =
        KernelFiles.readText(root.resolve("etc/os-release"))
            .or(() -> KernelFiles.readText(root.resolve("usr/lib/os-release")))
            .orElse("")
            .lines()
            .filter(line -> line.startsWith(NAME_KEY))
            .map(line ->
                line.substring(NAME_KEY.length()).strip().replaceAll("^[\"']|[\"']$|\\\\", ""))
            .findFirst()
            .orElse(System.getProperty("os.name"));
    return Utf8.clip(Texts.withoutControls(name), SYSTEM_BYTES_MAX)
        + ", "
        + System.getProperty("os.arch");
  }
}
