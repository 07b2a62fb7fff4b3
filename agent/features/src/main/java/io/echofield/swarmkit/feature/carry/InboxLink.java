package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.feature.carry.bundle.BundleAuthor;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache;
import io.echofield.swarmkit.feature.carry.bundle.BundleDirectory;
import io.echofield.swarmkit.feature.carry.bundle.BundleImporter;
import io.echofield.swarmkit.feature.carry.bundle.LedgerSource;
import io.echofield.swarmkit.feature.carry.bundle.MediumFinder;
import io.echofield.swarmkit.feature.carry.bundle.RunningLedgerSource;
import io.echofield.swarmkit.feature.carry.drive.CarriedMedium;
import io.echofield.swarmkit.feature.carry.drive.MountedDrive;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.StallTimer;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link over USB drives that users carry from node to node. While one is mounted, a dedicated
 * thread imports the files of other nodes and writes the entries that the drive lacks.
 *
 * <p>The core sends nothing over this link, since a drive cannot answer. Entries count as confirmed
 * if the files of other nodes show that they have them.
 */
public final class InboxLink extends RecordingLink {
  private static final Logger LOG = LoggerFactory.getLogger(InboxLink.class);

  /** Interval between polls of the mount point. */
  static final long POLL_MILLIS = 1_000;

  private static final long STOP_MARGIN_MILLIS = 500;

  /**
   * Maximum number of polls during shutdown. Together they last long enough for the node to sign
   * its last entries.
   */
  private static final int FINAL_POLLS_MAX = 10;

  // Set at construction.
  private final LinkName name;
  private final Path mountPoint;
  private final MediumFinder mounts;
  private final MediaInUse inUse;
  private final Function<Path, CarriedMedium> mediumFactory;
  private final StallTimer stallTimer = new StallTimer();
  private final Semaphore wakeSignal = new Semaphore(0);
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Queue<PollRequest> pollRequests = new ConcurrentLinkedQueue<>();

  // Lifecycle state, shared between threads.
  private volatile Thread thread;
  private volatile boolean stopping;
  private volatile boolean finishing;
  private volatile long finishEndMillis;
  private volatile long silentMillis;
  private volatile long delayMillis;
  private volatile CarriedMedium.Status latest = new CarriedMedium.Status(State.AWAY, "", "");
  private volatile CarriedMedium.Status answered = latest;

  // Confined to the link's thread.
  private final Map<Path, CarriedMedium> media = new TreeMap<>();

  private record PollRequest(CompletableFuture<Void> answered, long settleMillisMax) {}

  /**
   * Creates a link. {@code mountPoint} must be absolute and is never created by this class. {@code
   * inUse} is shared by all inboxes of the node.
   */
  InboxLink(
      LinkName name,
      Path mountPoint,
      FeatureContext node,
      CarryKeys keys,
      CarryCalls calls,
      MediaInUse inUse,
      ParcelFeature parcels) {
    super(new LinkStatusRecorder(name, "inbox", mountPoint.toString()));
    this.name = name;
    this.mountPoint = mountPoint;
    this.inUse = inUse;
    this.mounts = new MediumFinder(mountPoint, Path.of("/proc"));
    BundleCache cache = new BundleCache();
    LedgerSource ledger = new RunningLedgerSource(node.driver());
    BundleAuthor author =
        new BundleAuthor(node.signer(), node.swarmId(), node.name().text(), keys::currentKey);
    BundleImporter importer = new BundleImporter(calls, Optional.of(name), this::onProgress);
    this.mediumFactory =
        at ->
            new CarriedMedium(
                at,
                new BundleDirectory(
                    author, ledger, importer, cache, keys::isEncryptionEnabled, this::onProgress),
                node.driver(),
                recorder,
                medium -> parcels.stopOf(new MountedDrive(medium, this::onParcelProgress)));
  }

  private void onParcelProgress() throws InterruptedIOException {
    if (stopping && (!finishing || LinkThread.monoMillis() > finishEndMillis)) {
      throw new InterruptedIOException("the node is stopping");
    }
    stallTimer.recordProgress();
    recorder.setState(
        State.CONNECTING, "copying files at " + mountPoint, CarriedMedium.KEEP_INSERTED_ADVICE);
  }

