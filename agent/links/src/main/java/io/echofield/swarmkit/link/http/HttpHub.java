package io.echofield.swarmkit.link.http;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.http.HubAuthenticator.Rank;
import io.echofield.swarmkit.web.HttpPort;
import io.echofield.swarmkit.web.HttpText;
import io.echofield.swarmkit.wire.EnrolWire;
import io.echofield.swarmkit.wire.FrameCipher;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The server side of an HTTP link, to which other nodes connect.
 *
 * <p>The hub forwards the frames of one caller to this node and to all other callers, as a broker
 * does, and keeps retained frames for those that connect later. It stores everything in memory, so
 * callers start again after a restart of this process. A dedicated thread listens until {@link
 * #stop}, and checks every second for callers that are silent or no longer allowed.
 */
public final class HttpHub extends RecordingLink {
  /** The hub's path, appended to a link's address. */
  public static final String PATH = "/link";

  private static final Logger log = LoggerFactory.getLogger(HttpHub.class);

  private static final String NO_CALLER = "no nearby node is connected";

  private static final long POLL_MILLIS = 1_000;

  /** Pause before the next attempt to listen. */
  private static final long LISTEN_PAUSE_MILLIS = 5_000;

  /**
   * How long callers are held back while the node's inbox is full. After that, the hub drops their
   * frames locally, but still forwards them to other callers.
   */
  private static final long INBOX_FULL_TIMEOUT_MILLIS = 5_000;

  /** Maximum time at shutdown for delivering the remaining frames to callers. */
  private static final long DRAIN_MILLIS_MAX = 500;

  private static final long DRAIN_POLL_NANOS = 10_000_000;
  private static final long STOP_MARGIN_MILLIS = 1_000;

  // Set at construction.
  private final HubSettings settings;
  private final Author self;
  private final Callers callers;
  private final HubHttpHandler handler;
  private final RetainedFrames retainedFrames = new RetainedFrames();
  private final LinkThread thread;

  // Set by start().
  private volatile NodeId node;
  private volatile LinkEvents events;

  // Mutable state that is shared between threads.
  private volatile boolean restartRequested;
  private volatile int port;
  private volatile long refusedSinceMillis;

  @GuardedBy("this")
  private boolean hasCaller;

  /** Creates a hub; {@code self} is this node's key. */
  public HttpHub(HubSettings settings, Author self, HubAuthenticator authenticator) {
    super(new LinkStatusRecorder(settings.name(), "http", address(settings)));
    this.settings = settings;
    this.self = self;
    this.port = settings.port();
    this.callers = new Callers(authenticator, this::reportPresence);
    this.handler =
        new HubHttpHandler(
            callers,
            authenticator,
            this::onConnect,
            this::offerRetained,
            this::onAcknowledge,
            this::onFrame);

    this.thread = new LinkThread(recorder);
  }

  private static String address(HubSettings settings) {
    String scheme = settings.tls().isPresent() ? "https://" : "http://";
    return scheme + HttpText.hostPort(settings.host(), settings.port());
  }

  @Override
  public LinkLimits limits() {
    return new LinkLimits(LinkLimits.LAN_FRAME_BYTES, true, HttpLink.BURST_BYTES);
  }

  @Override
  public void start(LinkHello hello, LinkEvents listener) {
    node = hello.node();
    events = listener;
    thread.start(this::run);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    Channel channel = outgoing.channel();
    if (thread.isStopping() || node == null) {
      return false;
    }
    if (channel == Channel.HEALTH) {
      // Health documents are for external tools that read a broker or folder, so HTTP links skip
      // them.
      return true;
    }
    if (!outgoing.fits(LinkLimits.LAN_FRAME_BYTES)) {
      recorder.recordRefused(1);
      return false;
    }
    HttpFrame frame =
        new HttpFrame(channel, outgoing.slot(), false, Optional.of(node), outgoing.payload());
    if (channel.retained()) {
      retainedFrames.put(self, frame);
    }
    boolean taken = callers.broadcast(frame, self, settings.cell());
    if (taken) {
      recorder.recordSent(outgoing.payload().size());
    }
    return taken;
  }

  @Override
  public int packetBytesMax() {
    return LinkLimits.LAN_FRAME_BYTES;
  }

  @Override
  public boolean offerPacket(NodeId to, Bytes packet) {
    boolean taken = node != null && callers.sendPacket(node, to, packet);
    if (taken) {
      recorder.recordSent(packet.size());
    }
    return taken;
  }

  @Override
  public void clear(NodeId gone) {
    retainedFrames.clear(gone);
  }

  /**
   * Drops all unencrypted retained frames, including those of callers, which cannot erase their
   * own.
   */
  @Override
  public void erase(Channel channel, int slot) {
    retainedFrames.keepOnlyEncrypted();
  }

  /** Restarts the server with a new certificate. Each caller loses at most one response. */
  public void renewTls() {
    restartRequested = true;
    thread.wake();
  }

  /** Returns the bound port, or the configured port if the hub is not listening yet. */
  public int port() {
    return port;
  }

  @Override
  public void stop(long graceMillis) {
    thread.requestStop(graceMillis);
    thread.awaitEnd(graceMillis + STOP_MARGIN_MILLIS);
    recorder.markStopped();
  }

  private void run() throws InterruptedException {
    boolean wasUp = false;
    try {
      while (!thread.isStopping()) {
        restartRequested = false;
        Optional<HttpPort> server = listen();
        if (server.isPresent() && !wasUp && settings.neighbours().isEmpty()) {
          wasUp = true;
          events.up();
        }
        while (server.isPresent() && !thread.isStopping() && !restartRequested) {
          callers.checkTimeouts(LinkThread.monoMillis());
          updateLinkState();
          thread.sleep(POLL_MILLIS);
        }
        server.ifPresent(this::close);
        if (server.isEmpty()) {
          thread.sleep(LISTEN_PAUSE_MILLIS);
        }
      }
    } finally {
      callers.close();
      handler.shutdown();
    }
  }

  /**
   * Keeps a hub for nearby nodes up only while a member is connected, so that the node does not
   * assume that it has a fast link (C-16).
   */
  private synchronized void updateLinkState() {
    if (settings.neighbours().isPresent() && hasCaller != callers.hasActiveMember()) {
      hasCaller = !hasCaller;
      reportState(hasCaller);
      if (hasCaller) {
        events.up();
      } else {
        events.down(NO_CALLER);
      }
    }
  }

  private void reportState(boolean up) {
    recorder.setState(up ? State.UP : State.AWAY, up ? "" : NO_CALLER, "");
  }

  /**
   * Closes the server. At shutdown, first waits briefly for the remaining frames to be delivered.
   */
  private void close(HttpPort server) {
    long endMillis = LinkThread.monoMillis() + DRAIN_MILLIS_MAX;
    while (thread.isStopping()
        && callers.hasUndeliveredFrames()
        && LinkThread.monoMillis() < endMillis) {
      callers.checkTimeouts(LinkThread.monoMillis());
      LockSupport.parkNanos(DRAIN_POLL_NANOS);
    }
    server.close(); // Closing aborts all calls immediately.
  }

  private Optional<HttpPort> listen() {
    try {
      HttpPort server = handler.open(settings, port);
      port = server.port();
      reportState(settings.neighbours().isEmpty());
      log.info("link={} state=up address={} port={}", name(), settings.host(), port);
      return Optional.of(server);
    } catch (IOException | RuntimeException e) {
      String reason = "cannot listen on " + settings.host() + ":" + port + ": " + e.getMessage();
      if (recorder.markDown(reason, "stop the program that uses the port, or change http.links")) {
        log.warn("link={} state=down reason=\"{}\"", name(), reason);
      }
      return Optional.empty();
    }
  }

  /** Sends the other nodes' retained frames to a newly connected caller. */
  private void onConnect(Caller caller) {
    if (caller.isMember()) {
      offerRetained(caller, EnumSet.allOf(Channel.class));
    }
    log.info("link={} caller={} rank={}", name(), caller.opening.node(), caller.rank);
  }

  /** Gives a caller the retained frames of these channels, if it wants them. */
  private void offerRetained(Caller caller, Set<Channel> channels) {
    retainedFrames.forReader(caller.author).stream()
        .filter(
            frame -> channels.contains(frame.channel()) && caller.isSubscribedTo(frame.channel()))
        .forEach(caller.outbound::offer);
  }

  /**
   * Records that a caller has received all tail segments. Applies only within this node's cell,
   * where the caller can request the entries again if it loses them.
   */
  private void onAcknowledge(Caller caller) {
    updateLinkState();
    boolean isCellMember = caller.isMember() && caller.opening.cell().equals(settings.cell());
    if (isCellMember && caller.isSubscribedTo(Channel.TAIL) && caller.outbound.isEmpty()) {
      retainedFrames.markReceived(caller.author);
    }
  }

  /**
   * Reports a silent member as gone, as an MQTT last will would. If it continues its session, it
   * does not know of that, and may send no beacon for minutes.
   */
  private void reportPresence(Caller caller) {
    if (caller.isTimedOut()) {
      events.vanished(caller.opening.node(), caller.opening.process());
    } else {
      events.returned(caller.opening.node(), caller.opening.process());
    }
  }

  /** Passes a frame of a caller to the node and then to all other callers. */
  private boolean onFrame(Caller caller, HttpFrame received) {
    if (caller.isMember() && FrameCipher.isTransfer(received.payload())) {
      received.writer().ifPresent(to -> routePacket(caller.opening.node(), to, received.payload()));
      return true;
    }
    boolean allowed =
        caller.rank == Rank.MEMBER
            || (received.channel() == Channel.SYNC && EnrolWire.isEnrolment(received.payload()));
    if (!allowed || received.channel() == Channel.HEALTH || received.channel() == Channel.FEED) {
      recorder.recordRefused(1);
      return true;
    }
    NodeId writer = caller.opening.node();
    HttpFrame frame =
        new HttpFrame(
            received.channel(), received.slot(), false, Optional.of(writer), received.payload());
    boolean ours = frame.channel() != Channel.SYNC || caller.opening.cell().equals(settings.cell());
    if (ours && !deliver(frame)) {
      return false;
    }
    if (caller.rank == Rank.MEMBER) {
      if (frame.channel().retained()) {
        retainedFrames.put(caller.author, frame);
      }
      callers.broadcast(frame, caller.author, caller.opening.cell());
    }
    return true;
  }

  /**
   * Delivers or forwards a transfer packet. If a queue is full, the packet is dropped and will be
   * requested again.
   */
  private void routePacket(NodeId from, NodeId to, Bytes packet) {
    var _ =
        to.equals(node)
            ? deliver(new HttpFrame(Channel.FEED, 0, false, Optional.of(from), packet))
            : callers.sendPacket(from, to, packet);
  }

  /**
   * Delivers a frame to the node. Returns false if its inbox is full; if that persists, drops the
   * frame and returns true.
   */
  private boolean deliver(HttpFrame frame) {
    Incoming incoming =
        new Incoming(
            frame.channel(),
            frame.channel() == Channel.SYNC ? Optional.empty() : frame.writer(),
            false,
            frame.payload());
    if (events.received(incoming)) {
      refusedSinceMillis = 0;
      recorder.recordReceived(frame.payload().size());
      return true;
    }
    long now = LinkThread.monoMillis();
    if (refusedSinceMillis == 0) {
      refusedSinceMillis = now;
    }
    boolean hangs = now - refusedSinceMillis > INBOX_FULL_TIMEOUT_MILLIS;
    if (hangs) {
      recorder.recordRefused(1);
    }
    return hangs;
  }
}
