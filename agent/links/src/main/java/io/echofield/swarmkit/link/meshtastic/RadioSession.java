package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.LinkEvents;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.Outgoing;
import io.echofield.swarmkit.wire.meshtastic.Packet;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Telemetry;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import java.util.function.BooleanSupplier;

/**
 * Sends and receives frames over a configured radio, one at a time. Confined to the link's thread,
 * except for {@link #offer}. Times are monotonic milliseconds.
 */
final class RadioSession {
  /** The Meshtastic port number for frames, from the private range 256 to 511. */
  static final int PORT = 357;

  private static final int TELEMETRY_PORT = 67;
  private static final int BROADCAST_ADDRESS = 0xffffffff;

  // Result codes of the radio's send queue. Some firmware returns 35 for success.
  private static final Set<Integer> SUCCESS_CODES = Set.of(0, 35);
  private static final int DUTY_CYCLE_EXCEEDED = 9;
  private static final int QUEUE_FULL = 32;

  private static final int FRAMES_MAX = 64;
  private static final long MINUTE_MILLIS = 60_000;

  /**
   * Interval at which the settings are reread. That keeps the radio's API session alive and renews
   * it after a restart, whereas a heartbeat is answered even without a session.
   */
  private static final long SETTINGS_REFRESH_MILLIS = 5 * MINUTE_MILLIS;

  /**
   * Maximum age of the settings when a frame is sent. Another client may reorder the radio's
   * channels, and a packet names only the index, so it could go out on a public channel.
   */
  private static final long SETTINGS_AGE_MILLIS_MAX = 30_000;

  /** Interval at which the session checks for a new swarm key. */
  private static final long KEY_CHECK_MILLIS = 5_000;

  // Set at construction.
  final RadioWatch watch;
  private final RadioClient client;
  private final LinkStatusRecorder recorder;
  private final LinkEvents events;
  private final BlockingDeque<Outgoing> frames = new LinkedBlockingDeque<>(FRAMES_MAX);

  private long earliestSendMono = LinkThread.monoMillis();

  // When the radio's settings were last read, and when they must be read again.
  private long settingsReadMono;
  private long settingsExpiryMono;

  /** ID of the packet that the radio has not yet acknowledged, or 0. */
  private int pendingPacketId;

  /** Creates a session and reports the link as up. */
  RadioSession(
      RadioClient client, RadioWatch watch, LinkStatusRecorder recorder, LinkEvents events) {
    this.client = client;
    this.watch = watch;
    this.recorder = recorder;
    this.events = events;
    reportStatus(LinkThread.monoMillis());
  }

  boolean offer(Outgoing frame) {
    boolean accepted = !watch.isDutyCycleExceeded() && frames.offer(frame);
    client.thread.wake();
    return accepted;
  }

  /**
   * Sends the newest queued frame immediately if it is a beacon, because the last beacon announces
   * the shutdown.
   */
  void finish() throws RadioFault {
    Outgoing last = frames.peekLast();
    if (last != null && last.channel() == Channel.BEACON) {
      send(last.payload(), LinkThread.monoMillis());
    }
  }

  /**
   * Exchanges frames until the link stops, the swarm key changes, or the settings must be reread.
   */
  void exchangeFrames(BooleanSupplier sameKey) throws RadioFault, InterruptedException {
    long now = LinkThread.monoMillis();
    settingsReadMono = now;
    settingsExpiryMono = now + SETTINGS_REFRESH_MILLIS;
    while (now < settingsExpiryMono && !isFinished(now) && sameKey.getAsBoolean()) {
      if (now >= nextSendMono()) {
        if (now - settingsReadMono > SETTINGS_AGE_MILLIS_MAX) {
          return;
        }
        send(frames.element().payload(), now);
      }
      Optional<Report> report = client.next(Math.min(now + KEY_CHECK_MILLIS, nextSendMono()) - now);
      now = LinkThread.monoMillis();
      if (report.isPresent()) {
        handle(report.get(), now);
      }
      reportStatus(now);
    }
    if (pendingPacketId != 0) {
      pendingPacketId = 0;
      // Do not resend the unacknowledged frame, because it may have been transmitted.
      frames.remove();
      watch.setDutyCycleExceeded(false);
    }
  }

