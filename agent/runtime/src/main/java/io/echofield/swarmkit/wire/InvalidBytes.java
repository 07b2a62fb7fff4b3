package io.echofield.swarmkit.wire;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Decoded;

/**
 * Thrown for invalid input bytes; the message is the reason that is counted and shown.
 *
 * <p>Does not leave this package: every codec turns it into {@code Decoded.Rejected}. Has no stack
 * trace, because invalid input is not a bug. Reasons contain no values, so that there are few
 * different ones.
 */
final class InvalidBytes extends Exception {
  InvalidBytes(String reason) {
    super(reason, null, false, false);
  }

  /** Parses and checks bytes. */
  interface Parser<T, E extends Exception> {
    T parse() throws InvalidBytes, InvalidProtocolBufferException, E;
  }

  /**
   * Returns the parser's value, or the reason for refusing the bytes.
   *
   * @param malformed the reason to report if protobuf cannot parse the bytes; the parser's own
   *     message would not help
   */
  static <T, E extends Exception> Decoded<T> decode(String malformed, Parser<T, E> parser)
      throws E {
    try {
      return new Decoded.Accepted<>(parser.parse());
    } catch (InvalidProtocolBufferException e) {
      return new Decoded.Rejected<>(malformed);
    } catch (InvalidBytes refusal) {
      return new Decoded.Rejected<>(refusal.getMessage());
    }
  }
}
