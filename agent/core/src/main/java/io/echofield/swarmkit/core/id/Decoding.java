package io.echofield.swarmkit.core.id;

import java.util.function.Function;

/** Takes the value out of a {@link Decoded}, whose own members are supported API. */
public final class Decoding {
  private Decoding() {}

  /** Returns the accepted value, or throws what {@code failure} makes of the reason. */
  public static <T, E extends Exception> T orThrow(Decoded<T> decoded, Function<String, E> failure)
      throws E {
    if (decoded instanceof Decoded.Accepted<T> good) {
      return good.value();
    }
    throw failure.apply(((Decoded.Rejected<T>) decoded).reason());
  }
}
