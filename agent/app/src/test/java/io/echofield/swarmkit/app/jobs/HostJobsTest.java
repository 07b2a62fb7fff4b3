package io.echofield.swarmkit.app.jobs;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.node.event.Event;
import io.echofield.swarmkit.core.node.event.Job;
import io.echofield.swarmkit.core.node.event.Now;
import io.echofield.swarmkit.machine.process.Program;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.ActionCatalog;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;

/** Code that never returns, as on a dead network share, delays nothing else. */
class HostJobsTest {
  private static final long AMPLE_MILLIS = Waits.ampleTimeout().toMillis();
  private static final Reading FLOW = new Reading("flow", 42_000, HealthState.OK);
  private static final Now NOW = new Now(0, 0);
  private static final ActionCatalog NO_ACTIONS = new ActionCatalog(List.of());

  private final CountDownLatch freed = new CountDownLatch(1);
  private final BlockingQueue<Function<Now, Event>> ended = new LinkedBlockingQueue<>();

  @AfterEach
  void free() {
    freed.countDown();
  }

  @Test
  void aCheckThatHangsCountsAsFailedAndTheOthersCount() throws Exception {
    AtomicBoolean hasBegun = new AtomicBoolean();
    HealthCheck hangs =
        deadline -> {
          hasBegun.set(true);
          return hang(List.of());
        };
    HealthCheck works = deadline -> List.of(FLOW);
    List<Event.CheckFinished> results = new ArrayList<>();
    // Starts again if the time was over before both checks had their turn.
    HostJobs jobs =
        await()
            .until(
                () -> {
                  hasBegun.set(false);
                  results.clear();
                  HostJobs fresh = jobs(Map.of("a-share", hangs, "flow", works), Map.of(), 200);
                  fresh.start(new Job.RunChecks(), ended::add);
                  do {
                    results.add((Event.CheckFinished) end());
                  } while (!results.getLast().complete());
                  return fresh;
                },
                fresh -> hasBegun.get() && results.get(0).findings().readings().contains(FLOW));
    assertThat(results).hasSize(2);
    assertThat(results.get(0).checkErrors()).isEmpty();
    Event.CheckFinished first = results.get(1);
    assertThat(first.findings().readings())
        .containsExactly(new Reading("a_share_check_failed", 1_000, HealthState.DEGRADED), FLOW);
    assertThat(first.checkErrors())
        .containsExactly("check a-share: did not end in time, and may still run");
    assertThat(first.findings().reasons())
        .containsEntry("a_share_check_failed", "did not end in time, and may still run");
    Event.CheckFinished second = cycleWithFlow(jobs);
    assertThat(second.findings().readings()).isEqualTo(first.findings().readings());
    assertThat(second.checkErrors())
        .singleElement()
        .asString()
        .contains("is still running after", "cannot start again until it finishes");
    jobs.stop(0);
  }

  @Test
  void cyclesContinueWhileACheckHangs() throws Exception {
    HealthCheck hangs = deadline -> hang(List.of(new Reading("slow", 7_000, HealthState.OK)));
    HealthCheck works = deadline -> List.of(FLOW);
    Map<String, HealthCheck> checks = Map.of("a-share", hangs, "flow", works);
    long patience = TimeUnit.MILLISECONDS.toNanos(300);
    long limit = Waits.ampleTimeout().toNanos();
    HostJobs jobs =
        new HostJobs(
            checks,
            NO_ACTIONS,
            (action, order) -> Optional.empty(),
            new RunningScripts(),
            patience,
            limit,
            limit);
    for (int cycle = 0; cycle < 3; cycle++) {
      Event.CheckFinished end = cycleWithFlow(jobs);
      assertThat(end.findings().readings()).containsExactly(FLOW);
      assertThat(end.checkErrors()).isEmpty();
      assertThat(end.late()).isFalse();
      assertThat(end.complete()).isFalse();
    }
    freed.countDown();
    Event.CheckFinished late = (Event.CheckFinished) end();
    assertThat(late.newFindings().readings())
        .containsExactly(new Reading("slow", 7_000, HealthState.OK));
    assertThat(late.findings().readings()).hasSize(2);
    assertThat(late.late()).isTrue();
    assertThat(late.complete()).isTrue();
    jobs.stop(0);
  }

  @ParameterizedTest
  @CsvSource({
    "flow, flow_check_failed",
    "Flow 2, flow_2_check_failed",
    "4th, x4th_check_failed",
    "the-very-long-name-of-a-check, the_very_long_name__check_failed",
  })
  void aCheckOfAnyNameMayFail(String name, String reading) throws Exception {
    HealthCheck broken = deadline -> null;
    HostJobs jobs = jobs(Map.of(name, broken), Map.of(), AMPLE_MILLIS);
    jobs.start(new Job.RunChecks(), ended::add);
    assertThat(((Event.CheckFinished) end()).findings().readings())
        .containsExactly(new Reading(reading, 1_000, HealthState.DEGRADED));
    jobs.stop(0);
  }

