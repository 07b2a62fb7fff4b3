package io.echofield.swarmkit.link.drop;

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
import io.echofield.swarmkit.link.drop.FileNames.Kept;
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
 * payloads offered within {@value #GATHER_MILLIS} ms and reads the others' files once per poll
 * interval, until {@link #stop}. A watchdog thread detects when that I/O hangs. The link accepts
 * retained payloads at any time, and others while it is up.
 */
public final class DropLink extends RecordingLink {
  private static final Logger log = LoggerFactory.getLogger(DropLink.class);

  static final int BURST_BYTES = PendingPayloads.BYTES_MAX / 4;

  /** Delay during which payloads offered in quick succession are batched into one file. */
  static final long GATHER_MILLIS = 20;

  /** Retry delay after the node's inbox was full. */
  private static final long NO_ROOM_MILLIS = 200;

  private static final long STOP_MARGIN_MILLIS = 500;

  // Set at construction.
  private final DropLinkSettings settings;
  private final Path root;
  private final Author key;
  private final Function<Bytes, Optional<Author>> senderOf;
  private final PendingPayloads pending = new PendingPayloads();
  private final LinkThread thread;
  private final StallTimer silence = new StallTimer();
  private final CountDownLatch stopped = new CountDownLatch(1);

  /** Guards transitions between up and down. Never held during file I/O. */
  private final Object turn = new Object();

  // Set by start().
  private volatile LinkEvents events;
  private LinkHello hello;

  // Mutable state that is shared between threads.
  private volatile boolean up;
  private final AtomicBoolean erasing = new AtomicBoolean();
  private volatile List<TailFilter> tails = List.of();

  // Guarded by this, so that only one thread at a time accesses the folder.
  private final Volume volume;
  private FolderChoice choice;
  private Optional<NodeId> folderName = Optional.empty();
  private OwnFolder own;
  private PeerFolders peers;
  private List<TailFilter> tailsRead = List.of();
  private boolean fresh; // Whether the first scan since the link came up is still incomplete.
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

  /**
   * Deletes the folder that a node wrote with a key that it has given up. Its link must be stopped.
   */
  public static void removeOwn(
      DropLinkSettings settings,
      NodeId node,
      Author key,
      Function<Bytes, Optional<Author>> senderOf)
      throws IOException {
    Path root = settings.folder().resolve(settings.root());
    remove(settings, new FolderChoice(root, node, key, senderOf).next(System.currentTimeMillis()));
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
    tails = filters;
  }

  @Override
  public void start(LinkHello self, LinkEvents listener) {
    hello = self;
    choice = new FolderChoice(root, self.node(), key, senderOf);
    events = listener;
    thread.start(this::run);
    Daemons.start("watch-" + name(), () -> StallTimer.watch(stopped, this::look));
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    Channel channel = outgoing.channel();
    if (thread.isStopping() || !(channel.retained() || up)) {
      return false;
    }
    if (!outgoing.fits(LinkLimits.LAN_FRAME_BYTES)) {
      recorder.refused(1);
      return false;
    }
    boolean taken =
        channel.retained()
            ? pending.offer(new Kept(channel, outgoing.slot()), outgoing.payload())
            : pending.offer(new FrameFile.Frame(channel, outgoing.payload()));
    thread.wake();
    return taken;
  }

  @Override
  public void erase(Channel channel, int slot) {
    if (channel.retained()) {
      boolean unused = pending.offer(new Kept(channel, slot), Bytes.EMPTY);
    } else {
      erasing.set(true);
    }
    thread.wake();
  }

  /**
   * Writes waiting payloads and reads new files on the calling thread before it returns.
   *
   * @return whether the link is up
   */
  boolean scanNow() {
    work(true);
    return up;
  }

  @Override
  public void stop(long graceMillis) {
    stopped.countDown();
    thread.requestStop(graceMillis);
    thread.awaitEnd(graceMillis + STOP_MARGIN_MILLIS);
    up = false;
    recorder.stopped();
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
    boolean unused = offer(new Outgoing(Channel.HEALTH, 0, hello.will()));
  }

  private void run() throws InterruptedException {
    try {
      long scanDue = LinkThread.monoMillis();
      while (!thread.isStopping()) {
        boolean scan = LinkThread.monoMillis() >= scanDue;
        boolean room = work(scan);
        if (scan || !room) {
          scanDue = LinkThread.monoMillis() + (room ? settings.pollMillis() : NO_ROOM_MILLIS);
        }
        if (thread.sleep(Math.max(scanDue - LinkThread.monoMillis(), 0))) {
          thread.pause(GATHER_MILLIS);
        }
      }
      work(false);
    } finally {
      up = false;
    }
  }

  /**
   * Reports the link as down if I/O on the folder hangs. The blocked thread cannot do that itself.
   */
  void look() {
    synchronized (turn) {
      long silentMillis = silence.look();
      if (silentMillis < StallTimer.SILENT_MILLIS_MAX || thread.isStopping()) {
        return;
      }
      String reason = settings.folder() + " has not answered for " + silentMillis / 1_000 + " s";
      if (recorder.state() != State.DOWN) {
        log.warn("link={} state=down reason=\"{}\"", name(), reason);
      }
      recorder.enter(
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
  private synchronized boolean work(boolean scan) {
    boolean room = true;
    silence.begin();
    try {
      if (!up && !(scan && comeUp())) {
        return true;
      }
      volume.hold(this::write);
      if (scan) {
        forgetWantedTails();
        room = peers.read(fresh);
        fresh = fresh && !room;
        showUp();
        logRefusals();
        yieldName();
      }
      room &= up; // If the watchdog marked the link as down, retry soon to bring it up.
    } catch (DirectoryIteratorException e) {
      goDown(e.getCause());
    } catch (IOException e) {
      goDown(e);
    } finally {
      silence.end();
    }
    return room;
  }

  private void forgetWantedTails() {
    List<TailFilter> wanted = tails;
    wanted.stream().filter(filter -> !tailsRead.contains(filter)).forEach(peers::forgetTails);
    tailsRead = wanted;
  }

  /** Opens the folder; returns false if the link is stopping. */
  private boolean comeUp() throws IOException {
    if (thread.isStopping()) {
      return false;
    }
    volume.enter();
    enter(choice.next(System.currentTimeMillis()));
    own.open();
    volume.use();
    fresh = true;
    synchronized (turn) {
      silence.answered();
      up = true;
      showUp();
      events.up();
    }
    log.info("link={} state=up folder={}", name(), root.resolve(folderName.orElseThrow().text()));
    peers.readOwn();
    return true;
  }

  /** Uses the folder with this name as the node's own. */
  private void enter(NodeId name) {
    if (folderName.filter(name::equals).isEmpty()) {
      folderName = Optional.of(name);
      own = new OwnFolder(root, name, hello.session(), System::currentTimeMillis);
      peers = new PeerFolders(root, name, new FolderSink(name), System::currentTimeMillis);
    }
  }

  /**
   * Moves to another folder if a node with the same name and a lower key started to use this one at
   * the same time.
   */
  private void yieldName() throws IOException {
    if (folderName.filter(hello.node()::equals).isPresent()
        && choice.mustYield(System.currentTimeMillis())) {
      up = false;
      events.down("another node has the folder " + hello.node());
      comeUp(); // The node then resends its retained payloads.
    }
  }

  private void write() throws IOException {
    if (!own.isThere()) {
      throw new NoSuchFileException(root.toString());
    }
    if (erasing.get()) {
      pending.dropPlainFrames();
      own.deleteSent();
      erasing.set(false);
    }
    Map<Kept, Bytes> kept = pending.kept();
    for (Map.Entry<Kept, Bytes> each : kept.entrySet()) {
      own.keep(each.getKey(), each.getValue());
      silence.answered();
    }
    if (!kept.isEmpty()) {
      own.settle();
      silence.answered();
    }
    kept.forEach(
        (place, payload) -> {
          pending.written(place, payload);
          recorder.sent(payload.size());
        });
    for (List<FrameFile.Frame> batch = pending.nextBatch();
        !batch.isEmpty();
        batch = pending.nextBatch()) {
      own.send(batch);
      silence.answered();
      pending.written(batch);
      batch.forEach(frame -> recorder.sent(frame.payload().size()));
    }
  }

  /** Shows the link as up, with the refused files in the folder, if any. */
  private void showUp() {
    long refused = peers.refusedEntries();
    String entries = refused == 1 ? " entry" : " entries";
    synchronized (turn) {
      if (up && refused == 0) {
        recorder.enter(State.UP, "", "");
      } else if (up) {
        recorder.enter(
            State.UP,
            refused + entries + " in the folder refused, last " + lastRefusal,
            "remove what does not belong there; all other files are read");
      }
    }
  }

  /** Logs one summary line for all rejected files, because the folder may contain thousands. */
  private void logRefusals() {
    long refused = peers.refusedEntries();
    if (refusals.isNews(refused)) {
      if (refused == 0) {
        log.info("link={} refused_files=0", name());
      } else {
        log.warn("link={} refused_files={} first=\"{}\"", name(), refused, firstRefusal);
      }
      firstRefusal = "";
    }
  }

  private void goDown(IOException e) {
    boolean was;
    synchronized (turn) {
      silence.answered();
      was = up;
      up = false;
    }
    FolderFault fault = FolderFault.of(e, settings.folder());
    String reason = fault.reason();
    boolean news = was || !recorder.status().reason().equals(reason);
    int dropped = pending.dropFrames();
    recorder.enter(State.DOWN, reason, fault.next());
    if (news) {
      log.warn("link={} state=down dropped={} reason=\"{}\"", name(), dropped, reason);
    }
    if (was && !thread.isStopping()) {
      events.down(reason);
    }
  }

  private final class FolderSink implements PeerFolder.Sink {
    private final NodeId self;

    FolderSink(NodeId self) {
      this.self = self;
    }

    @Override
    public boolean take(Incoming incoming) {
      boolean taken = up && events.received(incoming);
      boolean ours = incoming.writer().filter(self::equals).isPresent();
      if (taken && (!ours || incoming.retained())) {
        recorder.received(incoming.payload().size());
      }
      return taken;
    }

    @Override
    public void answered() {
      silence.answered();
    }

    @Override
    public void refuse(String file, String why) {
      recorder.refused(1);
      lastRefusal = Texts.withoutControls(file + " " + why);
      firstRefusal = firstRefusal.isEmpty() ? lastRefusal : firstRefusal;
      log.debug("link={} refused=\"{}\"", name(), lastRefusal);
    }
  }
}
