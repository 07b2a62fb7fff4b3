package io.echofield.swarmkit.tools.show;

/**
 * Applies ANSI colours to text, and holds the output's line width.
 *
 * @param enabled whether to use colours. They only repeat what the words say.
 * @param columns maximum width of a line
 */
public record Colours(boolean enabled, int columns) {
  private static final String RESET = "\u001b[0m";

  /** Colours without a limit on width. */
  public Colours(boolean enabled) {
    this(enabled, Integer.MAX_VALUE);
  }

  /** Returns the width of a text without its colour codes. */
  static int width(String coloured) {
    return Columns.of(coloured.replaceAll("\u001b\\[[0-9]*m", ""));
  }

  public String state(String word) {
    return switch (word) {
      case "ok", "up", "done" -> green(word);
      case "degraded", "suspect", "silent", "connecting", "running", "claimed", "note" ->
          yellow(word);
      case "critical", "offline", "down", "failed", "fix" -> red(word);
      default -> word;
    };
  }

  String green(String text) {
    return colour("\u001b[32m", text);
  }

  String yellow(String text) {
    return colour("\u001b[33m", text);
  }

  public String red(String text) {
    return colour("\u001b[31m", text);
  }

  public String bold(String text) {
    return colour("\u001b[1m", text);
  }

  private String colour(String start, String text) {
    return enabled && !text.isEmpty() ? start + text + RESET : text;
  }
}
