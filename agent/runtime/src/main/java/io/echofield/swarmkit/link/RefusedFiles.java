package io.echofield.swarmkit.link;

/**
 * Decides when to log the refused files of a folder: when the first ones appear, whenever their
 * number has doubled, and when none is left. Not thread-safe.
 */
public final class RefusedFiles {
  private long logged;

  /** Returns whether to log, given the number of refused files at this moment. */
  public boolean isNews(long refused) {
    boolean news = refused == 0 ? logged > 0 : refused >= 2 * logged;
    logged = news ? refused : logged;
    return news;
  }
}
