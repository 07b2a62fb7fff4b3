package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.feature.carry.bundle.BundleCache;
import io.echofield.swarmkit.feature.carry.bundle.BundleDirectory;
import io.echofield.swarmkit.feature.carry.bundle.BundleIndex;
import io.echofield.swarmkit.feature.carry.bundle.MediumFinder;
import io.echofield.swarmkit.feature.carry.bundle.RunningLedgerSource;
import io.echofield.swarmkit.feature.carry.parcel.CarrierStop;
import io.echofield.swarmkit.feature.carry.parcel.StopResult;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.MountTable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Exchanges entries and parcels with one removable medium: reads what other nodes have left, and
 * writes what the medium lacks. Not thread-safe.
 */
public final class CarriedMedium {
  /**
   * A ledger is settled after this time without a change, so that a burst of entries and the
   * signature over it go into one file.
   */
  public static final long SETTLED_MILLIS = 200;

  /** Maximum delay before a ledger that keeps changing is written to the medium. */
  private static final long UNSETTLED_MILLIS_MAX = 10_000;

  /** Maximum delay before a changing ledger is written while a user is waiting. */
  private static final long INTERACTIVE_DELAY_MILLIS_MAX = 2_000;

  /** Initial backoff after a failure; it doubles with each further failure. */
  private static final long BACKOFF_MILLIS_MIN = 10_000;

  private static final long BACKOFF_MILLIS_MAX = 600_000;

  public static final String KEEP_INSERTED_ADVICE = "do not remove the drive";

  // Set at construction.
  private final Path mountPoint;
  private final BundleDirectory bundles;
  private final NodeDriver driver;
  private final LinkStatusRecorder recorder;
  private final Function<MediumFinder.Medium, Optional<CarrierStop>> stopFactory;

  // State kept between polls.
  private Status status;
  private Optional<CarrierStop> stop = Optional.empty();
  private OptionalLong settleMillisMax = OptionalLong.empty();
  private Bytes previousHeads = Bytes.EMPTY;
  private long unchangedSinceMono;
  private long outdatedSinceMono = Long.MAX_VALUE;
  private int failures;
  private long pausedUntilMono = Long.MIN_VALUE;

  public CarriedMedium(
      Path mountPoint,
      BundleDirectory bundles,
      NodeDriver driver,
      LinkStatusRecorder recorder,
      Function<MediumFinder.Medium, Optional<CarrierStop>> stopFactory) {
    this.mountPoint = mountPoint;
    this.bundles = bundles;
    this.driver = driver;
    this.recorder = recorder;
    this.stopFactory = stopFactory;
    this.status =
        new Status(State.CONNECTING, "reading the files at " + mountPoint, KEEP_INSERTED_ADVICE);
  }

  /**
   * The status shown to users. {@link State#UP} means that the medium had all entries of this node
   * at the last poll.
   *
   * @param full whether some files did not fit
   */
  public record Status(State state, String reason, String next, boolean full) {
    public Status(State state, String reason, String next) {
      this(state, reason, next, false);
    }

    public void reportTo(LinkStatusRecorder recorder) {
      recorder.setState(state, reason, next);
    }
  }

  /**
   * Synchronises with the medium once and returns its status.
   *
   * @param userWaiting whether a user is waiting; if so, the backoff is skipped and a changing
   *     ledger is written sooner
   */
  public Status poll(MediumFinder.Medium medium, boolean userWaiting) {
    if (!userWaiting && LinkThread.monoMillis() < pausedUntilMono) {
      return status;
    }
    try {
      status = exchange(medium, userWaiting);
      failures = 0;
    } catch (IOException | RuntimeException e) {
      status = failureStatus(mountPoint, e);
      bundles.files().clear();
      stop = Optional.empty();
      failures++;
      pausedUntilMono =
          LinkThread.monoMillis()
              + Backoff.delayMillis(failures, BACKOFF_MILLIS_MIN, BACKOFF_MILLIS_MAX);
    }
    return status;
  }

  /** Makes the next poll look at all parcels again, because a user has asked. */
  public void checkAgain() {
    stop.ifPresent(CarrierStop::checkAgain);
  }

  /** See {@link CarrierStop#awaitSettling}. */
  public void awaitSettling(long millisMax) {
    settleMillisMax = OptionalLong.of(millisMax);
  }

