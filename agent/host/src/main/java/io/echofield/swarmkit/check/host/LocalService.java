package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.machine.service.Services;

/**
 * A local service to be monitored.
 *
 * @param service name of a systemd unit, an init script or a container
 * @param startMillis grace period for the service to start
 */
public record LocalService(String service, ServiceProbe probe, long startMillis)
    implements NamedCheck.Subject {
  public static final String LONGEST_SUFFIX = "_starting";
  public static final long START_MILLIS = 30_000;

  public static boolean isLegalName(String service) {
    return Services.isLegalName(service);
  }

  @Override
  public String kind() {
    return "service";
  }

  @Override
  public String text() {
    return service + ": " + probe.text();
  }

  @Override
  public long usualTimeoutMillis(long cycleMillis) {
    return ReachTargets.networkTimeoutMillis(cycleMillis);
  }

  @Override
  public HealthCheck check(String name) {
    return new ServiceCheck(name, this, new Services());
  }
}
