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
 * <p>Checking a running service reads a few files of /proc. Only for a service in trouble may it
 * run a program.
 */
public final class Services {
  /** Time without CPU activity after which a stopping process is killed. */
  static final long IDLE_MILLIS_MAX = 5_000;

  /** Time without CPU activity after which a stopping main process is sent SIGTERM. */
  private static final long ASK_IDLE_MILLIS = 1_000;

  /**
   * Time after which even a busy main process is sent SIGTERM, in case the first stop request did
   * not reach it.
   */
  private static final long ASK_MILLIS = 10_000;

  /** Maximum shutdown time of a busy process, such as a database that is still writing. */
  static final long STOP_MILLIS_MAX = 25_000;

  /** Maximum time for a started service to come up. */
  private static final long SHOW_MILLIS_MAX = 5_000;

  private static final long PAUSE_MILLIS = 50;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9@._:\\\\-]{0,127}");

  private final Path root;
  private final List<ServiceManager> managers;
  private final UnfinishedRestarts unfinished;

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
    this.unfinished = new UnfinishedRestarts(root);
    this.managers =
        List.of(
            new SystemdUnits(root, scripts, unfinished),
            scripts,
            new Containers(root, "docker"),
            new Containers(root, "podman"));
  }

  /**
   * Returns an instance whose status checks never run an init script. A state that only the script
   * could report is then unknown.
   */
  public Services withoutAskingScripts() {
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
  public Optional<Service> look(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return state(name, false, deadlineNanos);
  }

  /**
   * Like {@link #look}, but queries the manager even if the service's process is alive, since it
   * may be stopping.
   */
  public Optional<Service> ask(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return isLegalName(name) ? state(name, true, deadlineNanos) : Optional.empty();
  }

  private Optional<Service> state(String name, boolean asks, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      Optional<Service> service =
          asks ? manager.ask(name, deadlineNanos) : found(manager, name, deadlineNanos);
      if (service.isPresent()) {
        return Optional.of(unfinished.judge(service.get()));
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
  public boolean hidesStops(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      if (found(manager, name, deadlineNanos).isPresent()) {
        return manager.hidesStops(name);
      }
    }
    return false;
  }

  /**
   * Returns the names of all services, to find a misspelt one.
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
  public record Restarted(Service service, String remark) {}

  /**
   * Ends a service, with KILL if necessary, and starts it and the units that stopped with it.
   *
   * @throws IOException if no manager knows it, its process cannot be identified, or it does not
   *     run afterwards
   */
  public Restarted restart(String name, long deadlineNanos)
      throws IOException, InterruptedException {
    for (ServiceManager manager : managers) {
      Optional<Service> before = found(manager, name, deadlineNanos);
      if (before.isPresent()) {
        if (before.get().life() == Service.Life.UNKNOWN) {
          throw new IOException(before.get().reason() + "; restart it by hand");
        }
        manager.prepareRestart(name, deadlineNanos);
        List<ProcessTable.Stat> old =
            unfinished.begin(name, ProcessTable.stats(before.get().pids()));
        String stopped = stop(manager, name, old, deadlineNanos);
        String begun = manager.start(name, deadlineNanos);
        Service after = started(manager, name, deadlineNanos);
        unfinished.end(name);
        return new Restarted(
            after,
            Stream.of(stopped, begun)
                .filter(remark -> !remark.isEmpty())
                .collect(Collectors.joining("; ")));
      }
    }
    throw new IOException("no service " + name + " here: no unit, init script or container");
  }

  private static Optional<Service> found(ServiceManager manager, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    return isLegalName(name) ? manager.look(name, deadlineNanos) : Optional.empty();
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
    String remark = manager.stop(name, earlier(deadlineNanos, start, IDLE_MILLIS_MAX));
    long end = earlier(deadlineNanos, start, STOP_MILLIS_MAX);
    long idleSince = start;
    long ticks = 0;
    boolean isAsked = false;
    List<ProcessTable.Stat> left = ProcessTable.remaining(old);
    while (!left.isEmpty() && System.nanoTime() - earlier(end, idleSince, IDLE_MILLIS_MAX) < 0) {
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      left = ProcessTable.remaining(old);
      long now = left.stream().mapToLong(ProcessTable.Stat::cpuTicks).sum();
      idleSince = now > ticks ? System.nanoTime() : idleSince;
      ticks = Math.max(ticks, now);
      long ask = earlier(earlier(end, start, ASK_MILLIS), idleSince, ASK_IDLE_MILLIS);
      if (!isAsked && !left.isEmpty() && System.nanoTime() - ask >= 0) {
        ProcessTable.end(left.get(0));
        isAsked = true;
      }
    }
    ProcessTable.kill(left);
    ProcessTable.awaitGone(old);
    return remark;
  }

  private static Service started(ServiceManager manager, String name, long deadlineNanos)
      throws IOException, InterruptedException {
    long until = earlier(deadlineNanos, System.nanoTime(), SHOW_MILLIS_MAX);
    while (true) {
      Optional<Service> now = manager.look(name, deadlineNanos);
      boolean up = now.filter(service -> isUp(service.life())).isPresent();
      if (up) {
        return now.get();
      }
      if (System.nanoTime() - until >= 0) {
        throw new IOException(
            "started " + name + ", but " + now.map(Service::reason).orElse("it is gone"));
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private static boolean isUp(Service.Life life) {
    return switch (life) {
      case RUNS, STARTING, IDLE, UNSEEN -> true;
      case STOPPED, DOWN, FAILING, UNKNOWN -> false;
    };
  }

  private static long earlier(long deadlineNanos, long fromNanos, long millis) {
    long other = fromNanos + TimeUnit.MILLISECONDS.toNanos(millis);
    return other - deadlineNanos < 0 ? other : deadlineNanos;
  }
}