  private void onProgress(String activity, long done, long total) {
    stallTimer.recordProgress();
    markUnknown(); // The state is unknown until the poll ends.
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, LinkLimits.LAN_FRAME_BYTES);
  }

  @Override
  public void start(LinkHello hello, LinkEvents events) {
    reportNoMedium(Optional.empty());
    // Reporting the link as down makes the node count the entries that are pending on it.
    events.down("a carried medium");
    wakeSignal.release();
    Thread made = Daemons.thread("link-" + name, this::run);
    thread = made;
    made.start();
    started.countDown();
    Daemons.start("watch-" + name, () -> StallTimer.watch(stopped, this::reportStall));
  }

  /** Refuses all frames: live messages do not belong on a USB drive. */
  @Override
  public boolean offer(Outgoing outgoing) {
    return false;
  }

  /**
   * Polls the mount point now, even during a backoff. Thread-safe.
   *
   * @param settleMillisMax the longest wait for files that are settling now; 0 for none
   * @return a future that completes once the link state reflects whether the medium has all of this
   *     node's entries
   */
  public CompletableFuture<Void> pollNow(long settleMillisMax) {
    PollRequest request = new PollRequest(new CompletableFuture<>(), settleMillisMax);
    pollRequests.add(request);
    wakeSignal.release();
    return request.answered();
  }

  /** Whether some files did not fit onto a medium at the last poll. Thread-safe. */
  boolean isFull() {
    return latest.full();
  }

  /** Returns the status with which {@link #pollNow} was last answered. Thread-safe. */
  CarriedMedium.Status answeredStatus() {
    return answered;
  }

  /** Returns how long the link has been waiting for a medium to answer. Thread-safe. */
  long silentMillis() {
    return silentMillis;
  }

  /** Returns how long {@link #pollNow} has been kept waiting between polls. Thread-safe. */
  long delayMillis() {
    return delayMillis;
  }

  /** Marks the state as unknown: the medium may lack entries. Thread-safe. */
  public void markUnknown() {
    if (recorder.state() == State.UP) {
      recorder.setState(
          State.CONNECTING, "reading the files at " + mountPoint, "do not remove the drive");
    }
  }

  /**
   * Writes the missing entries to a mounted drive and stops. Call while the node is still running.
   * Waits at most {@code graceMillis} for the link to start, and as long again for the writing.
   */
  public void finish(long graceMillis) {
    finishEndMillis = LinkThread.monoMillis() + graceMillis / 2;
    finishing = true;
    // The driver thread starts a link a moment after it was added.
    Daemons.await(started, graceMillis);
    stopThread(graceMillis);
  }

  @Override
  public void stop(long graceMillis) {
    stopThread(graceMillis + STOP_MARGIN_MILLIS);
    recorder.markStopped();
  }

  private void stopThread(long graceMillis) {
    stopping = true;
    stopped.countDown();
    wakeSignal.release();
    Thread running = thread;
    // Waiting for a hung drive would only delay its unmounting, which frees the thread.
    if (running != null && silentMillis < StallTimer.STALL_MILLIS_MAX) {
      Daemons.awaitEnd(running, graceMillis);
    }
  }

  private void run() {
    List<CompletableFuture<Void>> waiting = new ArrayList<>();
    long delayed = 0;
    try {
      while (!stopping) {
        long pauseMillis = waiting.isEmpty() ? POLL_MILLIS : CarriedMedium.SETTLED_MILLIS;
        boolean userWaiting =
            wakeSignal.tryAcquire(pauseMillis, TimeUnit.MILLISECONDS) || !waiting.isEmpty();
        wakeSignal.drainPermits();
        long settleMillisMax = 0;
        for (var each = pollRequests.poll(); each != null; each = pollRequests.poll()) {
          waiting.add(each.answered());
          settleMillisMax = Math.max(settleMillisMax, each.settleMillisMax());
          media.values().forEach(CarriedMedium::checkAgain);
        }
        if (!stopping && pollMedia(userWaiting, settleMillisMax) != State.CONNECTING) {
          answered = waiting.isEmpty() ? answered : latest;
          waiting.forEach(each -> each.complete(null));
          waiting.clear();
        }
        delayed = waiting.isEmpty() ? 0 : delayed + pauseMillis;
        delayMillis = delayed;
      }
      // The node signs its last entries a moment later.
      for (int attempt = 0; finishing && attempt < FINAL_POLLS_MAX; attempt++) {
        finishing = pollMedia(true, 0) == State.CONNECTING;
        TimeUnit.MILLISECONDS.sleep(finishing ? CarriedMedium.SETTLED_MILLIS : 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // Restore the flag and let the thread end.
    }
  }

  private void reportStall() {
    silentMillis = stallTimer.check();
    if (silentMillis >= StallTimer.STALL_MILLIS_MAX) {
      recorder.setState(
          State.DOWN,
          mountPoint + " has not answered for " + silentMillis / 1_000 + " s",
          "remove the drive and insert it again");
    }
  }

  /** Polls all mounted media once. {@code userWaiting} is true if a user is waiting. */
  private State pollMedia(boolean userWaiting, long settleMillisMax) {
    stallTimer.begin();
    try {
      List<MediumFinder.Medium> mounted = reserveMedia(mounts.findMedia());
      media.keySet().retainAll(mounted.stream().map(MediumFinder.Medium::mountPoint).toList());
      Optional<CarriedMedium.Status> worst = Optional.empty();
      for (MediumFinder.Medium each : mounted) {
        CarriedMedium medium = media.computeIfAbsent(each.mountPoint(), mediumFactory);
        if (settleMillisMax > 0) {
          medium.awaitSettling(settleMillisMax);
        }
        CarriedMedium.Status status = medium.poll(each, userWaiting);
        if (worst.filter(other -> severity(other) >= severity(status)).isEmpty()) {
          worst = Optional.of(status);
        }
      }
      worst.ifPresent(this::setStatus);
    } catch (IOException | RuntimeException e) {
      setStatus(CarriedMedium.failureStatus(mountPoint, e));
    } finally {
      stallTimer.end();
    }
    return recorder.state();
  }

  /** Returns the severity of a status. With several media, the link shows the most severe one. */
  private static int severity(CarriedMedium.Status status) {
    return switch (status.state()) {
      case DOWN -> 4;
      case CONNECTING -> 3;
      case UP -> (status.reason().isEmpty() ? 0 : 1) + (status.full() ? 1 : 0);
      case AWAY -> 0;
    };
  }

  /** Reserves and returns the media that no other inbox is using. */
  private List<MediumFinder.Medium> reserveMedia(List<MediumFinder.Medium> mounted) {
    Map<Object, MediumFinder.Medium> found = new LinkedHashMap<>();
    for (MediumFinder.Medium each : mounted) {
      found.put(each.identity(), each);
    }
    inUse.keepOnly(name, found.keySet());
    List<MediumFinder.Medium> own = new ArrayList<>();
    Optional<LinkName> other = Optional.empty();
    for (Map.Entry<Object, MediumFinder.Medium> each : found.entrySet()) {
      Optional<LinkName> user = inUse.reserve(each.getKey(), name);
      if (user.isEmpty()) {
        own.add(each.getValue());
      } else {
        other = user;
      }
    }
    if (own.isEmpty()) {
      reportNoMedium(other);
    }
    return own;
  }

  private void reportNoMedium(Optional<LinkName> other) {
    if (other.isPresent()) {
      String reason =
          "the link %s already uses the medium at %s".formatted(other.get(), mountPoint);
      setStatus(new CarriedMedium.Status(State.AWAY, reason, "echofield link remove " + name));
    } else {
      String next =
          "mount a USB drive there; to use the folder as it is: mkdir "
              + ShellWord.of(mountPoint.resolve(MediumFinder.FOLDER));
      setStatus(new CarriedMedium.Status(State.AWAY, "nothing is mounted at " + mountPoint, next));
    }
  }

  private void setStatus(CarriedMedium.Status status) {
    LinkStatus before = recorder.status();
    if (before.state() != status.state() || !before.reason().equals(status.reason())) {
      String state = status.state().name().toLowerCase(Locale.ROOT);
      LOG.info("link={} state={} place={} reason=\"{}\"", name, state, mountPoint, status.reason());
    }
    latest = status;
    status.reportTo(recorder);
  }
}
