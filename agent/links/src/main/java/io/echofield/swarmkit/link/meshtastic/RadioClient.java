package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.Daemons;
import io.echofield.swarmkit.wire.meshtastic.Packet;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Request;
import java.io.IOException;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Communicates with a radio over an open port. Confined to the link's thread, with a separate
 * thread for reading.
 */
final class RadioClient {
  /** Timeout for a response from the radio. An ESP32-S3 on USB pauses for up to 20 s at times. */
  static final long RESPONSE_TIMEOUT_MILLIS = 25_000;

  /** Special request ID that asks for the settings without the list of known radios. */
  private static final int ONLY_SETTINGS = 69_420;

  /** Retry interval of the settings request, which a radio that has just booted misses. */
  private static final long RETRY_MILLIS = 2_500;

  /**
   * Overall timeout for reading the settings. Old firmware also lists up to 250 radios; a device
   * that sends for longer is not a radio.
   */
  private static final long SETTINGS_MILLIS_MAX = 60_000;

  private static final int REPORTS_MAX = 512;

  // Either wake-up sequence plus a request fits into the radio's 256-byte buffer.
  private static final int WAKE_BYTES = 32;
  private static final int WAKE_AGAIN_BYTES = 200;

  final RadioPort port;
  final Framing framing;
  final LinkThread thread;
  private final BlockingQueue<Report> reports = new ArrayBlockingQueue<>(REPORTS_MAX);
  private final Thread reader;
  private volatile boolean readerStopped;

  /** Packets that arrived while the settings were read. */
  private final Queue<Report> deferredPackets = new ArrayBlockingQueue<>(REPORTS_MAX);

  RadioClient(RadioPort port, Framing framing, LinkThread thread) {
    this.port = port;
    this.framing = framing;
    this.thread = thread;
    this.reader = Daemons.start(Thread.currentThread().getName() + "-read", this::read);
  }

  private void read() {
    byte[] buffer = new byte[Framing.MESSAGE_BYTES_MAX];
    try {
      for (int count = 0; count >= 0; count = port.in().read(buffer)) {
        for (Report report :
            framing.decode(Bytes.copyOf(buffer, 0, count), LinkThread.monoMillis())) {
          reports.put(report);
          thread.wake();
        }
      }
    } catch (IOException | InterruptedException e) {
      // The port was closed; the flag below informs the link's thread.
    } finally {
      readerStopped = true;
      thread.wake();
    }
  }

  /** Returns the next report; empty after this time, or earlier if the thread was woken. */
  Optional<Report> next(long millis) throws RadioFault, InterruptedException {
    return deferredPackets.isEmpty() ? poll(millis) : Optional.of(deferredPackets.remove());
  }

  private Optional<Report> poll(long millis) throws RadioFault, InterruptedException {
    if (reports.isEmpty() && !readerStopped) {
      thread.sleep(millis);
    }
    if (readerStopped && reports.isEmpty()) {
      throw disconnectedError();
    }
    return Optional.ofNullable(reports.poll());
  }

  /** Returns the radio's settings; empty if the link is being stopped. */
  Optional<RadioSettings> readSettings() throws RadioFault, InterruptedException {
    RadioSettings settings = new RadioSettings();
    long begin = LinkThread.monoMillis();
    long lastReportMono = begin;
    long nextRequestMono = begin;
    for (long now = begin; !thread.isStopping(); now = LinkThread.monoMillis()) {
      if (now - lastReportMono > RESPONSE_TIMEOUT_MILLIS || now - begin > SETTINGS_MILLIS_MAX) {
        throw new RadioFault(
            "the radio at " + port.name() + " does not answer",
            "plug it in again; in its app, switch on \"serial console\"");
      } else if (now >= nextRequestMono) {
        write(Framing.filler(now == begin ? WAKE_BYTES : WAKE_AGAIN_BYTES));
        send(Request.newBuilder().setWantSettings(ONLY_SETTINGS));
        nextRequestMono = now + RETRY_MILLIS;
      }
      Optional<Report> report = poll(nextRequestMono - now);
      report.filter(Report::hasPacket).ifPresent(deferredPackets::offer);
      if (report.isPresent() && settings.merge(report.get())) {
        lastReportMono = LinkThread.monoMillis();
        nextRequestMono = lastReportMono + RETRY_MILLIS;
      } else if (report.filter(Report::hasSettingsSent).isPresent() && settings.isComplete()) {
        return Optional.of(settings);
      }
    }
    return Optional.empty();
  }

  /**
   * Passes a packet to the radio, and returns the ID that the radio's queue status will refer to.
   */
  int send(Packet.Builder packet, int portNumber, ByteString payload) throws RadioFault {
    // Use a random ID: radios drop packets with a recently seen ID, even from a previous client.
    int id = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    packet
        .setId(id)
        .setContent(Packet.Content.newBuilder().setPort(portNumber).setPayload(payload));
    send(Request.newBuilder().setPacket(packet));
    return id;
  }

  void send(Request.Builder request) throws RadioFault {
    write(Framing.frame(request.build()));
  }

  private void write(byte[] bytes) throws RadioFault {
    try {
      port.out().write(bytes);
      port.out().flush();
    } catch (IOException e) {
      throw disconnectedError();
    }
  }

  private RadioFault disconnectedError() {
    return new RadioFault(
        "the connection to the radio at " + port.name() + " ended",
        "check its cable and power; a radio serves one program at a time");
  }

  /**
   * Sends a disconnect request, so that the radio re-enables Bluetooth immediately, and closes the
   * port.
   */
  void close() throws IOException, InterruptedException {
    try {
      send(Request.newBuilder().setGoodbye(true));
    } catch (RadioFault e) {
      // The radio is already disconnected.
    }
    reader.interrupt();
    port.closer().close();
    reader.join(RESPONSE_TIMEOUT_MILLIS);
  }
}
