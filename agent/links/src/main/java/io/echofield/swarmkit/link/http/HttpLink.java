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
 * A link to a node that answers over HTTP.
 *
 * <p>One thread of its own calls that node until {@link #stop}. The link accepts retained payloads
 * at any time and keeps the newest of each place until it is connected. It accepts others only
 * while it is up and drops them when it goes down. Frames of an interrupted call are sent again;
 * their numbers let the other side recognise duplicates.
 */
public final class HttpLink extends RecordingLink {
  private static final Logger log = LoggerFactory.getLogger(HttpLink.class);

  static final int BURST_BYTES = OutboundFrames.BYTES_MAX / 8;

  /** Smaller ones would cost more in headers than they carry. */
  private static final int FRAME_BYTES_MIN = 1_000;

  private static final long BACKOFF_MILLIS_MIN = 250;

  /** A network that came back is noticed within this time. */
  private static final long BACKOFF_MILLIS_MAX = 4_000;

  /** Pause after a fault that lasts until an operator changes something. */
  private static final long SLOW_MILLIS = 15_000;

  /**
   * The same on a metered link: each attempt costs up to 0.2 kB if nobody answers, and several kB
   * if somebody does.
   */
  private static final long METERED_BACKOFF_MILLIS_MAX = 60_000;

  private static final long METERED_SLOW_MILLIS_MAX = 600_000;

  /** A metered connection that lasted for less does not shorten the next pause. */
  private static final long STEADY_MILLIS = 60_000;

  private static final long STOP_MARGIN_MILLIS = HttpSession.LEAVE_MILLIS_MAX + 500;

  // fixed
  private final HttpLinkSettings settings;
  private final RandomGenerator random;

  // fixed, and shared with the sessions
  final HubCredentials credentials;
  final HttpClientCalls calls;
  final OutboundFrames outbound = new OutboundFrames();
  final LinkThread thread;
  final LineSpeed speed = recorder.speed();
  final LineMode line = new LineMode(speed);

  /** In bytes a call; lasts from session to session, as the network does. */
  final CallSizer upload = new CallSizer();

  final CallSizer download = new CallSizer();
  final LongPollTimeout waits = new LongPollTimeout(HttpSession.WAIT_SECONDS_MAX);

  // set by start
  private volatile LinkHello hello;
  private volatile LinkEvents events;

  // only on the link's thread: whether somebody answered the last attempt to connect
  private boolean reached;

  // while it runs
  private volatile boolean up;
  private volatile int frameBytesMax = LinkLimits.LAN_FRAME_BYTES;
  private volatile Listening listening = Listening.FEED;

  /** {@code random}: for the jitter between attempts; used by the link's thread only. */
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
    return line.apply(metered() ? limits.asMetered() : limits);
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
      return true; // for people who read a broker or a folder; here are none
    }
    if (channel == Channel.FEED || !outgoing.fits(frameBytesMax)) { // a feed comes from the hub
      recorder.refused(1);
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
   * <p>The frame names the addressee in place of its writer. A released hub drops it, as any feed.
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
  public void listen(Listening wish) {
    listening = wish;
    thread.wake();
  }

  @Override
  public void stop(long fastGraceMillis) {
    long graceMillis = up ? line.graceMillis(fastGraceMillis) : fastGraceMillis;
    thread.requestStop(graceMillis);
    calls.abortProbe();
    thread.awaitEnd(graceMillis + STOP_MARGIN_MILLIS);
    recorder.stopped();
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
      boolean steady = !metered() || LinkThread.monoMillis() - startMillis > STEADY_MILLIS;
      failures = session.wasUp() && steady ? 1 : failures + 1;
      int dropped =
          outbound.connectionLost(
              speed.isSlow() ? Math.min(frameBytesMax, SlowLine.FRAME_BYTES) : frameBytesMax);
      if (recorder.down(fault.reason(), fault.next(), fault.denial())) {
        log.warn("link={} state=down dropped={} reason=\"{}\"", name(), dropped, fault.reason());
      }
      long first = fault.slow() ? SLOW_MILLIS : BACKOFF_MILLIS_MIN;
      thread.pause(Backoff.delayMillis(failures, first, longest(fault), random.nextDouble()));
    }
  }

  private long longest(HttpFault fault) {
    if (metered()) {
      return reached ? METERED_SLOW_MILLIS_MAX : METERED_BACKOFF_MILLIS_MAX;
    }
    return fault.slow() ? SLOW_MILLIS : BACKOFF_MILLIS_MAX;
  }

  private boolean metered() {
    return settings.tariff().isPresent();
  }

  private HttpFault connect(HttpSession session) throws InterruptedException {
    listening = Listening.FEED;
    reached = true;
    try {
      calls.renew();
      speed.dialling();
      calls.allowSlowDial((speed.isSlow() || speed.hasTimedOut()) && calls.probe());
      session.open();
      speed.worked();
    } catch (CallException e) {
      reached = !e.isUnreached();
      if (e.isTimeout()) {
        speed.timedOut();
      }
      return e.fault().on(speed);
    } catch (RuntimeException e) { // the password file; it is read at each call
      return HttpFault.lasting(e.getMessage(), "make the file readable");
    }
    up = true;
    recorder.enter(State.UP, "", "");
    log.info("link={} state=up address={}", name(), settings.address());
    events.up();
    HttpFault fault = session.run();
    up = false;
    if (!thread.isStopping()) {
      events.down(fault.reason());
    }
    return fault;
  }

  // The rest is for the current session.

  String address() {
    return settings.address().toString();
  }

  LinkHello hello() {
    return hello;
  }

  String cell() {
    return settings.cell();
  }

  /** Tells the node if a slow line has become congested, or has room again. */
  void reportQueue() {
    line.queued(outbound.bytes(), events);
  }

  /** Returns what a link wants to receive that is metered or on a slow line; empty on others. */
  Optional<Listening> listening() {
    return metered() || line.isSlow() ? Optional.of(listening) : Optional.empty();
  }

  /** Halves the frame size: a proxy on the way refused even a call with a single frame. */
  void refusedFrame(int bytes) {
    frameBytesMax = Math.max(FRAME_BYTES_MIN, Math.min(bytes, frameBytesMax) / 2);
  }

  void sent(HttpFrame frame) {
    recorder.sent(frame.payload().size());
  }

  /** Passes a frame to the node; false: it has no room now. */
  boolean deliver(HttpFrame frame) {
    boolean taken =
        events.received(
            new Incoming(frame.channel(), frame.writer(), frame.kept(), frame.payload()));
    if (taken) {
      recorder.received(frame.payload().size());
    }
    return taken;
  }
}
