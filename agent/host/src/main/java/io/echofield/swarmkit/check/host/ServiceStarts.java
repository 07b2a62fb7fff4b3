package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.machine.service.Service;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** Records the observed start times of a service. */
final class ServiceStarts {
  private static final long HOUR_NANOS = TimeUnit.HOURS.toNanos(1);

  /** Maximum number of starts that are remembered and counted. */
  private static final int STARTS_MAX = 1_000;

  private final Deque<Long> startTimesNanos = new ArrayDeque<>();
  private long mainPid;
  private boolean probeSucceeded;

  void observe(Service service, long nowNanos) {
    long pid = service.pids().isEmpty() ? 0 : service.pids().getFirst();
    if (pid != 0 && pid != mainPid) {
      mainPid = pid;
      probeSucceeded = false;
      startTimesNanos.add(nowNanos - TimeUnit.MILLISECONDS.toNanos(service.ageMillis()));
      if (startTimesNanos.size() > STARTS_MAX) {
        startTimesNanos.remove();
      }
    }
  }

  /** Records that a probe has succeeded since the service last started. */
  void recordProbeSuccess() {
    probeSucceeded = true;
  }

  boolean hasProbeSucceeded() {
    return probeSucceeded;
  }

  int countInLastHour(long nowNanos) {
    startTimesNanos.removeIf(began -> nowNanos - began > HOUR_NANOS);
    return startTimesNanos.size();
  }
}
