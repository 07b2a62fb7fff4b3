package io.echofield.swarmkit.core.text;

/**
 * Converts a program's terminal output to plain text, chunk by chunk. It removes escape sequences
 * (ECMA-48), bidirectional overrides and all control characters but tabs and line feeds. A carriage
 * return ends its line, so that no text is overwritten. Not thread-safe.
 */
public final class TerminalCodes {
  private static final char ESC = 0x1b;
  private static final char BEL = 0x07;

  private enum State {
    TEXT,
    ESCAPE,
    /** After ESC and an intermediate byte, as in the choice of a character set. */
    INTERMEDIATE,
    /** In a control sequence, such as a colour. */
    SEQUENCE,
    /** In a control string, such as a window title. */
    STRING
  }

  private State state = State.TEXT;
  private boolean lineHasText;
  private boolean endedByReturn;

  /** Removes all terminal codes from a complete string. */
  public static String strip(String text) {
    return new TerminalCodes().next(text);
  }

  /** Strips terminal codes from the next chunk of output. A code may span chunks. */
  public String next(String piece) {
    StringBuilder plain = new StringBuilder(piece.length());
    for (int i = 0; i < piece.length(); i++) {
      char c = piece.charAt(i);
      if (!isPartOfCode(c)) {
        state = State.TEXT;
        append(c, plain);
      }
    }
    return plain.toString();
  }

  /**
   * Advances the parser, and returns whether the character belongs to a code. A line feed ends any
   * code, so that a malformed one hides no further lines.
   */
  private boolean isPartOfCode(char c) {
    if (c == ESC) {
      state = State.ESCAPE;
    } else if (c >= 0x80 && c <= 0x9f) {
      state = afterEscape((char) (c - 0x40));
    } else if (state == State.STRING && c != '\n') {
      state = c == BEL ? State.TEXT : state;
    } else if (state == State.TEXT || c < ' ' || c > '~') {
      return false;
    } else if (state == State.ESCAPE) {
      state = afterEscape(c);
    } else if (c >= (state == State.SEQUENCE ? '@' : '0')) {
      state = State.TEXT;
    }
    return true;
  }

  private static State afterEscape(char c) {
    return switch (c) {
      case '[' -> State.SEQUENCE;
      case ']', 'P', 'X', '^', '_' -> State.STRING;
      default -> c < '0' ? State.INTERMEDIATE : State.TEXT;
    };
  }

  private void append(char c, StringBuilder plain) {
    if (c == '\n' || (c == '\r' && lineHasText)) {
      plain.append(endedByReturn ? "" : "\n");
      endedByReturn = c == '\r';
      lineHasText = false;
    } else if (c == '\b'
        && lineHasText
        && !plain.isEmpty()
        && plain.charAt(plain.length() - 1) != '\n') {
      // Apply the backspace: man pages render bold text as letter, backspace, letter.
      plain.setLength(plain.offsetByCodePoints(plain.length(), -1));
    } else if (c == '\t' || !(Character.isISOControl(c) || isOverride(c))) {
      plain.append(c);
      endedByReturn = false;
      lineHasText = true;
    }
  }

  private static boolean isOverride(char c) {
    return (c >= 0x202a && c <= 0x202e) || (c >= 0x2066 && c <= 0x2069);
  }
}
