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
 * cut off may take the next one with it. Not thread-safe, except for the counters.
 */
final class Framing {
  static final int MESSAGE_BYTES_MAX = 512;

  /**
   * Maximum gap between the bytes of a report. After a longer one, the report is treated as
   * truncated.
   */
  static final long GAP_MILLIS_MAX = 2_000;

  private static final byte FIRST = (byte) 0x94;
  private static final byte SECOND = (byte) 0xc3;
  private static final int HEAD_BYTES = 4;

  final LongAdder skippedBytes = new LongAdder();
  final LongAdder brokenReports = new LongAdder();

  /** The buffered bytes of an incomplete report. */
  private Bytes rest = Bytes.EMPTY;

  private long restMono;

  static byte[] frame(Request request) {
    byte[] message = request.toByteArray();
    ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + message.length);
    return frame.put(FIRST).put(SECOND).putShort((short) message.length).put(message).array();
  }

  /** Returns bytes that wake a radio, and help to complete a request that was cut off. */
  static byte[] filler(int count) {
    byte[] filler = new byte[count];
    Arrays.fill(filler, SECOND);
    return filler;
  }

  /** Returns the reports that these bytes complete. */
  List<Report> take(Bytes more, long nowMono) {
    List<Report> reports = new ArrayList<>();
    if (nowMono - restMono > GAP_MILLIS_MAX) {
      scan(true, reports);
    }
    rest = rest.concat(more);
    restMono = nowMono;
    scan(false, reports);
    return reports;
  }

  /**
   * Extracts complete reports from the buffer. Also searches within a truncated report, because
   * intact ones may follow the cut.
   */
  private void scan(boolean ended, List<Report> reports) {
    int at = 0;
    while (at < rest.size()) {
      int left = rest.size() - at;
      if (rest.at(at) == FIRST && (left == 1 || rest.at(at + 1) == SECOND)) {
        int length = left < HEAD_BYTES ? 0 : rest.intAt(at) & 0xffff;
        int end = at + HEAD_BYTES + length;
        boolean possible = length <= MESSAGE_BYTES_MAX;
        if (possible && end > rest.size() && !ended) {
          break;
        } else if (possible && end <= rest.size() && read(at + HEAD_BYTES, end, reports)) {
          at = end;
          continue;
        }
        brokenReports.increment();
      }
      skippedBytes.increment();
      at++;
    }
    rest = rest.slice(at, rest.size());
  }

  private boolean read(int from, int to, List<Report> reports) {
    try {
      return reports.add(Report.parseFrom(rest.slice(from, to).toArray()));
    } catch (InvalidProtocolBufferException e) {
      return false;
    }
  }
}
