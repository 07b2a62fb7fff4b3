package io.echofield.swarmkit.feature.carry;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.text.ShellWord;
import io.echofield.swarmkit.feature.FeatureContext;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.StallTimer;
import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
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
  private static final int LAST_LOOKS_MAX = 10;

  // Set at construction.
  private final LinkName name;
  private final Path place;
  private final MediumFinder mounts;
  private final MediaInUse inUse;
  private final Function<Path, CarriedMedium> opener;
  private final StallTimer silence = new StallTimer();
  private final Semaphore wake = new Semaphore(0);
  private final CountDownLatch started = new CountDownLatch(1);
  private final CountDownLatch stopped = new CountDownLatch(1);
  private final Queue<CompletableFuture<Void>> questions = new ConcurrentLinkedQueue<>();

  // Lifecycle state, shared between threads.
  private volatile Thread thread;
  private volatile boolean stopping;
  private volatile boolean finishing;

  // Confined to the link's thread.
  private final Map<Path, CarriedMedium> media = new TreeMap<>();

  /**
   * Creates a link. {@code place} must be absolute and is never created by this class. {@code
   * inUse} is shared by all inboxes of the node.
   */
  InboxLink(
      LinkName name,
      Path place,
      FeatureContext node,
      CarryKeys keys,
      CarryCalls calls,
      MediaInUse inUse) {
    super(new LinkStatusRecorder(name, "inbox", place.toString()));
    this.name = name;
    this.place = place;
    this.inUse = inUse;
    this.mounts = new MediumFinder(place, Path.of("/proc"));
    BundleCache memory = new BundleCache();
    LedgerSource stock = new RunningLedgerSource(node.driver());
    BundleAuthor maker =
        new BundleAuthor(node.signer(), node.swarmId(), node.name().text(), keys::forWriting);
    BundleImporter taker = new BundleImporter(calls, Optional.of(name), this::working);
    this.opener =
        at ->
            new CarriedMedium(
                at,
                new BundleDirectory(maker, stock, taker, memory, keys::encrypts, this::working),
                node.driver(),
                recorder);
  }

  private void working(String doing, long done, long total) {
    silence.answered();
    doubt(); // The state is unknown until the poll ends.
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, LinkLimits.LAN_FRAME_BYTES);
  }

  @Override
  public void start(LinkHello hello, LinkEvents events) {
    away(Optional.empty());
    // Reporting the link as down makes the node count the entries that are pending on it.
    events.down("a carried medium");
    wake.release();
    Thread made = Daemons.thread("link-" + name, this::run);
    thread = made;
    made.start();
    started.countDown();
    Daemons.start("watch-" + name, () -> StallTimer.watch(stopped, this::reportSilence));
  }

  /** Refuses all frames: live messages do not belong on a USB drive. */
  @Override
  public boolean offer(Outgoing outgoing) {
    return false;
  }

  /**
   * Polls the mount point now, even during a backoff. Thread-safe.
   *
   * @return completes when the state shows whether the medium has all entries of this node
   */
  public CompletableFuture<Void> lookNow() {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    questions.add(answered);
    wake.release();
    return answered;
  }

  /** Marks the state as unknown: the medium may lack entries. Thread-safe. */
  public void doubt() {
    if (recorder.state() == State.UP) {
      recorder.enter(State.CONNECTING, "reading the files at " + place, "leave the drive in");
    }
  }

  /**
   * Writes the missing entries to a mounted drive and stops. Call while the node is still running.
   * Waits at most {@code graceMillis} for the link to start, and as long again for the writing.
   */
  public void finish(long graceMillis) {
    finishing = true;
    // The driver thread starts a link a moment after it was added.
    Daemons.await(started, graceMillis);
    end(graceMillis);
  }

  @Override
  public void stop(long graceMillis) {
    end(graceMillis + STOP_MARGIN_MILLIS);
    recorder.stopped();
  }

  private void end(long graceMillis) {
    stopping = true;
    stopped.countDown();
    wake.release();
    Thread running = thread;
    if (running != null) {
      Daemons.awaitEnd(running, graceMillis);
    }
  }

  private void run() {
    List<CompletableFuture<Void>> waiting = new ArrayList<>();
    try {
      while (!stopping) {
        long pauseMillis = waiting.isEmpty() ? POLL_MILLIS : CarriedMedium.SETTLED_MILLIS;
        boolean asked = wake.tryAcquire(pauseMillis, TimeUnit.MILLISECONDS) || !waiting.isEmpty();
        wake.drainPermits();
        for (var each = questions.poll(); each != null; each = questions.poll()) {
          waiting.add(each);
        }
        if (!stopping && visit(asked) != State.CONNECTING) {
          waiting.forEach(each -> each.complete(null));
          waiting.clear();
        }
      }
      // The node signs its last entries a moment later.
      for (int look = 0; finishing && look < LAST_LOOKS_MAX; look++) {
        finishing = visit(true) == State.CONNECTING;
        TimeUnit.MILLISECONDS.sleep(finishing ? CarriedMedium.SETTLED_MILLIS : 0);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt(); // Restore the flag and let the thread end.
    }
  }

  private void reportSilence() {
    long silentMillis = silence.look();
    if (silentMillis >= StallTimer.SILENT_MILLIS_MAX) {
      recorder.enter(
          State.DOWN,
          place + " has not answered for " + silentMillis / 1_000 + " s",
          "remove the drive and insert it again; the node keeps working meanwhile");
    }
  }

  /** Polls all mounted media once. {@code asked} is true if a user is waiting. */
  private State visit(boolean asked) {
    silence.begin();
    try {
      List<MediumFinder.Medium> there = own(mounts.look());
      media.keySet().retainAll(there.stream().map(MediumFinder.Medium::place).toList());
      Optional<CarriedMedium.Standing> worst = Optional.empty();
      for (MediumFinder.Medium each : there) {
        CarriedMedium medium = media.computeIfAbsent(each.place(), opener);
        CarriedMedium.Standing standing = medium.visit(each, asked);
        if (worst.filter(other -> rank(other) >= rank(standing)).isEmpty()) {
          worst = Optional.of(standing);
        }
      }
      worst.ifPresent(this::enter);
    } catch (IOException | RuntimeException e) {
      enter(CarriedMedium.failed(place, e));
    } finally {
      silence.end();
    }
    return recorder.state();
  }

  /** Returns the severity of a status. With several media, the link shows the most severe one. */
  private static int rank(CarriedMedium.Standing standing) {
    return switch (standing.state()) {
      case DOWN -> 3;
      case CONNECTING -> 2;
      case UP -> standing.reason().isEmpty() ? 0 : 1;
      case AWAY -> 0;
    };
  }

  /** Reserves and returns the media that no other inbox is using. */
  private List<MediumFinder.Medium> own(List<MediumFinder.Medium> there) throws IOException {
    Map<Object, MediumFinder.Medium> found = new LinkedHashMap<>();
    for (MediumFinder.Medium each : there) {
      found.put(each.identity(), each);
    }
    inUse.keepOnly(name, found.keySet());
    List<MediumFinder.Medium> own = new ArrayList<>();
    Optional<LinkName> other = Optional.empty();
    for (Map.Entry<Object, MediumFinder.Medium> each : found.entrySet()) {
      Optional<LinkName> user = inUse.take(each.getKey(), name);
      if (user.isEmpty()) {
        own.add(each.getValue());
      } else {
        other = user;
      }
    }
    if (own.isEmpty()) {
      away(other);
    }
    return own;
  }

  private void away(Optional<LinkName> other) {
    if (other.isPresent()) {
      String reason = "the link %s already uses the medium at %s".formatted(other.get(), place);
      enter(new CarriedMedium.Standing(State.AWAY, reason, "echofield link remove " + name));
    } else {
      String next =
          "mount a USB drive there; to use the folder as it is: mkdir "
              + ShellWord.of(place.resolve(MediumFinder.FOLDER));
      enter(new CarriedMedium.Standing(State.AWAY, "nothing is mounted at " + place, next));
    }
  }

  private void enter(CarriedMedium.Standing standing) {
    LinkStatus before = recorder.status();
    if (before.state() != standing.state() || !before.reason().equals(standing.reason())) {
      String state = standing.state().name().toLowerCase(Locale.ROOT);
      LOG.info("link={} state={} place={} reason=\"{}\"", name, state, place, standing.reason());
    }
    standing.show(recorder);
  }
}
