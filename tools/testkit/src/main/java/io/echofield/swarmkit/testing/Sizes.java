package io.echofield.swarmkit.testing;

import java.util.stream.LongStream;

/**
 * The sizes and seeds of a {@link Campaign}. {@code tools/check --long} sets {@code
 * -Dechofield.full=true} and a new {@code -Dechofield.seed}.
 */
public final class Sizes {
  private Sizes() {}

  /** Returns {@code -Dechofield.NAME} if it is set, else the default or the full size. */
  public static int of(String name, int defaultSize, int fullSize) {
    int size = Boolean.getBoolean("echofield.full") ? fullSize : defaultSize;
    return Integer.getInteger("echofield." + name, size);
  }

  /**
   * Returns the size for a {@link Shortened} test: {@code normalSize} with {@code
   * -Dechofield.whole=true}, which {@code --system} and {@code --long} set, otherwise {@code
   * shortSize}.
   */
  public static int shortened(int shortSize, int normalSize) {
    return isUnshortened() ? normalSize : shortSize;
  }

  static boolean isUnshortened() {
    return Boolean.getBoolean("echofield.whole");
  }

  /** Returns {@code -Dechofield.seed}, or 1. */
  public static long firstSeed() {
    return Long.getLong("echofield.seed", 1);
  }

  /** Returns as many seeds as {@link #of} says, counting from {@link #firstSeed}. */
  public static LongStream seeds(String name, int defaultSize, int fullSize) {
    return LongStream.range(firstSeed(), firstSeed() + of(name, defaultSize, fullSize));
  }
}
