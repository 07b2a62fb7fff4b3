package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.link.BoardLink;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkBoard;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkHello;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.link.RadioState;
import io.echofield.swarmkit.wire.meshtastic.Packet;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Request;
import io.echofield.swarmkit.wire.meshtastic.Telemetry;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A link over a Meshtastic radio: each frame is one broadcast on the swarm's channel. While the
 * link is down it leaves the port free, so that people can change the radio's settings.
 */
public final class MeshtasticLink extends BoardLink {
  private static final Logger LOG = LoggerFactory.getLogger(MeshtasticLink.class);

  /** One of the private ports, 256 to 511. */
  static final int PORT = 357;

  private static final int TELEMETRY_PORT = 67;
  private static final int EVERYONE = 0xffffffff;

  // answers of the radio's queue; some firmware gives 35 for success
  private static final Set<Integer> TAKEN = Set.of(0, 35);
  private static final int DUTY_CYCLE = 9;
  private static final int QUEUE_FULL = 32;

  private static final int FRAMES_MAX = 64;
  private static final long MINUTE_MILLIS = 60_000;

  /** A radio reports its load each minute, but only within a session, which a restart ends. */
  private static final long SILENT_MILLIS_MAX = 3 * MINUTE_MILLIS;

  /** How often the link looks for a new key of the swarm. */
  private static final long LOOK_MILLIS = 5_000;

  private static final long RETRY_MILLIS_MIN = 2_000;
  private static final long RETRY_MILLIS_MAX = 20_000;

  // fixed
  private final MeshtasticSettings settings;
  private final LinkThread thread = new LinkThread(board);
  private final Framing framing = new Framing();
  private final BlockingQueue<Bytes> frames = new ArrayBlockingQueue<>(FRAMES_MAX);

  /** Present while the link is up. */
  private volatile Optional<RadioWatch> watch = Optional.empty();

  // of the thread
  private LinkEvents events;
  private long sendMono = Long.MIN_VALUE;
  private long retryMillis = RETRY_MILLIS_MIN;

  public MeshtasticLink(MeshtasticSettings settings) {
    super(new LinkBoard(settings.name(), "meshtastic", settings.address().text()));
    this.settings = settings;
  }

  @Override
  public LinkLimits limits() {
    return watch
        .map(up -> LinkLimits.radio(settings.frameBytes(), up.share()))
        .orElseGet(() -> LinkLimits.radio(settings.frameBytes(), 1));
  }

  @Override
  public Optional<RadioState> radio() {
    return watch.map(up -> up.state(settings.frameBytes(), framing));
  }

  @Override
  public void start(LinkHello hello, LinkEvents node) {
    events = node;
    thread.start(this::run);
  }

  @Override
  public boolean offer(Outgoing outgoing) {
    if (outgoing.channel() == Channel.HEALTH) {
      return true; // documents for people are too long for a radio
    }
    boolean accepted =
        watch.filter(up -> !up.isRefused()).isPresent()
            && outgoing.fits(settings.frameBytes())
            && frames.offer(outgoing.payload());
    thread.wake();
    return accepted;
  }

  @Override
  public void stop(long graceMillis) {
    thread.requestStop(graceMillis);
    thread.awaitEnd(graceMillis + RETRY_MILLIS_MIN);
  }

  private void run() throws InterruptedException {
    while (!thread.isStopping()) {
      try {
        RadioClient client = new RadioClient(RadioPort.open(settings.address()), framing, thread);
        try {
          serve(client);
        } finally {
          client.close();
        }
      } catch (RadioFault e) {
        down(e);
      } catch (IOException | RuntimeException e) {
        down(new RadioFault("the radio cannot be used: " + e, "plug it in again"));
      }
    }
    watch = Optional.empty();
  }

  private void down(RadioFault fault) throws InterruptedException {
    leave(fault.getMessage());
    if (board.down(fault.getMessage(), fault.next)) {
      LOG.warn(
          "link={} state=down reason=\"{}\" next=\"{}\"", name(), fault.getMessage(), fault.next);
    }
    retryMillis = fault.absent ? RETRY_MILLIS_MIN : retryMillis;
    thread.pause(retryMillis);
    retryMillis = Math.min(2 * retryMillis, RETRY_MILLIS_MAX);
  }

  private void leave(String reason) {
    if (watch.isPresent()) {
      watch = Optional.empty();
      frames.clear();
      events.down(reason);
    }
  }

  /** Reads the settings whenever they are in doubt; the link stays up if they are the same. */
  private void serve(RadioClient client) throws RadioFault, InterruptedException {
    board.at(client.port.name());
    for (Optional<RadioSettings> radio = client.settings();
        radio.isPresent();
        radio = client.settings()) {
      List<Bytes> keys = settings.keys().get();
      Optional<RadioSetup> setup = RadioSetup.of(client, radio.get(), settings, keys);
      if (setup.isEmpty()) {
        return;
      } else if (!setup.equals(watch.map(up -> up.setup))) {
        leave("the radio has other settings");
        watch =
            Optional.of(
                new RadioWatch(
                    setup.get(),
                    settings.airtimePercent(),
                    radio.get().load(),
                    LinkThread.monoMillis()));
        show(watch.get());
        LOG.info("link={} state=up air=\"{}\"", name(), radio().orElseThrow().air());
        events.up();
      }
      carry(client, watch.orElseThrow(), keys.get(0));
    }
  }

