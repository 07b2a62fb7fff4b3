package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.node.SwarmNode;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.carry.bundle.BundleImporter;
import io.echofield.swarmkit.feature.carry.bundle.MediumFinder;
import io.echofield.swarmkit.feature.carry.bundle.MemberBundles;
import io.echofield.swarmkit.feature.carry.drive.CarriedMedium;
import io.echofield.swarmkit.feature.carry.drive.VisitResult;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FileErrors;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fills one drive that a visitor has plugged in. Its link exists only meanwhile, so that a machine
 * without a drive polls nothing. One thread calls {@link #run}; any may call {@link #stop}.
 */
final class DriveVisit {
  private static final Logger LOG = LoggerFactory.getLogger(DriveVisit.class);

  private static final long LOOK_MILLIS = 1_000;

  /** A source may take days to settle, but a visitor is waiting. */
  private static final long SETTLE_MILLIS_MAX = TimeUnit.MINUTES.toMillis(10);

  /** Longest wait for running actions, whose results would otherwise need another journey. */
  private static final long ACTION_MILLIS_MAX = TimeUnit.MINUTES.toMillis(5);

  /** The node needs a moment to start the tasks that the drive has brought. */
  private static final int IDLE_LOOKS_MIN = 3;

  /**
   * A carrier gets a new health report at most every 5 s. With the old one, a filled drive would
   * tell the base that the last drive was not filled.
   */
  private static final int NEW_REPORT_LOOKS_MIN = 6;

  /** The visit fails when its link has waited this long, not counting the copying. */
  private static final long DELAY_MILLIS_MAX = TimeUnit.MINUTES.toMillis(20);

  private static final String CHECK_ADVICE = "check the drive on a computer, or use another one";
  private static final String RETRY_ADVICE = "plug the drive in again, or use another one";

  private final FeatureContext node;
  private final CarryKeys keys;
  private final CarryCalls calls;
  private final Inboxes inboxes;
  private final Path mountPoint;
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final DriveAccess access = new DriveAccess(LOOK_MILLIS, () -> pause(0));

  /** How a visit has ended; the reason and the advice may be empty. */
  record Ending(VisitResult result, String reason, String next) {
    static final Ending NOT_YET = new Ending(VisitResult.COPYING, "", "");

    static Ending failed(String reason, String next) {
      return new Ending(VisitResult.FAILED, reason, next);
    }
  }

  DriveVisit(
      FeatureContext node, CarryKeys keys, CarryCalls calls, Inboxes inboxes, Path mountPoint) {
    this.node = node;
    this.keys = keys;
    this.calls = calls;
    this.inboxes = inboxes;
    this.mountPoint = mountPoint;
  }

  void stop() {
    stopped.countDown();
  }

  /**
   * Blocks until the drive can be unmounted, or the node stops.
   *
   * @param onFilled called once the drive has proved to work, before it gets its last health report
   */
  Ending run(Consumer<Ending> onFilled) {
    try {
      Optional<MediumFinder.Medium> medium = access.call(this::findMedium);
      if (medium.isEmpty()) {
        return Ending.failed("it could not be mounted", CHECK_ADVICE);
      } else if (node.swarmTitle().isEmpty()) {
        return Ending.failed(
            "an open swarm cannot tell its drives from a stranger's",
            "join a closed swarm, or mount the drive and type: echofield sync inbox DIR");
      } else if (!keys.isEncryptionEnabled() && !access.call(() -> hasMemberBundle(medium.get()))) {
        return Ending.failed(
            "it has no bundle that a member has signed",
            "if it is yours, mount it on a member and type: echofield sync export DIR/first.bundle");
      }
      leaveText(medium.get(), VisitResult.COPYING);
      Ending ending = fill(onFilled);
      leaveText(medium.get(), ending.result());
      return ending;
    } catch (InterruptedIOException e) {
      return Ending.NOT_YET;
    } catch (DriveAccess.HungException e) {
      return Ending.failed(e.getMessage(), RETRY_ADVICE);
    } catch (IOException | RuntimeException e) {
      CarriedMedium.Status failure = CarriedMedium.failureStatus(mountPoint, e);
      return Ending.failed(failure.reason(), failure.next());
    }
  }

  private Optional<MediumFinder.Medium> findMedium() throws IOException {
    for (MediumFinder.Medium medium : new MediumFinder(mountPoint, Path.of("/proc")).findMedia()) {
      medium.requireAccess();
      if (medium.mountPoint().equals(mountPoint.toRealPath())) {
        return Optional.of(medium);
      }
    }
    return Optional.empty();
  }

  private boolean hasMemberBundle(MediumFinder.Medium medium) throws IOException {
    return MemberBundles.existOn(
        medium,
        new BundleImporter(
            calls, Optional.empty(), (activity, done, total) -> access.onProgress()));
  }

  /** Only a hang ends the visit: a full or read-only drive can still be read. */
  private void leaveText(MediumFinder.Medium medium, VisitResult result)
      throws DriveAccess.HungException {
    try {
      var _ =
          access.call(() -> {
            boolean isMounted = medium.contains(medium.mountPoint());
            if (isMounted) {
              result.writeTo(medium.mountPoint(), node.name(), Instant.now());
            }
            return isMounted;
          });
    } catch (DriveAccess.HungException e) {
      throw e;
    } catch (IOException e) {
      LOG.warn("drive={} text=failed reason=\"{}\"", mountPoint, FileErrors.of(e));
    }
  }

  private Ending fill(Consumer<Ending> onFilled) throws IOException {
    LinkName name =
        LinkName.unused(
            "plugged-drive",
            taken -> node.driver().links().stream().anyMatch(link -> link.name().equals(taken)));
    InboxLink link = inboxes.addTemporary(name, mountPoint);
    try {
      Ending ending = poll(link, SETTLE_MILLIS_MAX);
      if (ending.result() == VisitResult.FAILED) {
        return ending;
      }
      boolean reportedFailure = node.client().query(DriveVisit::reportsFailure);
      onFilled.accept(ending);
      awaitActions(link, reportedFailure ? NEW_REPORT_LOOKS_MIN : IDLE_LOOKS_MIN);
      Ending last = poll(link, 0);
      // Only the first poll names the files that keep changing.
      return last.result() == ending.result() && last.reason().isEmpty() ? ending : last;
    } finally {
      inboxes.remove(link);
    }
  }

  private Ending poll(InboxLink link, long settleMillisMax) throws IOException {
    Future<Void> answered = link.pollNow(settleMillisMax);
    while (!answered.isDone() && link.delayMillis() < DELAY_MILLIS_MAX) {
      access.requireAnswer(link.silentMillis());
      pause(CarriedMedium.SETTLED_MILLIS);
    }
    if (!answered.isDone()) {
      return Ending.failed(link.status().reason(), RETRY_ADVICE);
    }
    // The link's own state may already be that of its next poll.
    CarriedMedium.Status status = link.answeredStatus();
    return switch (status.state()) {
      case UP ->
          new Ending(
              status.full() ? VisitResult.FULL : VisitResult.DONE, status.reason(), status.next());
      case AWAY -> Ending.failed("it was removed too early", "plug it in again");
      case DOWN, CONNECTING -> Ending.failed(status.reason(), CHECK_ADVICE);
    };
  }

  private void awaitActions(InboxLink link, int idleLooksMin) throws IOException {
    long endMillis = LinkThread.monoMillis() + ACTION_MILLIS_MAX;
    int idleLooks = 0;
    while (idleLooks < idleLooksMin
        && LinkThread.monoMillis() < endMillis
        && link.status().state() != LinkStatus.State.AWAY) {
      access.requireAnswer(link.silentMillis());
      pause(LOOK_MILLIS);
      idleLooks +=
          node.client().query(core -> core.hasActiveWork() || reportsFailure(core)) ? 0 : 1;
    }
  }

  private static boolean reportsFailure(SwarmNode core) {
    return core.report().filter(own -> own.readings().contains(DriveFailure.READING)).isPresent();
  }

  private void pause(long millis) throws InterruptedIOException {
    Daemons.await(stopped, millis);
    if (stopped.getCount() == 0) {
      throw new InterruptedIOException("the node is stopping");
    }
  }
}
