package io.echofield.swarmkit.tools.cli.status;

import io.echofield.swarmkit.tools.cli.Stty;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Reads single keys from the terminal, without echo and without Enter.
 *
 * <p>{@link #close} restores the terminal. Ctrl-Z is off until then: otherwise the shell would
 * continue on a terminal that does not echo.
 */
final class KeyReader implements AutoCloseable {
  static final int NONE = -1;

  /** Longest wait for a key, in tenths of a second. */
  private static final int WAIT_TENTHS = 2;

  private final InputStream in;
  private final Optional<String> savedSettings;

  KeyReader(InputStream in, Optional<String> savedSettings) {
    this.in = in;
    this.savedSettings = savedSettings;
  }

  /**
   * Switches the terminal to single-key input. If {@code isTerminal} is false, the reader never
   * returns a key.
   */
  static KeyReader open(InputStream in, boolean isTerminal) {
    Optional<String> savedSettings = isTerminal ? Stty.run("-g") : Optional.empty();
    savedSettings.ifPresent(saved ->
        Stty.run("-icanon", "-echo", "min", "0", "time", "" + WAIT_TENTHS, "susp", "undef"));
    return new KeyReader(in, savedSettings);
  }

  /**
   * Returns the next key, or {@link #NONE} if none is pressed within {@value #WAIT_TENTHS} tenths
   * of a second.
   */
  int next() throws IOException, InterruptedException {
    if (savedSettings.isPresent()) {
      // A read that times out looks like the end of input. If the terminal is gone, a signal ends
      // the process.
      return in.read();
    }
    TimeUnit.MILLISECONDS.sleep(WAIT_TENTHS * 100L);
    return NONE;
  }

  /** Restores the terminal's settings. */
  @Override
  public void close() {
    savedSettings.ifPresent(Stty::run);
  }
}
