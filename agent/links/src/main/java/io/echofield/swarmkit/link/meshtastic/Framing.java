package io.echofield.swarmkit.link.meshtastic;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.meshtastic.Report;
import io.echofield.swarmkit.wire.meshtastic.Request;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * Finds the radio's reports in the bytes of its port: {@code 94 C3}, a length of two bytes, a
 * message. Log text and junk are counted and skipped. There is no checksum, so a report that was
 * cut off may also corrupt the next report. Not thread-safe, except for the counters.
 */
final class Framing {
  static final int MESSAGE_BYTES_MAX = 512;

  /**
   * Maximum gap between the bytes of a report. After a longer one, the report is treated as
   * truncated.
   */
  static final long GAP_MILLIS_MAX = 2_000;

  private static final byte START_BYTE_1 = (byte) 0x94;
  private static final byte START_BYTE_2 = (byte) 0xc3;
  private static final int HEAD_BYTES = 4;

  final LongAdder skippedBytes = new LongAdder();
  final LongAdder brokenReports = new LongAdder();

  /** The buffered bytes of an incomplete report. */
  private Bytes buffered = Bytes.EMPTY;

  private long lastReadMono;

  static byte[] frame(Request request) {
    byte[] message = request.toByteArray();
    ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + message.length);
    return frame
        .put(START_BYTE_1)
        .put(START_BYTE_2)
        .putShort((short) message.length)
        .put(message)
        .array();
  }

  /** Returns padding bytes that wake the radio and flush any truncated request. */
  static byte[] filler(int count) {
    byte[] filler = new byte[count];
    Arrays.fill(filler, START_BYTE_2);
    return filler;
  }

  /** Consumes received bytes and returns any reports that are now complete. */
  List<Report> decode(Bytes bytes, long nowMono) {
    List<Report> reports = new ArrayList<>();
    if (nowMono - lastReadMono > GAP_MILLIS_MAX) {
      scan(true, reports);
    }
    buffered = buffered.concat(bytes);
    lastReadMono = nowMono;
    scan(false, reports);
    return reports;
  }

  /**
   * Extracts complete reports from the buffer. Also searches within a truncated report, because
   * intact ones may follow the cut.
   */
  private void scan(boolean timedOut, List<Report> reports) {
    int at = 0;
    while (at < buffered.size()) {
      int left = buffered.size() - at;
      if (buffered.at(at) == START_BYTE_1 && (left == 1 || buffered.at(at + 1) == START_BYTE_2)) {
        int length = left < HEAD_BYTES ? 0 : buffered.intAt(at) & 0xffff;
        int end = at + HEAD_BYTES + length;
        boolean possible = length <= MESSAGE_BYTES_MAX;
        if (possible && end > buffered.size() && !timedOut) {
          break;
        } else if (possible && end <= buffered.size() && read(at + HEAD_BYTES, end, reports)) {
          at = end;
          continue;
        }
        brokenReports.increment();
      }
      skippedBytes.increment();
      at++;
    }
    buffered = buffered.slice(at, buffered.size());
  }

  private boolean read(int from, int to, List<Report> reports) {
    try {
      return reports.add(Report.parseFrom(buffered.slice(from, to).toArray()));
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }
}