  /** Returns when the link stops, the swarm has another key, or the radio may have changed. */
  private void carry(RadioClient client, RadioWatch up, Bytes key)
      throws RadioFault, InterruptedException {
    long now = LinkThread.monoMillis();
    long heartbeatMono = now + MINUTE_MILLIS;
    long doubtMono = now + SILENT_MILLIS_MAX;
    int unanswered = 0;
    for (;
        now < doubtMono && key.equals(settings.keys().get().get(0));
        now = LinkThread.monoMillis()) {
      boolean waits = unanswered == 0 && !frames.isEmpty();
      if (thread.isGraceOver()
          || (thread.isStopping() && unanswered == 0 && (!waits || now < sendMono))) {
        return;
      } else if (waits && now >= sendMono) {
        Bytes frame = frames.element();
        Packet.Builder packet =
            Packet.newBuilder()
                .setTo(EVERYONE)
                .setPlace(up.setup.channel().index())
                .setHopsLeft(up.setup.hops());
        unanswered = client.send(packet, PORT, ByteString.copyFrom(frame.toArray()));
        sendMono = now + up.share().pauseMillis(frame.size());
        doubtMono = now + RadioClient.ANSWER_MILLIS;
        continue;
      } else if (now >= heartbeatMono) {
        client.send(Request.newBuilder().setHeartbeat(Request.Heartbeat.getDefaultInstance()));
        heartbeatMono = now + MINUTE_MILLIS;
        retryMillis = RETRY_MILLIS_MIN;
      }
      Report report =
          client
              .next(Math.min(LOOK_MILLIS, waits ? sendMono - now : LOOK_MILLIS))
              .orElse(Report.getDefaultInstance());
      now = LinkThread.monoMillis();
      if (report.hasRestarted()) {
        return;
      } else if (report.hasPacket()) {
        take(report.getPacket(), up, now);
      } else if (unanswered != 0 && report.getQueue().getPacketId() == unanswered) {
        unanswered = 0;
        if (!answered(report.getQueue(), up, now)) {
          return;
        }
      }
      if (unanswered == 0 && (report.hasPacket() || report.getQueue().getPacketId() != 0)) {
        doubtMono = now + SILENT_MILLIS_MAX;
      }
      show(up);
    }
    if (unanswered != 0) {
      frames.remove(); // it may well be on the air
    }
  }

  /** Takes the radio's answer to the oldest frame; returns false if its settings are in doubt. */
  private boolean answered(Report.Queue queue, RadioWatch up, long now) {
    int refusal = queue.getRefusal();
    up.refused(refusal == DUTY_CYCLE);
    if (refusal == DUTY_CYCLE || refusal == QUEUE_FULL) {
      board.refused(1);
      sendMono = Math.max(sendMono, now + MINUTE_MILLIS);
      return true;
    }
    Bytes frame = frames.remove();
    if (!TAKEN.contains(refusal)) {
      board.refused(1);
      return false;
    }
    board.sent(frame.size());
    if (queue.getFree() < queue.getSize() / 2) {
      sendMono += up.share().pauseMillis(settings.frameBytes());
    }
    return true;
  }

  private void take(Packet packet, RadioWatch up, long now) {
    Packet.Content content = packet.getContent();
    if (packet.getFrom() != up.setup.number()) {
      boolean ofSwarm =
          content.getPort() == PORT && packet.getPlace() == up.setup.channel().index();
      up.heard(packet.getFrom(), ofSwarm, now);
      if (ofSwarm) {
        Bytes frame = Bytes.copyOf(content.getPayload().toByteArray());
        board.received(frame.size());
        board.refused(
            events.received(new Incoming(Channel.DELTA, Optional.empty(), false, frame)) ? 0 : 1);
      }
    } else if (content.getPort() == TELEMETRY_PORT) {
      try {
        Telemetry telemetry = Telemetry.parseFrom(content.getPayload());
        if (telemetry.hasLoad() && up.measured(telemetry.getLoad())) {
          events.paced();
        }
      } catch (InvalidProtocolBufferException e) {
        framing.brokenReports.increment();
      }
    }
  }

  private void show(RadioWatch up) {
    List<RadioWatch.Note> notes = up.notes(LinkThread.monoMillis());
    board.enter(
        LinkStatus.State.UP,
        notes.stream().map(RadioWatch.Note::reason).collect(Collectors.joining("; ")),
        notes.stream().map(RadioWatch.Note::next).collect(Collectors.joining("; ")));
  }
}
