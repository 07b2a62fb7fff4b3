package io.echofield.swarmkit.core.id;

import java.util.Optional;
import java.util.function.Function;

/** Functions on {@link Decoded}. They are not its members, because programs may use that type. */
public final class Decodings {
  private Decodings() {}

  /** Converts an accepted value, and passes a reason on. */
  public static <T, R> Decoded<R> map(Decoded<T> read, Function<T, R> convert) {
    return flatMap(read, value -> new Decoded.Accepted<>(convert.apply(value)));
  }

  /** Reads on from an accepted value, and passes a reason on. */
  public static <T, R> Decoded<R> flatMap(Decoded<T> read, Function<T, Decoded<R>> next) {
    return read.fold(next, Decoded.Rejected::new);
  }

  /** Accepts a value unless there is a reason to refuse it. */
  public static <T> Decoded<T> unless(Optional<String> reason, T value) {
    return reason.isPresent()
        ? new Decoded.Rejected<>(reason.get())
        : new Decoded.Accepted<>(value);
  }

  /** Returns an accepted value, or throws the exception that is made of the reason. */
  public static <T, E extends Exception> T orThrow(Decoded<T> read, Function<String, E> refusal)
      throws E {
    if (read instanceof Decoded.Rejected<T> rejected) {
      throw refusal.apply(rejected.reason());
    }
    return ((Decoded.Accepted<T>) read).value();
  }
}
