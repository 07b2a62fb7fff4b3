package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.machine.process.ProgramFile;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;

/**
 * Tests by one method whether a target responds. A probe may hang in a DNS lookup; it is not
 * restarted until it has returned.
 */
final class Prober {
  /**
   * Ports on which routers and servers usually accept or actively refuse a connection: web, DNS,
   * SSH. Any response shows that the host is reachable.
   */
  private static final List<Integer> COMMON_PORTS = List.of(443, 80, 53, 22);

  private static final String TOO_MANY_OPEN_FILES = "Too many open files";
  static final String NO_ECHO = "no echo";

  /** Smallest exit code that means that a program was not started. */
  private static final int EXIT_NOT_STARTED = 126;

  private static final Pattern PERMISSION_DENIED =
      Pattern.compile("not permitted|permission denied", Pattern.CASE_INSENSITIVE);

  private final Target target;
  private final Probe probe;

  /**
   * Verifies the route before each probe, because a socket can only be bound to an address, not to
   * an interface.
   */
  private final Optional<BestRoute> route;

  private final AtomicBoolean busy = new AtomicBoolean();

  private Prober(Target target, Probe probe, Optional<BestRoute> route) {
    this.target = target;
    this.probe = probe;
    this.route = route;
  }

  private Prober(Target target, Probe probe) {
    this(target, probe, target.via().map(device -> new BestRoute()));
  }

  private interface Probe {
    /** Returns normally if the target answered. */
    void probe(long deadlineNanos) throws IOException, InterruptedException;
  }

  /** The outcome of an attempt. */
  enum Attempt {
    SENT,
    /** The probe could not be sent; other probes may still decide. */
    NOT_SENT,
    /**
     * The probe could not be sent, and without it the others cannot show that the target is down.
     */
    INCONCLUSIVE
  }

  /**
   * The result of one attempt.
   *
   * @param error a reason to display; empty if the target answered
   */
  record Answer(Prober prober, String error, Attempt attempt) {}

  interface Listener {
    void onAnswer(Answer answer);
  }

  Target target() {
    return target;
  }

  /** Returns all probers for one target. */
  static List<Prober> of(Target target) {
    return switch (target.kind()) {
      case NAME -> List.of(new Prober(target, deadline -> EgressInterface.resolve(target.host())));
      case TCP ->
          List.of(
              new Prober(target, deadline -> connect(target, List.of(target.port()), deadline)));
      case HTTP, HTTPS ->
          List.of(new Prober(target, deadline -> HttpProbe.status(target, deadline)));
      case HOST -> ofHost(target);
    };
  }

  private static List<Prober> ofHost(Target target) {
    List<Prober> probers = new ArrayList<>();
    probers.add(new Prober(target, deadline -> connect(target, COMMON_PORTS, deadline)));
    Optional<String> ping = ProgramFile.find("/usr/bin/ping", "/bin/ping");
    if (target.via().isEmpty() && (ThisUser.isRoot() || ping.isEmpty())) {
      probers.add(new Prober(target, deadline -> echo(target, deadline)));
    } else {
      ping.ifPresent(program ->
          probers.add(new Prober(target, end -> ping(program, target, end), Optional.empty())));
    }
    return probers;
  }

  private static void connect(Target target, List<Integer> ports, long deadlineNanos)
      throws IOException {
    PortProbe.connectToAny(target.host(), ports, target.via(), true, deadlineNanos);
  }

  /**
   * Sends an ICMP echo request. Without the privilege to do so, Java falls back to the TCP echo
   * port.
   */
  private static void echo(Target target, long deadlineNanos) throws IOException {
    InetAddress address = EgressInterface.resolve(target.host())[0];
    if (!address.isReachable(remainingMillis(deadlineNanos))) {
      throw new IOException(NO_ECHO);
    }
  }

  /**
   * Runs {@code ping}. Java itself sends an ICMP echo only as root, and only through the interface
   * of the best route.
   */
  private static void ping(String ping, Target target, long deadlineNanos)
      throws IOException, InterruptedException {
    long seconds = Math.max(1, TimeUnit.MILLISECONDS.toSeconds(remainingMillis(deadlineNanos)));
    List<String> command = new ArrayList<>(List.of(ping, "-n", "-c1", "-W" + seconds));
    target.via().ifPresent(device -> command.add("-I" + device));
    command.add(target.host());
    Program.Result ended = Program.run(command, deadlineNanos);
    if (ended.timedOut()) {
      throw new IOException(NO_ECHO);
    } else if (ended.exit() >= EXIT_NOT_STARTED
        || PERMISSION_DENIED.matcher(ended.output()).find()) {
      throw new PingDeniedException(
          "this user is not permitted to ping; run: sysctl -w net.ipv4.ping_group_range='0"
              + " 2147483647'");
    } else if (ended.exit() != 0) {
      throw new IOException(NO_ECHO);
    }
  }

  /** Thrown if this user may not ping. Silent ports alone do not show that a target is down. */
  private static final class PingDeniedException extends IOException {
    private static final long serialVersionUID = 1L;

    PingDeniedException(String message) {
      super(message);
    }
  }

  private static int remainingMillis(long deadlineNanos) {
    return (int) Math.max(1, TimeUnit.NANOSECONDS.toMillis(deadlineNanos - System.nanoTime()));
  }

  /**
   * Starts the probe on a new thread.
   *
   * @return the thread, to be interrupted when the answer is no longer needed
   */
  Thread probe(long deadlineNanos, Listener listener) {
    return Daemons.start("reach", () -> listener.onAnswer(runProbe(deadlineNanos)));
  }

  private Answer runProbe(long deadlineNanos) {
    if (!busy.compareAndSet(false, true)) {
      return new Answer(this, "still no answer", Attempt.SENT);
    }
    try {
      if (route.isPresent()) {
        route.get().requireInterface(target.via().orElseThrow(), target.host(), deadlineNanos);
      }
      probe.probe(deadlineNanos);
      return new Answer(this, "", Attempt.SENT);
    } catch (BestRoute.WrongInterfaceException e) {
      return new Answer(this, e.getMessage(), Attempt.NOT_SENT);
    } catch (PingDeniedException e) {
      return new Answer(this, e.getMessage(), Attempt.INCONCLUSIVE);
    } catch (IOException e) {
      String text = String.valueOf(e.getMessage());
      Attempt attempt = text.contains(TOO_MANY_OPEN_FILES) ? Attempt.NOT_SENT : Attempt.SENT;
      return new Answer(this, text.isBlank() ? e.toString() : text, attempt);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return new Answer(this, "interrupted", Attempt.NOT_SENT);
    } finally {
      busy.set(false);
    }
  }
}
