package io.echofield.swarmkit.remedy;

import java.util.Optional;

/** Writes and reads the reason why a script failed. The ledger stores it, so it never changes. */
public final class ScriptEnd {
  /** Begins {@link #killed}. */
  public static final String KILLED = "the script was killed after ";

  /** Begins {@link #exited}. */
  public static final String ENDED = "the script ended with ";

  private static final String EXIT = ENDED + "exit code ";

  private ScriptEnd() {}

  public static String killed(String timeout) {
    return KILLED + "its timeout of " + timeout;
  }

  public static String exited(int code) {
    return EXIT + code;
  }

  /** Returns the code in a text of {@link #exited}; empty for any other reason. */
  public static Optional<String> exitCode(String reason) {
    return Optional.of(reason)
        .filter(text -> text.matches(EXIT + "-?[0-9]+"))
        .map(text -> text.substring(EXIT.length()));
  }
}
