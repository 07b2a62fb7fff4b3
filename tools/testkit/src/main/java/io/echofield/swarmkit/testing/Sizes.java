package io.echofield.swarmkit.testing;

import java.util.stream.LongStream;

/**
 * The sizes and seeds of a {@link Campaign}. {@code tools/check --long} sets {@code
 * -Dechofield.full=true} and a new {@code -Dechofield.seed}.
 */
public final class Sizes {
  private Sizes() {}

  /** Returns {@code -Dechofield.NAME} if it is set, else the default or the full size. */
  public static int of(String name, int usual, int full) {
    int size = Boolean.getBoolean("echofield.full") ? full : usual;
    return Integer.getInteger("echofield." + name, size);
  }

  /**
   * Returns the size for a {@link Shortened} test: {@code whole} with {@code
   * -Dechofield.whole=true}, which {@code --system} and {@code --long} set, otherwise {@code
   * brief}.
   */
  public static int shortened(int brief, int whole) {
    return isWhole() ? whole : brief;
  }

  static boolean isWhole() {
    return Boolean.getBoolean("echofield.whole");
  }

  /** Returns {@code -Dechofield.seed}, or 1. */
  public static long firstSeed() {
    return Long.getLong("echofield.seed", 1);
  }

  /** Returns as many seeds as {@link #of} says, counting from {@link #firstSeed}. */
  public static LongStream seeds(String name, int usual, int full) {
    return LongStream.range(firstSeed(), firstSeed() + of(name, usual, full));
  }
}
