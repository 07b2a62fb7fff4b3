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
  private final List<Prober> askers;

  ReachCheck(String name, List<Target> targets) {
    this.name = name;
    this.askers = targets.stream().flatMap(target -> Prober.of(target).stream()).toList();
  }

  @Override
  public Findings look(long deadlineNanos) throws CheckException {
    long begun = System.nanoTime();
    BlockingQueue<Prober.Answer> answers = new LinkedBlockingQueue<>();
    List<Thread> threads = new ArrayList<>();
    Map<String, String> faults = new LinkedHashMap<>();
    Map<String, String> unasked = new LinkedHashMap<>();
    boolean blind = false;
    try {
      askers.forEach(asker -> threads.add(asker.ask(deadlineNanos, answers::add)));
      for (int i = 0; i < askers.size(); i++) {
        long left = deadlineNanos + HangGuard.GRACE_NANOS - System.nanoTime();
        Prober.Answer answer = answers.poll(left, TimeUnit.NANOSECONDS);
        if (answer == null) {
          break;
        }
        if (answer.fault().isEmpty()) {
          return up(answer.asker().target(), System.nanoTime() - begun);
        }
        blind |= answer.attempt() == Prober.Attempt.BLIND;
        if (answer.attempt() != Prober.Attempt.ASKED) {
          unasked.put(answer.asker().target().text(), answer.fault());
          continue;
        }
        String fault = NamedFindings.timed(answer.fault(), deadlineNanos - begun);
        faults.merge(answer.asker().target().text(), fault, ReachCheck::better);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CheckException("was interrupted", e);
    } finally {
      threads.forEach(Thread::interrupt);
    }
    if (blind || (faults.isEmpty() && !unasked.isEmpty())) {
      throw new CheckException("cannot check: " + reason(unasked));
    }
    unasked.forEach(faults::putIfAbsent);
    for (Prober asker : askers) {
      faults.putIfAbsent(
          asker.target().text(),
          NamedFindings.timed(NamedFindings.NO_ANSWER, deadlineNanos - begun));
    }
    Reading down = new Reading(name + "_up", 0, HealthState.DEGRADED);
    return NamedFindings.of(down, reason(faults));
  }

  private Findings up(Target target, long nanos) {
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
  private static String better(String one, String other) {
    return one.equals(Prober.NO_ECHO) ? other : one;
  }

  private static String reason(Map<String, String> faults) {
    List<String> different = faults.values().stream().distinct().toList();
    if (different.size() == 1) {
      return (faults.size() == 1 ? "" : "none of " + faults.size() + ": ") + different.get(0);
    }
    List<String> lines = new ArrayList<>();
    faults.forEach((target, fault) -> lines.add(target + ": " + fault));
    return String.join("; ", lines);
  }
}
