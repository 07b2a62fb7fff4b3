package io.echofield.swarmkit.remedy;

import java.util.concurrent.TimeUnit;

/** The timeout of a script, as a fixed parameter of its action. */
public final class ScriptTimeout {
  public static final String PARAMETER = "timeout_ms";

  /** The timeout that represents {@code # timeout: none}. */
  public static final long NONE_MILLIS = TimeUnit.DAYS.toMillis(100 * 365);

  private ScriptTimeout() {}

  /** Whether an action is a script that may run for ever. */
  public static boolean isUnlimited(Action action) {
    return Long.toString(NONE_MILLIS).equals(action.fixed().get(PARAMETER));
  }
}
