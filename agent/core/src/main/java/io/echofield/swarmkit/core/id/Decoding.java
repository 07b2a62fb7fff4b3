package io.echofield.swarmkit.core.id;

import java.util.Optional;
import java.util.function.Function;

/**
 * Utilities for {@link Decoded}, kept here so that they do not become part of its supported API.
 */
public final class Decoding {
  private Decoding() {}

  /** Converts an accepted value; a rejection is propagated. */
  public static <T, R> Decoded<R> map(Decoded<T> read, Function<T, R> convert) {
    return flatMap(read, value -> new Decoded.Accepted<>(convert.apply(value)));
  }

  /** Applies a further decoding step to an accepted value; a rejection is propagated. */
  public static <T, R> Decoded<R> flatMap(Decoded<T> read, Function<T, Decoded<R>> next) {
    return read.fold(next, Decoded.Rejected::new);
  }

  /** Accepts a value unless there is a reason to refuse it. */
  public static <T> Decoded<T> acceptUnless(Optional<String> reason, T value) {
    return reason.isPresent()
        ? new Decoded.Rejected<>(reason.get())
        : new Decoded.Accepted<>(value);
  }

  /**
   * Returns the accepted value, or throws the exception that {@code failure} creates from the
   * reason.
   */
  public static <T, E extends Exception> T orThrow(Decoded<T> decoded, Function<String, E> failure)
      throws E {
    return switch (decoded) {
      case Decoded.Accepted(var value) -> value;
      case Decoded.Rejected(var reason) -> throw failure.apply(reason);
    };
  }
}
