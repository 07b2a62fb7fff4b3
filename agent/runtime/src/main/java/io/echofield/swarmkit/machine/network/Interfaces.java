package io.echofield.swarmkit.machine.network;

import io.echofield.swarmkit.machine.KernelFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.regex.Pattern;

/**
 * Restarts the network interfaces of this machine. Thread-safe.
 *
 * <p>When an interface goes down, the kernel drops its routes and restores only those to its own
 * network. A static default route would be lost, in any table. So this class remembers the routes
 * while the interface is up, and restores them after a restart.
 */
public final class Interfaces {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9_.@:-]{0,14}");
  private static final int UP = 0x1;
  private static final int LOOPBACK = 0x8;
  private static final long CARRIER_MILLIS_MAX = 5_000;
  private static final long POLL_MILLIS = 50;

  private final Path root;
  private final Path folder;
  private final Lock restartLock = new ReentrantLock();

  /** The saved routes and addresses of each interface. Guarded by {@link #restartLock}. */
  private final Map<String, NetworkSetup> setupByInterface = new TreeMap<>();

  /** Creates an instance for this machine's interfaces. */
  public Interfaces() {
    this(Path.of("/"));
  }

  /**
   * Creates an instance that looks for network managers under another root directory.
   *
   * @param root the directory that contains etc, run and usr
   */
  public Interfaces(Path root) {
    this.root = root;
    this.folder = Path.of("/sys/class/net");
  }

  /** Whether there is an interface with this name. */
  public boolean exists(String name) {
    return NAME.matcher(name).matches() && Files.exists(folder.resolve(name).resolve("flags"));
  }

  /**
   * Remembers the routes of an interface that is up. Runs a program only if they have changed, and
   * every few minutes. Does nothing during a restart, when half of them are missing.
   */
  public void saveRoutes(String name, long deadlineNanos) throws IOException, InterruptedException {
    if (restartLock.tryLock()) {
      try {
        refreshSetup(name, deadlineNanos);
      } finally {
        restartLock.unlock();
      }
    }
  }

  private void refreshSetup(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!exists(name) || (flags(name) & UP) == 0) {
      return;
    }
    String fingerprint = NetworkSetup.fingerprint(name);
    Optional<NetworkSetup> old = Optional.ofNullable(setupByInterface.get(name));
    if (old.isEmpty() || !old.get().fingerprint().equals(fingerprint)) {
      setupByInterface.put(name, NetworkSetup.read(name, fingerprint, deadlineNanos));
    }
  }

  /**
   * Takes an interface down and up, through the network manager that controls it, if any.
   *
   * @return a short description of the restart
   * @throws IOException if there is no such interface, it is the loopback, or it does not come up
   */
  public String restart(String name, long deadlineNanos) throws IOException, InterruptedException {
    restartLock.lock();
    try {
      return restartLocked(name, deadlineNanos);
    } finally {
      restartLock.unlock();
    }
  }

  private String restartLocked(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    if (!exists(name)) {
      throw new IOException("there is no network interface " + name);
    }
    if ((flags(name) & LOOPBACK) != 0) {
      throw new IOException(name + " is the loopback, which this machine itself needs");
    }
    if ((flags(name) & UP) != 0) {
      setupByInterface.remove(name);
    }
    refreshSetup(name, deadlineNanos);
    String index = readAttribute(name, "ifindex");
    Optional<NetworkManager> manager = NetworkManager.of(name, index, root, deadlineNanos);
    if (manager.isPresent()) {
      manager.get().restart(deadlineNanos);
      return "by " + manager.get().upCommand().getFirst();
    }
    NetworkSetup.runIp(deadlineNanos, "link", "set", "dev", name, "down");
    NetworkSetup.runIp(deadlineNanos, "link", "set", "dev", name, "up");
    boolean carrier = awaitCarrier(name, deadlineNanos);
    NetworkSetup savedSetup = setupByInterface.get(name);
    int restoredCount = savedSetup == null ? 0 : savedSetup.restore(name, deadlineNanos);
    String noun = restoredCount == 1 ? " route" : " routes";
    return (carrier ? "it has a carrier" : "it has no carrier, look at the cable or the radio")
        + (savedSetup == null ? ", its earlier routes are unknown" : "")
        + (restoredCount == 0 ? "" : ", restored " + restoredCount + noun);
  }

  /** Waits until the interface has a carrier. While it is down, the file cannot be read. */
  private boolean awaitCarrier(String name, long deadlineNanos) throws InterruptedException {
    long until = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(CARRIER_MILLIS_MAX);
    while (!readAttribute(name, "carrier").equals("1")) {
      if (System.nanoTime() - until >= 0 || System.nanoTime() - deadlineNanos >= 0) {
        return false;
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
    return true;
  }

  private int flags(String name) {
    String text = readAttribute(name, "flags");
    return text.isEmpty() ? 0 : Integer.decode(text);
  }

  /** Reads a sysfs attribute of an interface; an empty string if the interface is down or gone. */
  private String readAttribute(String name, String file) {
    return KernelFiles.readAll(folder.resolve(name).resolve(file)).strip();
  }
}
