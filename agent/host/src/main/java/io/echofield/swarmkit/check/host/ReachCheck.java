package io.echofield.swarmkit.check.host;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.HangGuard;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Checks whether any of several targets answers: {@code NAME_up} is 1 or 0, and {@code NAME_ms} is
 * the time that it took. Probes all targets concurrently. A refused connection and any answer of a
 * web server count, because both show that the network works.
 */
final class ReachCheck implements DetailedCheck {
  private final String name;
  private final List<Prober> probers;

  ReachCheck(String name, List<Target> targets) {
    this.name = name;
    this.probers = targets.stream().flatMap(target -> Prober.of(target).stream()).toList();
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long startNanos = System.nanoTime();
    BlockingQueue<Prober.Answer> answers = new LinkedBlockingQueue<>();
    List<Thread> threads = new ArrayList<>();
    Map<String, String> errorByTarget = new LinkedHashMap<>();
    Map<String, String> skipReasonByTarget = new LinkedHashMap<>();
    boolean inconclusive = false;
    try {
      probers.forEach(prober -> threads.add(prober.probe(deadlineNanos, answers::add)));
      for (int i = 0; i < probers.size(); i++) {
        long left = deadlineNanos + HangGuard.GRACE_NANOS - System.nanoTime();
        Prober.Answer answer = answers.poll(left, TimeUnit.NANOSECONDS);
        if (answer == null) {
          break;
        }
        if (answer.error().isEmpty()) {
          return upFindings(answer.prober().target(), System.nanoTime() - startNanos);
        }
        inconclusive |= answer.attempt() == Prober.Attempt.INCONCLUSIVE;
        if (answer.attempt() != Prober.Attempt.SENT) {
          skipReasonByTarget.put(answer.prober().target().text(), answer.error());
          continue;
        }
        String fault = NamedFindings.withWaitTime(answer.error(), deadlineNanos - startNanos);
        errorByTarget.merge(answer.prober().target().text(), fault, ReachCheck::moreInformative);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    } finally {
      threads.forEach(Thread::interrupt);
    }
    if (inconclusive || (errorByTarget.isEmpty() && !skipReasonByTarget.isEmpty())) {
      throw new CheckException("cannot check: " + reason(skipReasonByTarget));
    }
    skipReasonByTarget.forEach(errorByTarget::putIfAbsent);
    for (Prober prober : probers) {
      errorByTarget.putIfAbsent(
          prober.target().text(),
          NamedFindings.withWaitTime(NamedFindings.NO_ANSWER, deadlineNanos - startNanos));
    }
    Reading down = new Reading(name + "_up", 0, HealthState.DEGRADED);
    return NamedFindings.of(down, reason(errorByTarget));
  }

  private Findings upFindings(Target target, long nanos) {
    if (target.via().isPresent()) {
      // Report no latency, because it would mostly measure process start-up.
      return Findings.of(List.of(new Reading(name + "_up", 1_000, HealthState.OK)));
    }
    long milli = Math.max(1, TimeUnit.NANOSECONDS.toMillis(nanos)) * 1_000;
    return new Findings(
        List.of(new Reading(name + "_up", 1_000, HealthState.OK)),
        List.of(new Reading(name + "_ms", milli, HealthState.OK)),
        NamedFindings.NO_REASONS);
  }

  /** Returns the more informative of two errors. A missing echo is the least informative. */
  private static String moreInformative(String one, String other) {
    return one.equals(Prober.NO_ECHO) ? other : one;
  }

  private static String reason(Map<String, String> errorByTarget) {
    List<String> different = errorByTarget.values().stream().distinct().toList();
    if (different.size() == 1) {
      return (errorByTarget.size() == 1 ? "" : "none of " + errorByTarget.size() + ": ")
          + different.getFirst();
    }
    List<String> lines = new ArrayList<>();
    errorByTarget.forEach((target, fault) -> lines.add(target + ": " + fault));
    return String.join("; ", lines);
  }
}
