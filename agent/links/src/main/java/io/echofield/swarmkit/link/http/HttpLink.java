package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.core.sync.Listening;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LineMode;
import io.echofield.swarmkit.link.LineSpeed;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RecordingLink;
import io.echofield.swarmkit.link.http.HttpFault.CallException;
import java.util.Optional;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client side of an HTTP link, which connects to another node's hub.
 *
 * <p>A dedicated thread polls the hub until {@link #stop}. The link accepts retained payloads at
 * any time and keeps the newest of each slot until it is connected. It accepts others only while it
 * is up and drops them when it goes down. Frames of an interrupted call are sent again; their
 * numbers let the other side recognise duplicates.
 */
public final class HttpLink extends RecordingLink {
  private static final Logger log = LoggerFactory.getLogger(HttpLink.class);

  static final int BURST_BYTES = OutboundFrames.BYTES_MAX / 8;

  /** Lower bound of the frame size. With smaller frames, headers would outweigh the payload. */
  private static final int FRAME_BYTES_MIN = 1_000;

  private static final long BACKOFF_MILLIS_MIN = 250;

  /** Maximum reconnect delay, which bounds the time to notice that the network is back. */
  private static final long BACKOFF_MILLIS_MAX = 4_000;

  /** Reconnect delay after a failure that needs an operator's intervention. */
  private static final long PERSISTENT_RETRY_MILLIS = 15_000;

  /**
   * Maximum reconnect delay on a metered link. Each attempt costs up to 0.2 kB if the server is
   * unreachable, and several kB otherwise.
   */
  private static final long METERED_BACKOFF_MILLIS_MAX = 60_000;

  private static final long METERED_PERSISTENT_RETRY_MILLIS_MAX = 600_000;

  /** Minimum lifetime of a metered connection for the backoff to be reset. */
  private static final long STABLE_MILLIS = 60_000;

  private static final long STOP_MARGIN_MILLIS = HttpSession.LEAVE_MILLIS_MAX + 500;

  // Set at construction.
  private final HttpLinkSettings settings;
  private final RandomGenerator random;

  // Final fields that are shared with the sessions.
  final HubCredentials credentials;
  final HttpClientCalls calls;
  final OutboundFrames outbound = new OutboundFrames();
  final LinkThread thread;
  final LineSpeed speed = recorder.speed();
  final LineMode lineMode = new LineMode(speed);

  /** Size limit for uploads. It is kept across sessions, because it describes the network. */
  final CallSizer uploadSizer = new CallSizer();

  final CallSizer downloadSizer = new CallSizer();
  final LongPollTimeout pollTimeout = new LongPollTimeout(HttpSession.WAIT_SECONDS_MAX);

  // Set by start().
  private volatile LinkHello hello;
  private volatile LinkEvents events;

  // Whether the last connection attempt reached a server. Confined to the link's thread.
  private boolean serverReached;

  // Mutable state that is shared between threads.
  private volatile boolean up;
  private volatile int frameBytesMax = LinkLimits.LAN_FRAME_BYTES;
  private volatile Listening listening = Listening.FEED;

  /**
   * Creates a link; {@code random} supplies the reconnect jitter, and is used only by the link's
   * thread.
   */
  public HttpLink(HttpLinkSettings settings, HubCredentials credentials, RandomGenerator random) {
    super(new LinkStatusRecorder(settings.name(), "http", settings.address().toString()));
    this.settings = settings;
    this.credentials = credentials;
    this.random = random;
    this.calls = new HttpClientCalls(settings, recorder.traffic(), speed);
    this.thread = new LinkThread(recorder);
  }

  @Override
  public LinkLimits limits() {
    LinkLimits limits = new LinkLimits(frameBytesMax, true, BURST_BYTES, LinkLimits.Medium.LAN, 0);
    return lineMode.apply(isMetered() ? limits.asMetered() : limits);
  }

  @Override
  public void start(LinkHello self, LinkEvents listener) {
    hello = self;
    events = listener;
    thread.start(this::run);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    Channel channel = outgoing.channel();
    if (thread.isStopping() || !(channel.retained() || up)) {
      return false;
    }
    if (channel == Channel.HEALTH) {
      // Health documents are for external tools that read a broker or folder, so HTTP links skip
      // them.
      return true;
    }
    // Only the hub sends on the feed channel.
    if (channel == Channel.FEED || !outgoing.fits(frameBytesMax)) {
      recorder.recordRefused(1);
      return false;
    }
    boolean taken =
        outbound.offer(
            new HttpFrame(channel, outgoing.slot(), false, Optional.empty(), outgoing.payload()));
    thread.wake();
    return taken;
  }

  @Override
  public int packetBytesMax() {
    return frameBytesMax;
  }

  /**
   * {@inheritDoc}
   *
   * <p>The frame's writer field carries the recipient.
   */
  @Override
  public boolean offerPacket(NodeId to, Bytes packet) {
    HttpFrame frame = new HttpFrame(Channel.FEED, 0, false, Optional.of(to), packet);
    boolean taken =
        up && packet.size() <= frameBytesMax && outbound.offer(frame, OutboundFrames.BYTES_MAX / 2);
    thread.wake();
    return taken;
  }

  @Override
  public void listen(Listening requested) {
    listening = requested;
    thread.wake();
  }

  @Override
  public void stop(long fastGraceMillis) {
    long graceMillis = up ? lineMode.graceMillis(fastGraceMillis) : fastGraceMillis;
    thread.requestStop(graceMillis);
    calls.abortProbe();
    thread.awaitEnd(graceMillis + STOP_MARGIN_MILLIS);
    recorder.markStopped();
  }

  private void run() throws InterruptedException {
    int failures = 0;
    while (!thread.isStopping()) {
      HttpSession session = new HttpSession(this);
      long startMillis = LinkThread.monoMillis();
      HttpFault fault = connect(session);
      if (thread.isStopping()) {
        break;
      }
      boolean steady = !isMetered() || LinkThread.monoMillis() - startMillis > STABLE_MILLIS;
      failures = session.wasUp() && steady ? 1 : failures + 1;
      int dropped =
          outbound.connectionLost(
              speed.isSlow() ? Math.min(frameBytesMax, SlowLine.FRAME_BYTES) : frameBytesMax);
      if (recorder.markDown(fault.reason(), fault.advice(), fault.denial())) {
        log.warn("link={} state=down dropped={} reason=\"{}\"", name(), dropped, fault.reason());
      }
      long first = fault.isPersistent() ? PERSISTENT_RETRY_MILLIS : BACKOFF_MILLIS_MIN;
      thread.pause(
          Backoff.delayMillis(failures, first, maxBackoffMillis(fault), random.nextDouble()));
    }
  }

  private long maxBackoffMillis(HttpFault fault) {
    if (isMetered()) {
      return serverReached ? METERED_PERSISTENT_RETRY_MILLIS_MAX : METERED_BACKOFF_MILLIS_MAX;
    }
    return fault.isPersistent() ? PERSISTENT_RETRY_MILLIS : BACKOFF_MILLIS_MAX;
  }

  private boolean isMetered() {
    return settings.tariff().isPresent();
  }

  private HttpFault connect(HttpSession session) throws InterruptedException {
    listening = Listening.FEED;
    serverReached = true;
    try {
      calls.refreshClients();
      speed.onDialStarted();
      calls.allowSlowDial((speed.isSlow() || speed.hasTimedOut()) && calls.probe());
      session.open();
      speed.onSuccess();
    } catch (CallException e) {
      serverReached = !e.isUnreachable();
      if (e.isTimeout()) {
        speed.onTimeout();
      }
      return e.fault().withSlowLinkHint(speed);
    } catch (RuntimeException e) { // The password file, which is read for each call, is unreadable.
      return HttpFault.persistent(e.getMessage(), "correct that password file");
    }
    up = true;
    recorder.setState(State.UP, "", "");
    log.info("link={} state=up address={}", name(), settings.address());
    events.up();
    HttpFault fault = session.run();
    up = false;
    if (!thread.isStopping()) {
      events.down(fault.reason());
    }
    return fault;
  }

  // The methods below are called by the current HttpSession.

  String address() {
    return settings.address().toString();
  }

  LinkHello hello() {
    return hello;
  }

  String cell() {
    return settings.cell();
  }

  /** Notifies the node when a slow link becomes congested or recovers. */
  void reportQueue() {
    lineMode.onQueueSize(outbound.bytes(), events);
  }

  /** Returns the subscription of a metered or slow link; empty for other links. */
  Optional<Listening> listening() {
    return isMetered() || lineMode.isSlow() ? Optional.of(listening) : Optional.empty();
  }

  /** Halves the frame size: a proxy on the way refused even a call with a single frame. */
  void onFrameTooLarge(int bytes) {
    frameBytesMax = Math.max(FRAME_BYTES_MIN, Math.min(bytes, frameBytesMax) / 2);
  }

  void recordSent(HttpFrame frame) {
    recorder.recordSent(frame.payload().size());
  }

  /** Delivers a frame to the node. Returns false if its inbox is full. */
  boolean deliver(HttpFrame frame) {
    boolean taken =
        events.received(
            new Incoming(frame.channel(), frame.writer(), frame.retained(), frame.payload()));
    if (taken) {
      recorder.recordReceived(frame.payload().size());
    }
    return taken;
  }
}
