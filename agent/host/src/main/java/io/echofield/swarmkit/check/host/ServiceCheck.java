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
  private static final long MANAGER_GRACE_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final String name;
  private final LocalService config;
  private final Services services;
  private final ServiceProber prober;
  private final ResourcePressure pressure;
  private final ServiceStarts starts = new ServiceStarts();

  ServiceCheck(String name, LocalService config, Services services) {
    this(name, config, services, new ResourcePressure(Path.of("/proc"), Path.of("/sys")));
  }

  ServiceCheck(String name, LocalService config, Services services, ResourcePressure pressure) {
    this.pressure = pressure;
    this.name = name;
    this.config = config;
    this.services = services;
    this.prober = new ServiceProber(config.probe());
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long queryStartNanos = System.nanoTime();
    try {
      Optional<Service> service = findService(managerDeadline(deadlineNanos));
      long probeStartNanos = System.nanoTime();
      long probeDeadline =
          deadlineNanos + Math.min(probeStartNanos - queryStartNanos, MANAGER_GRACE_NANOS);
      if (service.filter(this::canEvaluate).isPresent()) {
        starts.observe(service.get(), probeStartNanos);
        Findings probed = evaluate(service.get(), probeStartNanos, probeDeadline);
        Findings findings =
            service.get().pids().isEmpty() ? probed : confirmFailure(probed, probeDeadline);
        return findings.and(processMetrics(service.get(), findings.readings().contains(up())));
      }
      if (config.probe() instanceof ServiceProbe.Running) {
        String none = "no service " + config.service() + " here: no unit, init script or container";
        throw new CheckException("cannot check: " + service.map(Service::reason).orElse(none));
      }
      // The service's process is unknown, but the probe can still be run.
      return confirmFailure(
          up(prober.probe(Long.MAX_VALUE, probeStartNanos, probeDeadline)), probeDeadline);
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
  private Optional<Service> findService(long deadlineNanos)
      throws IOException, InterruptedException {
    try {
      return services.status(config.service(), deadlineNanos);
    } catch (IOException e) {
      if (config.probe() instanceof ServiceProbe.Running) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /**
   * Queries the service manager again before reporting a failure, because a deliberate stop also
   * fails the probe.
   */
  private Findings confirmFailure(Findings probed, long deadlineNanos) throws InterruptedException {
    if (!probed.readings().contains(downReading())) {
      return probed;
    }
    try {
      return services
          .uncachedStatus(config.service(), managerDeadline(deadlineNanos))
          .map(now ->
              switch (now.state()) {
                case STOPPED, UNREPORTED -> stoppedFindings("apparently stopped: " + now.reason());
                case STARTING ->
                    now.restartLoop().isEmpty() ? detail("_starting", now.reason()) : probed;
                case RUNS, IDLE, DOWN, FAILING, UNKNOWN -> probed;
              })
          .orElse(probed);
    } catch (IOException e) {
      return probed; // A hung service manager must not hide the failed probe.
    }
  }

  private static long managerDeadline(long deadlineNanos) {
    long now = System.nanoTime();
    return now + Math.max(deadlineNanos - now, MANAGER_GRACE_NANOS);
  }

  private boolean canEvaluate(Service service) {
    return switch (service.state()) {
      case RUNS, STARTING, STOPPED, IDLE, DOWN, FAILING -> true;
      case UNKNOWN -> false;
      case UNREPORTED -> !(config.probe() instanceof ServiceProbe.Running);
    };
  }

  private Findings evaluate(Service service, long startNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    return switch (service.state()) {
      case STARTING ->
          service.restartLoop().isEmpty() || config.probe() instanceof ServiceProbe.Running
              ? detail("_starting", service.reason())
              : evaluateRunning(service, startNanos, deadlineNanos);
      case STOPPED, DOWN, UNKNOWN -> evaluateWithoutProcess(service, startNanos, deadlineNanos);
      // Do not probe an idle service, because a request would start it.
      case IDLE -> up(ServiceProber.Result.fault(""));
      // Only a response shows that the service has recovered, because each failure may write to its
      // log.
      case FAILING ->
          service.restartLoop().isEmpty() || !(config.probe() instanceof ServiceProbe.Answer)
              ? up(ServiceProber.Result.fault(service.reason()))
              : evaluateRunning(service, startNanos, deadlineNanos);
      case UNREPORTED -> {
        String fault = prober.probe(Long.MAX_VALUE, startNanos, deadlineNanos).fault();
        yield fault.isEmpty()
            ? up(ServiceProber.Result.fault(""))
            : stoppedFindings(fault + "; stopped or failed? " + service.reason());
      }
      case RUNS -> evaluateRunning(service, startNanos, deadlineNanos);
    };
  }

  private Findings evaluateRunning(Service service, long startNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean hasAge = service.restartLoop().isEmpty() && !service.pids().isEmpty();
    long age = hasAge ? service.ageMillis() : Long.MAX_VALUE;
    ResourcePressure.Snapshot before = pressure.snapshot(service);
    ServiceProber.Result result = prober.probe(age, startNanos, deadlineNanos);
    if (result.fault().isEmpty()) {
      starts.recordProbeSuccess();
      return up(result);
    }
    if ((!starts.hasProbeSucceeded() && age < config.startMillis()) || result.tooEarly()) {
      return detail("_starting", result.fault());
    }
    Optional<String> cause =
        result.timedOut() ? pressure.shortageSince(before, service) : Optional.empty();
    if (cause.isEmpty()) {
      String loop = service.restartLoop().map(often -> often + "; ").orElse("");
      return up(ServiceProber.Result.fault(loop + result.fault()));
    }
    return detail("_slow", result.fault() + ", but this machine is busy: " + cause.get());
  }

  /** Evaluates a service without a known process. If it answers, it is up in any case. */
  private Findings evaluateWithoutProcess(Service service, long startNanos, long deadlineNanos)
      throws IOException, InterruptedException {
    boolean isHalted = service.state() == Service.State.DOWN && !service.pids().isEmpty();
    String reason = service.reason();
    if (config.probe() instanceof ServiceProbe.Answer answer) {
      String fault = prober.probe(Long.MAX_VALUE, startNanos, deadlineNanos).fault();
      // The kernel accepts connections for a halted process.
      boolean proves = !isHalted || answer.target().kind() != Target.Kind.TCP;
      if (fault.isEmpty() && proves) {
        return up(ServiceProber.Result.fault(""));
      }
      reason = isHalted && !fault.isEmpty() ? fault : reason;
    }
    return service.state() == Service.State.STOPPED
        ? stoppedFindings("apparently stopped: " + reason)
        : up(ServiceProber.Result.fault(reason));
  }

  private Findings up(ServiceProber.Result result) {
    return NamedFindings.of(result.fault().isEmpty() ? up() : downReading(), result.fault());
  }

  /**
   * Reports a stopped service as degraded: nothing starts it again, and people may not know that it
   * does not run.
   */
  private Findings stoppedFindings(String reason) {
    return NamedFindings.of(new Reading(name + "_stopped", 1_000, HealthState.DEGRADED), reason);
  }

  private Findings detail(String suffix, String reason) {
    return NamedFindings.detail(new Reading(name + suffix, 1_000, HealthState.OK), reason);
  }

  private Reading up() {
    return new Reading(name + "_up", 1_000, HealthState.OK);
  }

  private Reading downReading() {
    return new Reading(name + "_up", 0, HealthState.CRITICAL);
  }

  private Findings processMetrics(Service service, boolean isUp) {
    List<Reading> numbers = new ArrayList<>();
    if (!service.pids().isEmpty() || hasNoProcess(service.state(), isUp)) {
      numbers.add(number("_procs", service.pids().size()));
      numbers.add(number("_mb", Services.memoryBytes(service) / 1_000_000));
    }
    numbers.add(number("_starts", starts.countInLastHour(System.nanoTime())));
    return new Findings(List.of(), numbers, NamedFindings.NO_REASONS);
  }

  /**
   * Whether an empty list of PIDs means that the service has no process, rather than unknown ones.
   */
  private static boolean hasNoProcess(Service.State life, boolean isUp) {
    return switch (life) {
      case IDLE -> true;
      // If the service responds, it was started outside its manager.
      case STOPPED, DOWN, FAILING -> !isUp;
      case RUNS, STARTING, UNKNOWN, UNREPORTED -> false;
    };
  }

  private Reading number(String suffix, long value) {
    return new Reading(name + suffix, value * 1_000, HealthState.OK);
  }
}
