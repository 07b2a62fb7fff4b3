package io.echofield.swarmkit.machine.service;

import io.echofield.swarmkit.machine.process.ProcessTable;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds and restarts the services of this machine by name, whether systemd, an init script, Docker
 * or Podman runs them. The managers are tried in this order. Thread-safe.
 *
 * <p>Checking a running service only reads a few files in /proc. External programs are run only for
 * unhealthy services.
 */
public final class Services {
  /** Time without CPU activity after which a stopping process is killed. */
  static final long IDLE_MILLIS_MAX = 5_000;

  /** Time without CPU activity after which a stopping main process is sent SIGTERM. */
  private static final long SIGTERM_IDLE_MILLIS = 1_000;

  /**
   * Time after which even a busy main process is sent SIGTERM, in case the first stop request did
   * not reach it.
   */
  private static final long SIGTERM_BUSY_MILLIS = 10_000;

  /** Maximum shutdown time of a busy process, such as a database that is still writing. */
  static final long STOP_MILLIS_MAX = 25_000;

  /** Maximum time for a started service to come up. */
  private static final long START_MILLIS_MAX = 5_000;

  private static final long POLL_MILLIS = 50;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9@._:\\\\-]{0,127}");

  private final Path root;
  private final List<ServiceManager> managers;
  private final UnfinishedRestarts unfinishedRestarts;

  /** Creates an instance for this machine's services. */
  public Services() {
    this(Path.of("/"));
  }

  /**
   * Creates an instance for the services and programs under another root directory.
   *
   * @param root the directory that contains etc, run, sys and usr
   */
  public Services(Path root) {
    this(root, new InitScripts(root, true));
  }

  private Services(Path root, InitScripts scripts) {
    this.root = root;
    this.unfinishedRestarts = new UnfinishedRestarts(root);
    this.managers =
        List.of(
            new SystemdUnits(root, scripts, unfinishedRestarts),
            scripts,
            new Containers(root, "docker"),
            new Containers(root, "podman"));
  }

  /**
   * Returns an instance whose status checks never run an init script. A state that only the script
   * could report is then unknown.
   */
  public Services withoutStatusCommands() {
    return new Services(root, new InitScripts(root, false));
  }

  public static boolean isLegalName(String name) {
    return NAME.matcher(name).matches();
  }

  /**
   * Returns the state of a service.
   *
   * @return empty if no manager on this machine knows it
   * @throws IOException if its manager gave no answer
   */
  public Optional<Service> status(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return state(name, false, deadlineNanos);
  }

  /**
   * Like {@link #status}, but queries the manager even if the service's process is alive, since it
   * may be stopping.
   */
  public Optional<Service> uncachedStatus(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return isLegalName(name) ? state(name, true, deadlineNanos) : Optional.empty();
  }

  private Optional<Service> state(String name, boolean uncached, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      Optional<Service> service =
          uncached
              ? manager.uncachedStatus(name, deadlineNanos)
              : statusFrom(manager, name, deadlineNanos);
      if (service.isPresent()) {
        return Optional.of(unfinishedRestarts.correctState(service.get()));
      }
    }
    return Optional.empty();
  }

  /**
   * Whether a service that was stopped on purpose looks as if it had failed, so that a rule would
   * start it again.
   *
   * @throws IOException if its manager gave no answer
   */
  public boolean reportsStopAsFailure(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      if (statusFrom(manager, name, deadlineNanos).isPresent()) {
        return manager.reportsStopAsFailure(name);
      }
    }
    return false;
  }

  /**
   * Returns the names of all services, for spelling suggestions.
   *
   * @throws IOException if a manager gave no answer
   */
  public SortedSet<String> names(long deadlineNanos) throws IOException, InterruptedException {
    SortedSet<String> names = new TreeSet<>();
    for (ServiceManager manager : managers) {
      names.addAll(manager.names(deadlineNanos));
    }
    return names;
  }

  /**
   * Returns the RAM of a service in bytes: the private memory of each process, plus the largest
   * shared part.
   */
  public static long memoryBytes(Service service) {
    return ProcessTable.memoryBytes(service.pids());
  }

  /** Returns the CPU time that the service's live processes have used so far. */
  public static long cpuMillis(Service service) {
    return ProcessTable.TICK_MILLIS
        * ProcessTable.stats(service.pids()).stream().mapToLong(ProcessTable.Stat::cpuTicks).sum();
  }

  /**
   * The result of a restart.
   *
   * @param service the service's state after the restart
   * @param remark a note or advice for the user; usually empty
   */
  public record RestartResult(Service service, String remark) {}

  /**
   * Stops a service, with SIGKILL if necessary, then starts it and any dependent units that stopped
   * with it.
   *
   * @throws IOException if no manager knows it, its process cannot be identified, or it does not
   *     run afterwards
   */
  public RestartResult restart(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      Optional<Service> before = statusFrom(manager, name, deadlineNanos);
      if (before.isPresent()) {
        if (before.get().state() == Service.State.UNKNOWN) {
          throw new IOException(before.get().reason() + "; restart it by hand");
        }
        manager.prepareRestart(name, deadlineNanos);
        List<ProcessTable.Stat> old =
            unfinishedRestarts.begin(name, ProcessTable.stats(before.get().pids()));
        String stopRemark = stop(manager, name, old, deadlineNanos);
        String startRemark = manager.start(name, deadlineNanos);
        Service after = awaitStarted(manager, name, deadlineNanos);
        unfinishedRestarts.end(name);
        return new RestartResult(
            after,
            Stream.of(stopRemark, startRemark)
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.joining("; ")));
      }
    }
    throw new IOException("no service " + name + " here: no unit, init script or container");
  }

  private static Optional<Service> statusFrom(
      ServiceManager manager, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return isLegalName(name) ? manager.status(name, deadlineNanos) : Optional.empty();
  }

  /**
   * Stops the service's processes. An idle process is killed, because a suspended one never handles
   * the stop request. The main process is sent SIGTERM first, since its manager may not have found
   * it.
   *
   * @return a note for the user; usually empty
   */
  private static String stop(
      ServiceManager manager, String name, List<ProcessTable.Stat> old, long deadlineNanos)
      throws IOException, InterruptedException {
    long start = System.nanoTime();
    String remark = manager.stop(name, earlierDeadline(deadlineNanos, start, IDLE_MILLIS_MAX));
    long end = earlierDeadline(deadlineNanos, start, STOP_MILLIS_MAX);
    long idleSince = start;
    long ticks = 0;
    boolean sigtermSent = false;
    List<ProcessTable.Stat> left = ProcessTable.stillAlive(old);
    while (!left.isEmpty()
        && System.nanoTime() - earlierDeadline(end, idleSince, IDLE_MILLIS_MAX) < 0) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      left = ProcessTable.stillAlive(old);
      long now = left.stream().mapToLong(ProcessTable.Stat::cpuTicks).sum();
      idleSince = now > ticks ? System.nanoTime() : idleSince;
      ticks = Math.max(ticks, now);
      long sigtermNanos =
          earlierDeadline(
              earlierDeadline(end, start, SIGTERM_BUSY_MILLIS), idleSince, SIGTERM_IDLE_MILLIS);
      if (!sigtermSent && !left.isEmpty() && System.nanoTime() - sigtermNanos >= 0) {
        ProcessTable.terminate(left.getFirst());
        sigtermSent = true;
      }
    }
    ProcessTable.kill(left);
    ProcessTable.awaitGone(old);
    return remark;
  }

  private static Service awaitStarted(ServiceManager manager, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    long until = earlierDeadline(deadlineNanos, System.nanoTime(), START_MILLIS_MAX);
    while (true) {
      Optional<Service> now = manager.status(name, deadlineNanos);
      boolean up = now.filter(service -> isUp(service.state())).isPresent();
      if (up) {
        return now.get();
      }
      if (System.nanoTime() - until >= 0) {
        throw new IOException(
            "started " + name + ", but " + now.map(Service::reason).orElse("it is gone"));
      }
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
    }
  }

  private static boolean isUp(Service.State state) {
    return switch (state) {
      case RUNS, STARTING, IDLE, UNREPORTED -> true;
      case STOPPED, DOWN, FAILING, UNKNOWN -> false;
    };
  }

  private static long earlierDeadline(long deadlineNanos, long fromNanos, long millis) {
    long other = fromNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    return other - deadlineNanos < 0 ? other : deadlineNanos;
  }
}
