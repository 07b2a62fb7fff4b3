package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.service.Service;
import io.echofield.swarmkit.machine.service.Services;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether a service runs and does its work: {@code NAME_up}. Only this node sees {@code
 * NAME_procs}, {@code NAME_mb} and {@code NAME_starts}, the starts in the last hour.
 *
 * <p>{@code NAME_up} is missing while the service starts ({@code NAME_starting}), and if it was, or
 * may have been, stopped on purpose ({@code NAME_stopped}), and while a busy machine explains that
 * it answers late ({@code NAME_slow}). {@code NAME_procs} and {@code NAME_mb} are missing if the
 * service's processes are unknown.
 */
final class ServiceCheck implements DetailedCheck {

  /**
   * Extra time for querying the service manager, once before and once after the probe. Both fit
   * between the longest check timeout, 15 s, and the 20 s after which a check fails.
   */
  private static final long MANAGER_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String name;
  private final LocalService wanted;
  private final Services services;
  private final ServiceProber proof;
  private final ResourcePressure shortage;
  private final ServiceStarts starts = new ServiceStarts();

  ServiceCheck(String name, LocalService wanted, Services services) {
    this(name, wanted, services, new ResourcePressure(Path.of("/proc"), Path.of("/sys")));
  }

  ServiceCheck(String name, LocalService wanted, Services services, ResourcePressure shortage) {
    this.shortage = shortage;
    this.name = name;
    this.wanted = wanted;
    this.services = services;
    this.proof = new ServiceProber(wanted.proof());
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long asked = System.nanoTime();
    try {
      Optional<Service> service = service(managerDeadline(deadlineNanos));
      long begun = System.nanoTime();
      long probeDeadline = deadlineNanos + Math.min(begun - asked, MANAGER_NANOS);
      if (service.filter(this::canBeJudged).isPresent()) {
        starts.seen(service.get(), begun);
        Findings probed = judged(service.get(), begun, probeDeadline);
        Findings judged =
            service.get().pids().isEmpty() ? probed : confirmed(probed, probeDeadline);
        return judged.and(numbers(service.get(), judged.readings().contains(up())));
      }
      if (wanted.proof() instanceof ServiceProbe.Running) {
        String none = "no service " + wanted.service() + " here: no unit, init script or container";
        throw new CheckException("cannot check: " + service.map(Service::reason).orElse(none));
      }
      // The service's process is unknown, but the probe can still be run.
      return confirmed(up(proof.look(Long.MAX_VALUE, begun, probeDeadline)), probeDeadline);
    } catch (IOException e) {
      throw new CheckException("cannot check: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    }
  }

  /**
   * Returns the service; empty if no manager knows it, or if the query fails and the probe does not
   * depend on it.
   */
  private Optional<Service> service(long deadlineNanos) throws IOException, InterruptedException {
    try {
      return services.look(wanted.service(), deadlineNanos);
    } catch (IOException e) {
      if (wanted.proof() instanceof ServiceProbe.Running) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Asks the manager again before a service counts as down: a stop also makes a probe fail. */
  private Findings confirmed(Findings probed, long deadlineNanos) throws InterruptedException {
    if (!probed.readings().contains(down())) {
      return probed;
    }
    try {
      return services
          .ask(wanted.service(), managerDeadline(deadlineNanos))
          .map(
              now ->
                  switch (now.life()) {
                    case STOPPED, UNSEEN -> stopped("stopped, it seems: " + now.reason());
                    case STARTING ->
                        now.loop().isEmpty() ? detail("_starting", now.reason()) : probed;
                    case RUNS, IDLE, DOWN, FAILING, UNKNOWN -> probed;
                  })
          .orElse(probed);
    } catch (IOException e) {
      return probed; // A hung service manager must not hide the failed probe.
    }
  }

  private static long managerDeadline(long deadlineNanos) {
    long now = System.nanoTime();
    return now + Math.max(deadlineNanos - now, MANAGER_NANOS);
  }

  private boolean canBeJudged(Service service) {
    return switch (service.life()) {
      case RUNS, STARTING, STOPPED, IDLE, DOWN, FAILING -> true;
      case UNKNOWN -> false;
      case UNSEEN -> !(wanted.proof() instanceof ServiceProbe.Running);
    };
  }

  private Findings judged(Service service, long begunNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    return switch (service.life()) {
      case STARTING ->
          service.loop().isEmpty() || wanted.proof() instanceof ServiceProbe.Running
              ? detail("_starting", service.reason())
              : running(service, begunNanos, deadlineNanos);
      case STOPPED, DOWN, UNKNOWN -> withoutProcess(service, begunNanos, deadlineNanos);
      // Do not probe an idle service, because a request would start it.
      case IDLE -> up(ServiceProber.Seen.fault(""));
      // Only a response shows that the service has recovered, because each failure may write to its
      // log.
      case FAILING ->
          service.loop().isEmpty() || !(wanted.proof() instanceof ServiceProbe.Answer)
              ? up(ServiceProber.Seen.fault(service.reason()))
              : running(service, begunNanos, deadlineNanos);
      case UNSEEN -> {
        String fault = proof.look(Long.MAX_VALUE, begunNanos, deadlineNanos).fault();
        yield fault.isEmpty()
            ? up(ServiceProber.Seen.fault(""))
            : stopped(fault + "; stopped or failed? " + service.reason());
      }
      case RUNS -> running(service, begunNanos, deadlineNanos);
    };
  }

  private Findings running(Service service, long begunNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean hasTime = service.loop().isEmpty() && !service.pids().isEmpty();
    long age = hasTime ? service.ageMillis() : Long.MAX_VALUE;
    ResourcePressure.Mark before = shortage.mark(service);
    ServiceProber.Seen seen = proof.look(age, begunNanos, deadlineNanos);
    if (seen.fault().isEmpty()) {
      starts.proven();
      return up(seen);
    }
    if ((!starts.isProven() && age < wanted.startMillis()) || seen.tooEarly()) {
      return detail("_starting", seen.fault());
    }
    Optional<String> cause = seen.timedOut() ? shortage.since(before, service) : Optional.empty();
    if (cause.isEmpty()) {
      String loop = service.loop().map(often -> often + "; ").orElse("");
      return up(ServiceProber.Seen.fault(loop + seen.fault()));
    }
    return detail("_slow", seen.fault() + ", but this machine is busy: " + cause.get());
  }

  /** Evaluates a service without a known process. If it answers, it is up in any case. */
  private Findings withoutProcess(Service service, long begunNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean isHalted = service.life() == Service.Life.DOWN && !service.pids().isEmpty();
    String reason = service.reason();
    if (wanted.proof() instanceof ServiceProbe.Answer answer) {
      String fault = proof.look(Long.MAX_VALUE, begunNanos, deadlineNanos).fault();
      // The kernel accepts connections for a halted process.
      boolean proves = !isHalted || answer.target().kind() != Target.Kind.TCP;
      if (fault.isEmpty() && proves) {
        return up(ServiceProber.Seen.fault(""));
      }
      reason = isHalted && !fault.isEmpty() ? fault : reason;
    }
    return service.life() == Service.Life.STOPPED
        ? stopped("stopped, it seems: " + reason)
        : up(ServiceProber.Seen.fault(reason));
  }

  private Findings up(ServiceProber.Seen seen) {
    return NamedFindings.of(seen.fault().isEmpty() ? up() : down(), seen.fault());
  }

  /**
   * Reports a stopped service as degraded: nothing starts it again, and people may not know that it
   * does not run.
   */
  private Findings stopped(String reason) {
    return NamedFindings.of(new Reading(name + "_stopped", 1_000, HealthState.DEGRADED), reason);
  }

  private Findings detail(String suffix, String reason) {
    return NamedFindings.detail(new Reading(name + suffix, 1_000, HealthState.OK), reason);
  }

  private Reading up() {
    return new Reading(name + "_up", 1_000, HealthState.OK);
  }

  private Reading down() {
    return new Reading(name + "_up", 0, HealthState.CRITICAL);
  }

  private Findings numbers(Service service, boolean isUp) {
    List<Reading> numbers = new ArrayList<>();
    if (!service.pids().isEmpty() || hasNoProcess(service.life(), isUp)) {
      numbers.add(number("_procs", service.pids().size()));
      numbers.add(number("_mb", Services.memoryBytes(service) / 1_000_000));
    }
    numbers.add(number("_starts", starts.inLastHour(System.nanoTime())));
    return new Findings(List.of(), numbers, NamedFindings.NO_REASONS);
  }

  /**
   * Whether an empty list of PIDs means that the service has no process, rather than unknown ones.
   */
  private static boolean hasNoProcess(Service.Life life, boolean isUp) {
    return switch (life) {
      case IDLE -> true;
      // If the service responds, it was started outside its manager.
      case STOPPED, DOWN, FAILING -> !isUp;
      case RUNS, STARTING, UNKNOWN, UNSEEN -> false;
    };
  }

  private Reading number(String suffix, long value) {
    return new Reading(name + suffix, value * 1_000, HealthState.OK);
  }
}
