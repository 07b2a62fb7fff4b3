package io.echofield.swarmkit.tools.show;

/**
 * The size of a terminal.
 *
 * @param columns characters per line
 * @param lines visible lines
 */
public record ScreenSize(int columns, int lines) {
  /** The size assumed for a terminal that does not report one. */
  public static final ScreenSize DEFAULT = new ScreenSize(80, 24);

  /** Returns the usable width. Some terminals start a new line after text in the last column. */
  public int textColumns() {
    return Math.max(1, columns - 1);
  }
}