  /**
   * Entries are read before parcels, which need their keys and tasks, and written before them,
   * because they matter more.
   */
  private Status exchange(MediumFinder.Medium medium, boolean userWaiting) throws IOException {
    if (status.state() != State.UP) {
      status.reportTo(recorder);
    }
    medium.requireAccess();
    long read = bundles.files().importFrom(medium.folder());
    if (read > 0) {
      recorder.recordReceived(read);
    }
    long delayMillisMax = userWaiting ? INTERACTIVE_DELAY_MILLIS_MAX : UNSETTLED_MILLIS_MAX;
    stop = stop.or(() -> stopFactory.apply(medium));
    if (stop.isEmpty()) {
      return writeEntries(medium, delayMillisMax);
    }
    if (read > 0) {
      stop.get().checkAgain();
    }
    settleMillisMax.ifPresent(stop.get()::awaitSettling);
    settleMillisMax = OptionalLong.empty();
    StopResult unloaded = stop.get().unload();
    Status entries = writeEntries(medium, delayMillisMax);
    if (entries.state() != State.UP) {
      return entries;
    }
    StopResult loaded = stop.get().load();
    return medium.readOnly() && !loaded.notFitting().isEmpty()
        ? readOnlyStatus()
        : ParcelStatus.of(unloaded, loaded, stop.get().settling()).orElse(entries);
  }

  private Status readOnlyStatus() {
    return new Status(
        State.DOWN,
        "the medium at "
            + mountPoint
            + " is read-only: its entries were read, but this node cannot write to it",
        "mount it writable");
  }

  private Status writeEntries(MediumFinder.Medium medium, long unsettledMillisMax)
      throws IOException {
    LedgerState ledger =
        RunningLedgerSource.await(
            driver.query(n -> new LedgerState(n.ledger().arrivals(), n.headsHash())));
    if (!bundles.needsUpdate(ledger.arrivals(), ledger.heads())) {
      outdatedSinceMono = Long.MAX_VALUE;
      return upToDateStatus();
    } else if (medium.readOnly()) {
      return readOnlyStatus();
    }
    Status writing = new Status(State.CONNECTING, "writing to " + mountPoint, KEEP_INSERTED_ADVICE);
    writing.reportTo(recorder);
    if (!isSettled(ledger.heads(), unsettledMillisMax)) {
      return writing;
    }
    recorder.recordSent(bundles.writeMissing(medium, ledger.arrivals(), ledger.heads()));
    outdatedSinceMono = Long.MAX_VALUE;
    return upToDateStatus();
  }

  /** The local ledger's arrival count and the hash of its log heads. */
  private record LedgerState(long arrivals, Bytes heads) {}

  private boolean isSettled(Bytes heads, long unsettledMillisMax) {
    long now = LinkThread.monoMillis();
    outdatedSinceMono = Math.min(outdatedSinceMono, now);
    if (!heads.equals(previousHeads)) {
      previousHeads = heads;
      unchangedSinceMono = now;
    }
    return now - unchangedSinceMono >= SETTLED_MILLIS
        || now - outdatedSinceMono >= unsettledMillisMax;
  }

  private Status upToDateStatus() {
    List<BundleIndex.FileError> faults = bundles.files().errors();
    if (faults.isEmpty()) {
      return new Status(State.UP, "", "");
    }
    BundleIndex.FileError first = faults.getFirst();
    String others =
        faults.size() == 1 ? "" : Texts.format("; the same applies to %d more", faults.size() - 1);
    return first.quality() == BundleCache.Quality.REFUSED
        ? new Status(
            State.UP,
            "%s is ignored: %s%s".formatted(first.file(), first.reason(), others),
            "delete it if it is not needed")
        : new Status(
            State.UP,
            "%s is damaged: %s%s".formatted(first.file(), first.reason(), others),
            "take the drive to the node that wrote the file, which then writes it again");
  }

  /** Returns the state of a medium that cannot be used, with the reason and what to do. */
  public static Status failureStatus(Path mountPoint, Exception e) {
    return new Status(
        State.DOWN,
        "cannot use the medium at " + mountPoint + ": " + reason(e),
        next(mountPoint, e));
  }

  private static String reason(Exception e) {
    if (e instanceof AccessDeniedException denied) {
      return "no permission for " + denied.getFile();
    } else if (e instanceof FileSystemException system && system.getReason() != null) {
      return system.getReason();
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  private static String next(Path mountPoint, Exception e) {
    if (e instanceof CallRefusal carry && !carry.next().isEmpty()) {
      return carry.next();
    }
    return e instanceof AccessDeniedException
        ? AccessAdvice.of(mountPoint, MountTable.current(Path.of("/proc")), ThisUser.name())
        : "check whether it is full or read-only, or insert it again; the node retries"
            + " automatically";
  }
}
