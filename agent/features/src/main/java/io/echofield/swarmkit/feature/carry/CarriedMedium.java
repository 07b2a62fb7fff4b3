package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.driver.NodeDriver;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;

/**
 * Exchanges entries with one removable medium: imports the files of other nodes, and writes the
 * entries that the medium lacks. Not thread-safe.
 */
final class CarriedMedium {
  /**
   * A ledger is settled after this time without a change, so that a burst of entries and the
   * signature over it go into one file.
   */
  static final long SETTLED_MILLIS = 200;

  /** Maximum delay before a ledger that keeps changing is written to the medium. */
  private static final long UNSETTLED_MILLIS_MAX = 10_000;

  /** Maximum delay before a changing ledger is written while a user is waiting. */
  private static final long ASKED_MILLIS_MAX = 2_000;

  /** Initial backoff after a failure; it doubles with each further failure. */
  private static final long FAILED_MILLIS = 10_000;

  private static final long FAILED_MILLIS_MAX = 600_000;

  private static final String STAY = "leave the drive in";

  // Set at construction.
  private final Path place;
  private final BundleDirectory bundles;
  private final NodeDriver driver;
  private final LinkStatusRecorder recorder;

  // State kept between polls.
  private Standing standing;
  private Bytes headsBefore = Bytes.EMPTY;
  private long sameSinceMono;
  private long lackingSinceMono = Long.MAX_VALUE;
  private int failures;
  private long pausedUntilMono = Long.MIN_VALUE;

  CarriedMedium(
      Path place, BundleDirectory bundles, NodeDriver driver, LinkStatusRecorder recorder) {
    this.place = place;
    this.bundles = bundles;
    this.driver = driver;
    this.recorder = recorder;
    this.standing = new Standing(State.CONNECTING, "reading the files at " + place, STAY);
  }

  /**
   * The status shown to users. {@link State#UP} means that the medium had all entries of this node
   * at the last poll.
   */
  record Standing(State state, String reason, String next) {
    void show(LinkStatusRecorder recorder) {
      recorder.enter(state, reason, next);
    }
  }

  /**
   * Synchronises with the medium once and returns its status.
   *
   * @param asked whether a user is waiting; if so, the backoff is skipped and a changing ledger is
   *     written sooner
   */
  Standing visit(MediumFinder.Medium there, boolean asked) {
    if (!asked && LinkThread.monoMillis() < pausedUntilMono) {
      return standing;
    }
    try {
      standing = use(there, asked ? ASKED_MILLIS_MAX : UNSETTLED_MILLIS_MAX);
      failures = 0;
    } catch (IOException | RuntimeException e) {
      standing = failed(place, e);
      bundles.files().forget();
      failures++;
      pausedUntilMono =
          LinkThread.monoMillis() + Backoff.delayMillis(failures, FAILED_MILLIS, FAILED_MILLIS_MAX);
    }
    return standing;
  }

  private Standing use(MediumFinder.Medium there, long unsettledMillisMax) throws IOException {
    if (standing.state() != State.UP) {
      standing.show(recorder);
    }
    long read = bundles.files().take(there.folder());
    if (read > 0) {
      recorder.received(read);
    }
    Held held =
        RunningLedgerSource.answer(
            driver.query(n -> new Held(n.ledger().arrivals(), n.headsHash())));
    if (!bundles.lacks(held.arrivals(), held.heads())) {
      lackingSinceMono = Long.MAX_VALUE;
      return complete();
    } else if (there.readOnly()) {
      return new Standing(
          State.DOWN,
          "the medium at "
              + place
              + " is read-only: its entries were read, but this node cannot write to it",
          "mount it writable");
    }
    Standing writing = new Standing(State.CONNECTING, "writing to " + place, STAY);
    writing.show(recorder);
    if (!isSettled(held.heads(), unsettledMillisMax)) {
      return writing;
    }
    recorder.sent(bundles.leave(there, held.arrivals(), held.heads()));
    lackingSinceMono = Long.MAX_VALUE;
    return complete();
  }

  /** The local ledger's arrival count and the hash of its log heads. */
  private record Held(long arrivals, Bytes heads) {}

  private boolean isSettled(Bytes heads, long unsettledMillisMax) {
    long now = LinkThread.monoMillis();
    lackingSinceMono = Math.min(lackingSinceMono, now);
    if (!heads.equals(headsBefore)) {
      headsBefore = heads;
      sameSinceMono = now;
    }
    return now - sameSinceMono >= SETTLED_MILLIS || now - lackingSinceMono >= unsettledMillisMax;
  }

  private Standing complete() {
    List<BundleIndex.Fault> faults = bundles.files().faults();
    if (faults.isEmpty()) {
      return new Standing(State.UP, "", "");
    }
    BundleIndex.Fault first = faults.get(0);
    String others =
        faults.size() == 1 ? "" : Texts.format("; the same applies to %d more", faults.size() - 1);
    return first.quality() == BundleCache.Quality.REFUSED
        ? new Standing(
            State.UP,
            "%s is ignored: %s%s".formatted(first.file(), first.reason(), others),
            "delete it if it is not needed")
        : new Standing(
            State.UP,
            "%s is damaged: %s%s".formatted(first.file(), first.reason(), others),
            "take the drive to the node that wrote the file, which then writes it again");
  }

  /** Returns the state of a medium that cannot be used, with the reason and what to do. */
  static Standing failed(Path place, Exception e) {
    return new Standing(
        State.DOWN, "cannot use the medium at " + place + ": " + reason(e), next(e));
  }

  private static String reason(Exception e) {
    if (e instanceof AccessDeniedException denied) {
      return "no permission for " + denied.getFile();
    } else if (e instanceof FileSystemException system && system.getReason() != null) {
      return system.getReason();
    }
    return e.getMessage() == null ? e.toString() : e.getMessage();
  }

  private static String next(Exception e) {
    if (e instanceof CallRefusal carry && !carry.next().isEmpty()) {
      return carry.next();
    }
    return e instanceof AccessDeniedException
        ? "allow the user of this agent to write there"
        : "check whether it is full or read-only, or insert it again; the node retries"
            + " automatically";
  }
}
