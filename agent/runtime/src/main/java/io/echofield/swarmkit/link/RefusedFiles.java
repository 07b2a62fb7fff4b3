package io.echofield.swarmkit.link;

/**
 * Decides when to log the refused files of a folder: when the first ones appear, whenever their
 * number has doubled, and when none is left. Not thread-safe.
 */
public final class RefusedFiles {
  private long lastLoggedCount;

  /** Returns whether to log, given the number of refused files at this moment. */
  public boolean shouldLog(long refused) {
    boolean log = refused == 0 ? lastLoggedCount > 0 : refused >= 2 * lastLoggedCount;
    lastLoggedCount = log ? refused : lastLoggedCount;
    return log;
  }
}