  private boolean isFinished(long now) {
    return client.thread.isGraceOver()
        || (client.thread.isStopping() && pendingPacketId == 0 && now < nextSendMono());
  }

  /** Returns when the next frame goes to the radio. */
  private long nextSendMono() {
    return pendingPacketId == 0 && !frames.isEmpty() ? earliestSendMono : Long.MAX_VALUE;
  }

  private void send(Bytes frame, long now) throws RadioFault {
    // Without an explicit hop limit, a client's packets are not relayed.
    Packet.Builder packet =
        Packet.newBuilder()
            .setTo(BROADCAST_ADDRESS)
            .setPlace(watch.setup.channel().index())
            .setHopsLeft(watch.setup.hops());
    pendingPacketId = client.send(packet, PORT, ByteString.copyFrom(frame.toArray()));
    earliestSendMono = now + watch.share().pauseMillis(frame.size());
    settingsExpiryMono = now + RadioClient.RESPONSE_TIMEOUT_MILLIS;
  }

  private void handle(Report report, long now) {
    if (report.hasRestarted()) {
      settingsExpiryMono = now;
    } else if (report.hasPacket()) {

      handle(report.getPacket(), now);
    } else if (pendingPacketId != 0 && report.getQueue().getPacketId() == pendingPacketId) {
      pendingPacketId = 0;
      settingsExpiryMono = settingsReadMono + SETTINGS_REFRESH_MILLIS;
      onQueueStatus(report.getQueue(), now);
    }
  }

  /** Handles the radio's queue status, which accepts or refuses the oldest pending frame. */
  private void onQueueStatus(Report.Queue queue, long now) {
    int refusal = queue.getRefusal();
    watch.setDutyCycleExceeded(refusal == DUTY_CYCLE_EXCEEDED);
    if (SUCCESS_CODES.contains(refusal)) {
      int bytes = frames.remove().payload().size();
      recorder.recordSent(bytes);
      // Wait longer if the radio's queue is more than half full, so that it can drain.
      earliestSendMono +=
          queue.getFree() < queue.getSize() / 2 ? 4 * watch.share().pauseMillis(bytes) : 0;
      return;
    }
    recorder.recordRefused(1);
    if (refusal == DUTY_CYCLE_EXCEEDED || refusal == QUEUE_FULL) {
      earliestSendMono = Math.max(earliestSendMono, now + MINUTE_MILLIS);
    } else {
      frames.remove();
      settingsExpiryMono = now;
    }
  }

  private void handle(Packet packet, long now) {
    Packet.Content content = packet.getContent();
    if (packet.getFrom() != watch.setup.number()) {
      boolean fromSwarm =
          content.getPort() == PORT && packet.getPlace() == watch.setup.channel().index();
      watch.recordPacket(packet.getFrom(), fromSwarm, now);
      if (fromSwarm) {
        Bytes frame = Bytes.copyOf(content.getPayload().toByteArray());
        recorder.recordReceived(frame.size());
        recorder.recordRefused(
            events.received(new Incoming(Channel.DELTA, Optional.empty(), false, frame)) ? 0 : 1);
      } else if (content.getPort() == PORT && now - settingsReadMono > SETTINGS_AGE_MILLIS_MAX) {
        settingsExpiryMono = now;
      }
    } else if (content.getPort() == TELEMETRY_PORT) {
      try {
        Telemetry telemetry = Telemetry.parseFrom(content.getPayload());
        if (telemetry.hasLoad() && watch.recordLoad(telemetry.getLoad())) {
          events.paced();
        }
      } catch (InvalidProtocolBufferException e) {
        client.framing.brokenReports.increment();
      }
    }
  }

  private void reportStatus(long now) {
    Map<String, String> notes = watch.warnings(now);
    recorder.setState(
        LinkStatus.State.UP, String.join("; ", notes.keySet()), String.join("; ", notes.values()));
  }
}
