package io.echofield.swarmkit.feature.carry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.api.Arguments;
import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.api.Exit;
import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.text.Reason;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.carry.drive.VisitResult;
import io.echofield.swarmkit.machine.Daemons;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers {@code sync.visit}: runs one {@link DriveVisit} at a time, and reports the last one as a
 * problem if it failed. Thread-safe.
 */
final class DriveVisits {
  private static final Logger LOG = LoggerFactory.getLogger(DriveVisits.class);

  /** Longest wait in one call; commands wait 10 s for their answer. */
  private static final long ANSWER_MILLIS_MAX = 2_000;

  private final FeatureContext node;
  private final Function<Path, DriveVisit> visitFactory;
  private final DriveFailure failure;
  private volatile boolean stopping;

  @GuardedBy("this")
  private Optional<Run> latest = Optional.empty();

  /** The answer to {@code sync.visit}. */
  record VisitState(String state, String reason, String next) {}

  /** A visit on its own thread. */
  private final class Run {
    final String id;
    final DriveVisit visit;
    final CountDownLatch ended = new CountDownLatch(1);
    volatile DriveVisit.Ending ending = DriveVisit.Ending.NOT_YET;

    Run(String id, DriveVisit visit) {
      this.id = id;
      this.visit = visit;
    }

    void run() {
      try {
        DriveVisit.Ending result = visit.run(DriveVisits.this::record);
        LOG.info("drive={} reason=\"{}\"", result.result().word(), result.reason());
        record(result);
        ending = result;
      } finally {
        ended.countDown();
      }
    }
  }

  DriveVisits(FeatureContext node, DriveFailure failure, Function<Path, DriveVisit> visitFactory) {
    this.node = node;
    this.visitFactory = visitFactory;
    this.failure = failure;
  }

  /**
   * Returns the state of the visit with an ID that the caller has chosen, and begins it once no
   * other is running. The caller repeats the call while the state is {@code copying}.
   */
  Map<String, Object> visit(Arguments arguments) {
    String id = arguments.text("id");
    Path folder = Path.of(arguments.text("folder")).normalize();
    if (!node.setting(CarryModule.DRIVES)) {
      throw new CallRefusal(
          Exit.DENIED, "this machine does not accept drives", "echofield config accept drives");
    } else if (!folder.isAbsolute()) {
      throw new CallRefusal(
          Exit.USAGE, folder + " is not an absolute path", "specify the full path");
    }
    Run run = current(id, folder);
    Daemons.await(run.ended, ANSWER_MILLIS_MAX);
    requireRunning();
    DriveVisit.Ending ending = run.id.equals(id) ? run.ending : DriveVisit.Ending.NOT_YET;
    return Documents.of(
        "sync.visit", new VisitState(ending.result().word(), ending.reason(), ending.next()));
  }

  private synchronized Run current(String id, Path folder) {
    requireRunning();
    if (latest.filter(run -> run.id.equals(id) || run.ended.getCount() > 0).isEmpty()) {
      Run run = new Run(id, visitFactory.apply(folder));
      latest = Optional.of(run);
      Daemons.start("drive-visit", run::run);
    }
    return latest.orElseThrow();
  }

  private void requireRunning() {
    if (stopping || !node.isLive()) {
      throw new CallRefusal(
          Exit.UNAVAILABLE, "the agent has stopped", "start it, and run the command again");
    }
  }

  /** Records how far a visit has got, and brings the health report up to date. */
  private void record(DriveVisit.Ending ending) {
    boolean isFailed = ending.result() == VisitResult.FAILED;
    boolean wasFailed = failure.problem().isPresent();
    failure.record(ending, isFailed && isBaseOutOfReach());
    if (wasFailed != failure.problem().isPresent()) {
      var _ = node.driver().command(new Command.CheckNow());
    }
  }

  private boolean isBaseOutOfReach() {
    try {
      return node.client().query(DriveVisits::isBaseOutOfReach);
    } catch (CallRefusal e) {
      return true; // The node is stopping.
    }
  }

  private static boolean isBaseOutOfReach(SwarmNode core) {
    return core.roster()
        .base()
        .map(Member::author)
        .filter(base -> !base.equals(core.self()))
        .filter(base -> core.board().viewIfReachable(base, core.now().wallMillis()).isEmpty())
        .isPresent();
  }

  List<Reason> problems() {
    return failure.problem().stream().toList();
  }

  synchronized void stop() {
    stopping = true;
    latest.ifPresent(run -> run.visit.stop());
  }
}