  @Test
  void programsOfChecksEndBeforeTheAgent() throws Exception {
    List<String> plugin = List.of("/bin/sh", "-c", "setsid sleep 50 & exec sleep 50");
    HealthCheck check =
        deadline -> {
          try {
            return List.of(new Reading("x", Program.run(plugin, deadline).exit(), HealthState.OK));
          } catch (IOException | InterruptedException e) {
            throw new CheckException("ended", e);
          }
        };
    HostJobs jobs = jobs(Map.of("plugin", check), Map.of(), AMPLE_MILLIS);
    jobs.start(new Job.RunChecks(), ended::add);
    await().until(() -> sleepers() == 2);
    jobs.stop(0);
    assertThat(sleepers()).isZero();
  }

  private static long sleepers() {
    return ProcessHandle.current()
        .descendants()
        .filter(process -> process.info().command().orElse("").endsWith("/sleep"))
        .count();
  }

  @Test
  void aHandlerThatHangsFailsItsTaskAndTheNextOneRuns() throws Exception {
    RemediationHandler hangs = (parameters, dryRun, deadline) -> hang("");
    RemediationHandler works = (parameters, dryRun, deadline) -> "done it";
    HostJobs jobs = jobs(Map.of(), Map.of("hangs", hangs, "works", works), 200);
    jobs.start(remedy("hangs"), ended::add);
    Event.ActionFinished first = (Event.ActionFinished) end();
    assertThat(first.done()).isFalse();
    assertThat(first.text()).isEqualTo("did not end in time, and may still run");
    // The short time limit applies to this one too.
    Event.ActionFinished second =
        await()
            .until(
                () -> {
                  jobs.start(remedy("works"), ended::add);
                  return (Event.ActionFinished) end();
                },
                Event.ActionFinished::done);
    assertThat(second.text()).isEqualTo("done it");
    jobs.stop(0);
  }

  @Test
  void aHandlerThatReturnsNothingHasFailed() throws Exception {
    HostJobs jobs =
        jobs(Map.of(), Map.of("mute", (parameters, dryRun, deadline) -> null), AMPLE_MILLIS);

    jobs.start(remedy("mute"), ended::add);

    assertThat(((Event.ActionFinished) end()).done()).isFalse();
    jobs.stop(0);
  }

  @Test
  void anUnexpectedExceptionIsLoggedOnceWithClassAndPlace() throws Exception {
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    Logger logger = (Logger) LoggerFactory.getLogger(TimedCalls.class);
    log.start();
    logger.addAppender(log);
    RemediationHandler broken = (parameters, dryRun, deadline) -> "" + Integer.parseInt("x");
    HostJobs jobs = jobs(Map.of(), Map.of("broken", broken), AMPLE_MILLIS);

    for (int i = 0; i < 2; i++) {
      jobs.start(remedy("broken"), ended::add);
      assertThat(((Event.ActionFinished) end()).text())
          .startsWith("java.lang.NumberFormatException: ");
    }

    logger.detachAppender(log);
    assertThat(log.list)
        .singleElement()
        .asString()
        .contains("NumberFormatException", "(HostJobsTest.java:");
    jobs.stop(0);
  }

  /** Runs cycles until the check that works is in time for one, and returns its result. */
  private Event.CheckFinished cycleWithFlow(HostJobs jobs) {
    return await()
        .until(
            () -> {
              jobs.start(new Job.RunChecks(), ended::add);
              Event.CheckFinished cycle = (Event.CheckFinished) end();
              if (cycle.newFindings().readings().stream()
                  .noneMatch(r -> r.name().startsWith("flow"))) {
                assertThat(((Event.CheckFinished) end()).late()).isTrue();
              }
              return cycle;
            },
            cycle -> cycle.newFindings().readings().contains(FLOW));
  }

  private Event end() throws InterruptedException {
    return ended.take().apply(NOW);
  }

  private static HostJobs jobs(
      Map<String, HealthCheck> checks, Map<String, RemediationHandler> handlers, long millis) {
    List<Action> actions =
        handlers.keySet().stream()
            .map(name -> Action.of(name, name, RiskClass.R0, Map.of(), List.of()))
            .toList();
    long nanos = TimeUnit.MILLISECONDS.toNanos(millis);
    return new HostJobs(
        checks,
        new ActionCatalog(actions),
        (action, order) -> Optional.ofNullable(handlers.get(action.handler())),
        new RunningScripts(),
        nanos,
        nanos,
        nanos);
  }

  private static Job remedy(String action) {
    TaskId task = new TaskId(Bytes.copyOf(new byte[TaskId.BYTES]));
    return new Job.RunAction(
        task, 1, 1, new ActionName(action), new TreeMap<>(), false, false, false, false);
  }

  /** Ignores interrupts, like a read from a dead disk. */
  private <T> T hang(T afterwards) {
    while (true) {
      try {
        freed.await();
        return afterwards;
      } catch (InterruptedException e) {
        // it keeps hanging
      }
    }
  }
}
