package io.echofield.swarmkit.link.drop;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.RefusedFiles;
import io.echofield.swarmkit.link.StallTimer;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.machine.FolderRemoval;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link through a folder that nodes share.
 *
 * <p>Each node writes its own folder and reads those of the others. The nodes need not run at the
 * same time or on the same machine: the folder may be on a USB drive. One thread writes the
 * payloads offered within {@value #BATCH_DELAY_MILLIS} ms and reads the others' files once per poll
 * interval, until {@link #stop}. A watchdog thread detects when that I/O hangs. The link accepts
 * retained payloads at any time, and others while it is up.
 */
public final class DropLink extends RecordingLink {
  private static final Logger log = LoggerFactory.getLogger(DropLink.class);

  static final int BURST_BYTES = PendingPayloads.BYTES_MAX / 4;

  /** Delay during which payloads offered in quick succession are batched into one file. */
  static final long BATCH_DELAY_MILLIS = 20;

  /** Retry delay after the node's inbox was full. */
  private static final long INBOX_FULL_RETRY_MILLIS = 200;

  private static final long STOP_MARGIN_MILLIS = 500;

  // Set at construction.
  private final DropLinkSettings settings;
  private final Path root;
  private final Author key;
  private final Function<Bytes, Optional<Author>> senderOf;
  private final PendingPayloads pending = new PendingPayloads();
  private final LinkThread thread;
  private final StallTimer stallTimer = new StallTimer();
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Guards transitions between up and down. Never held during file I/O. */
  private final Object stateLock = new Object();

  // Set by start().
  private volatile LinkEvents events;
  private LinkHello hello;

  // Mutable state that is shared between threads.
  private volatile boolean up;
  private final AtomicBoolean eraseRequested = new AtomicBoolean();
  private volatile List<TailFilter> tailFilters = List.of();

  // Guarded by this, so that only one thread at a time accesses the folder.
  private final Volume volume;
  private FolderChoice folderChoice;

  @GuardedBy("this")
  private Optional<NodeId> folderName = Optional.empty();

  private OwnFolder ownFolder;

  @GuardedBy("this")
  private PeerFolders peers;

  private List<TailFilter> appliedTailFilters = List.of();

  @GuardedBy("this")
  private boolean initialScan; // Whether the first scan since the link came up is still incomplete.

  private final RefusedFiles refusals = new RefusedFiles();
  private String lastRefusal = "";
  private String firstRefusal = ""; // The first file rejected since rejections were last logged.

  /**
   * Creates a link that uses another folder if a node with the same name already writes to the
   * default one.
   *
   * @param key this node's key
   * @param senderOf extracts the sender's key from a frame; must accept any bytes and be
   *     thread-safe
   */
  public DropLink(
      DropLinkSettings settings, Author key, Function<Bytes, Optional<Author>> senderOf) {
    super(new LinkStatusRecorder(settings.name(), "drop", settings.folder().toString()));
    this.settings = settings;
    this.key = key;
    this.senderOf = senderOf;
    this.root = settings.folder().resolve(settings.root());
    this.volume = new Volume(settings.folder(), root, new FolderDisk(settings.folder()));
    this.thread = new LinkThread(recorder);
  }

  /** Deletes the folder of a node that will not use this name again. Its link must be stopped. */
  public static void remove(DropLinkSettings settings, NodeId node) throws IOException {
    Path folder = settings.folder().resolve(settings.root()).resolve(node.text());
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      FolderRemoval.remove(folder);
    }
  }

  /** Deletes the folder that a node wrote under its former key. The link must be stopped. */
  public static void removeOwn(
      DropLinkSettings settings,
      NodeId node,
      Author key,
      Function<Bytes, Optional<Author>> senderOf)
      throws IOException {
    Path root = settings.folder().resolve(settings.root());
    remove(
        settings, new FolderChoice(root, node, key, senderOf).choose(System.currentTimeMillis()));
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(
        LinkLimits.LAN_FRAME_BYTES, true, BURST_BYTES, LinkLimits.Medium.FOLDER, 0);
  }

  /**
   * {@inheritDoc}
   *
   * <p>Every tail segment is delivered once anyway. This delivers matching ones again, for a node
   * that could not store them the first time.
   */
  @Override
  public void readTails(List<TailFilter> filters) {
    tailFilters = filters;
  }

  @Override
  public void start(LinkHello self, LinkEvents listener) {
    hello = self;
    folderChoice = new FolderChoice(root, self.node(), key, senderOf);
    events = listener;
    thread.start(this::run);
    Daemons.start("watch-" + name(), () -> StallTimer.watch(stopped, this::checkForStall));
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    Channel channel = outgoing.channel();
    if (thread.isStopping() || !(channel.retained() || up)) {
      return false;
    }
    if (!outgoing.fits(LinkLimits.LAN_FRAME_BYTES)) {
      recorder.recordRefused(1);
      return false;
    }
    boolean taken =
        channel.retained()
            ? pending.offer(new RetainedSlot(channel, outgoing.slot()), outgoing.payload())
            : pending.offer(new FrameFile.Frame(channel, outgoing.payload()));
    thread.wake();
    return taken;
  }

  @Override
  public void erase(Channel channel, int slot) {
    if (channel.retained()) {
      var _ = pending.offer(new RetainedSlot(channel, slot), Bytes.EMPTY);
    } else {
      eraseRequested.set(true);
    }
    thread.wake();
  }

  /**
   * Writes waiting payloads and reads new files on the calling thread before it returns.
   *
   * @return whether the link is up
   */
  boolean scanNow() {
    syncFolder(true);
    return up;
  }

  @Override
  public void stop(long graceMillis) {
    stopped.countDown();
    thread.requestStop(graceMillis);
    thread.awaitEnd(graceMillis + STOP_MARGIN_MILLIS);
    up = false;
    recorder.markStopped();
  }

  @Override
  public void abandon() {
    suspend();
    stop(0);
  }

  /**
   * {@inheritDoc}
   *
   * <p>A folder has no MQTT-style last will, so the link writes a last health document that reports
   * the node as gone.
   */
  @Override
  public void suspend() {
    var _ = offer(new Outgoing(Channel.HEALTH, 0, hello.will()));
  }

  private void run() throws InterruptedException {
    try {
      long scanDue = LinkThread.monoMillis();
      while (!thread.isStopping()) {
        boolean scan = LinkThread.monoMillis() >= scanDue;
        boolean room = syncFolder(scan);
        if (scan || !room) {
          scanDue =
              LinkThread.monoMillis() + (room ? settings.pollMillis() : INBOX_FULL_RETRY_MILLIS);
        }
        if (thread.sleep(Math.max(scanDue - LinkThread.monoMillis(), 0))) {
          thread.pause(BATCH_DELAY_MILLIS);
        }
      }
      syncFolder(false);
    } finally {
      up = false;
    }
  }

  /**
   * Reports the link as down if I/O on the folder hangs. The blocked thread cannot do that itself.
   */
  void checkForStall() {
    synchronized (stateLock) {
      long silentMillis = stallTimer.check();
      if (silentMillis < StallTimer.STALL_MILLIS_MAX || thread.isStopping()) {
        return;
      }
      String reason = settings.folder() + " has not answered for " + silentMillis / 1_000 + " s";
      if (recorder.state() != State.DOWN) {
        log.warn("link={} state=down reason=\"{}\"", name(), reason);
      }
      recorder.setState(
          State.DOWN, reason, "check its server or disk; the link then recovers automatically");
      if (up) {
        up = false;
        events.down(reason);
      }
    }
  }

  /**
   * Writes pending payloads, and reads new files if {@code scan} is set. Returns false if it should
   * run again soon, as when the node's inbox is full.
   */
  private synchronized boolean syncFolder(boolean scan) {
    boolean room = true;
    stallTimer.begin();
    try {
      if (!up && !(scan && bringUp())) {
        return true;
      }
      volume.runWhileMounted(this::write);
      if (scan) {
        rereadRequestedTails();
        room = peers.read(initialScan);
        initialScan = initialScan && !room;
        reportUp();
        logRefusals();
        resolveNameConflict();
      }
      room &= up; // If the watchdog marked the link as down, retry soon to bring it up.
    } catch (DirectoryIteratorException e) {
      goDown(e.getCause());
    } catch (IOException e) {
      goDown(e);
    } finally {
      stallTimer.end();
    }
    return room;
  }

  @GuardedBy("this")
  private void rereadRequestedTails() {
    List<TailFilter> wanted = tailFilters;
    for (TailFilter filter : wanted) {
      if (!appliedTailFilters.contains(filter)) {
        peers.forgetTails(filter);
      }
    }
    appliedTailFilters = wanted;
  }

  /** Opens the folder; returns false if the link is stopping. */
  @GuardedBy("this")
  private boolean bringUp() throws IOException {
    if (thread.isStopping()) {
      return false;
    }
    volume.prepare();
    useFolder(folderChoice.choose(System.currentTimeMillis()));
    ownFolder.open();
    volume.markUsed();
    initialScan = true;
    synchronized (stateLock) {
      stallTimer.recordProgress();
      up = true;
      reportUp();
      events.up();
    }
    log.info("link={} state=up folder={}", name(), root.resolve(folderName.orElseThrow().text()));
    peers.readOwn();
    return true;
  }

  /** Selects the folder that this node writes to. */
  @GuardedBy("this")
  private void useFolder(NodeId name) {
    if (folderName.filter(name::equals).isEmpty()) {
      folderName = Optional.of(name);
      ownFolder = new OwnFolder(root, name, hello.session(), System::currentTimeMillis);
      peers = new PeerFolders(root, name, new FolderSink(name), System::currentTimeMillis);
    }
  }

  /**
   * Moves to another folder if a node with the same name and a lower key started to use this one at
   * the same time.
   */
  @GuardedBy("this")
  private void resolveNameConflict() throws IOException {
    if (folderName.filter(hello.node()::equals).isPresent()
        && folderChoice.mustYield(System.currentTimeMillis())) {
      up = false;
      events.down("another node has the folder " + hello.node());
      bringUp(); // The node then resends its retained payloads.
    }
  }

  private void write() throws IOException {
    if (!ownFolder.exists()) {
      throw new NoSuchFileException(root.toString());
    }
    if (eraseRequested.get()) {
      pending.dropPlainFrames();
      ownFolder.deleteSent();
      eraseRequested.set(false);
    }
    Map<RetainedSlot, Bytes> kept = pending.retainedPayloads();
    for (Map.Entry<RetainedSlot, Bytes> each : kept.entrySet()) {
      ownFolder.writeRetained(each.getKey(), each.getValue());
      stallTimer.recordProgress();
    }
    if (!kept.isEmpty()) {
      ownFolder.sync();
      stallTimer.recordProgress();
    }
    kept.forEach((place, payload) -> {
      pending.markWritten(place, payload);
      recorder.recordSent(payload.size());
    });
    for (List<FrameFile.Frame> batch = pending.nextBatch();
        !batch.isEmpty();
        batch = pending.nextBatch()) {
      ownFolder.send(batch);
      stallTimer.recordProgress();
      pending.markWritten(batch);
      batch.forEach(frame -> recorder.recordSent(frame.payload().size()));
    }
  }

  /** Sets the link's status to up, and mentions any refused files. */
  @GuardedBy("this")
  private void reportUp() {
    long refused = peers.refusedEntries();
    String entries = refused == 1 ? " entry" : " entries";
    synchronized (stateLock) {
      if (up && refused == 0) {
        recorder.setState(State.UP, "", "");
      } else if (up) {
        recorder.setState(
            State.UP,
            refused + entries + " in the folder refused, last " + lastRefusal,
            "remove what does not belong there; all other files are read");
      }
    }
  }

  /** Logs one summary line for all rejected files, because the folder may contain thousands. */
  @GuardedBy("this")
  private void logRefusals() {
    long refused = peers.refusedEntries();
    if (refusals.shouldLog(refused)) {
      if (refused == 0) {
        log.info("link={} refused_files=0", name());
      } else {
        log.warn("link={} refused_files={} first=\"{}\"", name(), refused, firstRefusal);
      }
      firstRefusal = "";
    }
  }

  private void goDown(IOException e) {
    boolean wasUp;
    synchronized (stateLock) {
      stallTimer.recordProgress();
      wasUp = up;
      up = false;
    }
    FolderFault fault = FolderFault.of(e, settings.folder());
    String reason = fault.reason();
    boolean changed = wasUp || !recorder.status().reason().equals(reason);
    int dropped = pending.dropFrames();
    recorder.setState(State.DOWN, reason, fault.advice());
    if (changed) {
      log.warn("link={} state=down dropped={} reason=\"{}\"", name(), dropped, reason);
    }
    if (wasUp && !thread.isStopping()) {
      events.down(reason);
    }
  }

  private final class FolderSink implements PeerFolder.Sink {
    private final NodeId self;

    FolderSink(NodeId self) {
      this.self = self;
    }

    @Override
    public boolean deliver(Incoming incoming) {
      boolean taken = up && events.received(incoming);
      boolean ours = incoming.writer().filter(self::equals).isPresent();
      if (taken && (!ours || incoming.retained())) {
        recorder.recordReceived(incoming.payload().size());
      }
      return taken;
    }

    @Override
    public void onProgress() {
      stallTimer.recordProgress();
    }

    @Override
    public void refuse(String file, String why) {
      recorder.recordRefused(1);
      lastRefusal = Texts.withoutControls(file + " " + why);
      firstRefusal = firstRefusal.isEmpty() ? lastRefusal : firstRefusal;
      log.debug("link={} refused=\"{}\"", name(), lastRefusal);
    }
  }
}
