package io.echofield.swarmkit.wire;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Message;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Encodes the upper bounds of ranges with prefix compression; see {@code Ranges.bounds} in {@code
 * sync.proto}. The encoding is canonical. Has no side effects.
 */
final class RangeBoundsWire {
  private static final int END = 0;

  /**
   * Marker byte of the long form. It is not a valid short form, because only the end marker has an
   * empty suffix.
   */
  private static final int LONG_FORM = 0x10;

  private static final int SHORT_MAX = 15;

  private RangeBoundsWire() {}

  /**
   * Encodes the upper bounds, which must be in ascending order.
   *
   * @throws IllegalArgumentException if a bound is too long
   */
  static ByteString write(List<Message.Ranges.Range> ranges) {
    ByteString.Output out = ByteString.newOutput();
    byte[] previous = new byte[0];
    for (Message.Ranges.Range range : ranges) {
      byte[] upper = range.upper().toArray();
      FrameBounds.require(upper.length, FrameBounds.RANGE_UPPER_BYTES_MAX, "bytes of a bound");
      int shared = sharedPrefixLength(previous, upper);
      int rest = upper.length - shared;
      if (upper.length == 0) {
        out.write(END);
      } else if (isShort(shared, rest)) {
        out.write((shared << 4) | rest);
      } else {
        out.write(LONG_FORM);
        out.write(shared);
        out.write(rest);
      }
      out.write(upper, shared, rest);
      previous = upper;
    }
    return out.toByteString();
  }

  static List<Bytes> read(ByteString bounds) throws InvalidBytes {
    List<Bytes> uppers = new ArrayList<>();
    Bytes previous = Bytes.EMPTY;
    int at = 0;
    while (at < bounds.size()) {
      Limits.checkCount(uppers.size() + 1, FrameBounds.RANGES_MAX, "ranges");
      Limits.require(uppers.isEmpty() || !previous.isEmpty(), "range after the end of the space");
      int first = bounds.byteAt(at++) & 0xff;
      int shared = first >>> 4;
      int rest = first & SHORT_MAX;
      if (first != END && rest == 0) {
        Limits.require(first == LONG_FORM && at + 2 <= bounds.size(), "range bound malformed");
        shared = bounds.byteAt(at++) & 0xff;
        rest = bounds.byteAt(at++) & 0xff;
        Limits.require(!isShort(shared, rest) && rest > 0, "range bound malformed");
      }
      Limits.require(
          shared <= previous.size() && rest <= bounds.size() - at, "range bound malformed");
      Limits.require(shared + rest <= FrameBounds.RANGE_UPPER_BYTES_MAX, "range bound too long");
      // This comparison checks both that bounds ascend and that the shared prefix is maximal.
      Limits.require(
          first == END
              || shared == previous.size()
              || (bounds.byteAt(at) & 0xff) > (previous.at(shared) & 0xff),
          "ranges not in order");
      previous = previous.slice(0, shared).concat(Limits.bytes(bounds.substring(at, at + rest)));
      uppers.add(previous);
      at += rest;
    }
    return uppers;
  }

  /** Returns the size of one bound. */
  static int encodedSize(Bytes previous, Bytes upper) {
    int shared = sharedPrefixLength(previous.toArray(), upper.toArray());
    int rest = upper.size() - shared;
    return (upper.isEmpty() || isShort(shared, rest) ? 1 : 3) + rest;
  }

  private static int sharedPrefixLength(byte[] previous, byte[] upper) {
    int mismatch = Arrays.mismatch(previous, upper);
    return mismatch < 0 ? upper.length : mismatch;
  }

  private static boolean isShort(int shared, int rest) {
    return shared <= SHORT_MAX && rest <= SHORT_MAX;
  }
}
