package io.echofield.swarmkit.core.sync.engine;

import io.echofield.swarmkit.core.sync.Message;
import io.echofield.swarmkit.core.sync.SyncHost;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Generates the stamps that order this node's messages: a session, and a counter within it.
 *
 * <p>If another process with the same key uses an equal or higher session number, this node
 * switches to a higher number. Two duplicate nodes must not raise each other's session without end,
 * so the number of these steps is bounded. Not thread-safe.
 */
public final class Sessions {
  /**
   * Maximum number of session increases caused by another process per {@link #BUMP_WINDOW_MILLIS}.
   * Further ones wait.
   */
  public static final int BUMPS_MAX = 3;

  /** Rate-limit window for {@link #BUMPS_MAX}. */
  public static final long BUMP_WINDOW_MILLIS = 600_000;

  private final SyncHost host;
  private long session;
  private long counter;
  private Message.Stamp otherProcessStamp = new Message.Stamp(0, 0);
  private final Deque<Long> bumpTimesMono = new ArrayDeque<>();

  public Sessions(long session, SyncHost host) {
    this.session = session;
    this.host = host;
  }

  /** Continues where an earlier engine of this process ended. */
  void resume(Sessions earlier) {
    session = earlier.session;
    counter = earlier.counter;
  }

  long session() {
    return session;
  }

  Message.Stamp stamp() {
    return new Message.Stamp(session, counter);
  }

  Message.Stamp nextStamp() {
    return new Message.Stamp(session, ++counter);
  }

  /**
   * Records a stamp that another process signed; returns whether it is new and its session is at
   * least this node's.
   */
  boolean recordOtherProcess(Message.Stamp stamp) {
    boolean ahead =
        stamp.session() < SyncEngine.SESSION_MAX
            && stamp.compareTo(otherProcessStamp) > 0
            && stamp.session() >= session;
    otherProcessStamp = ahead ? stamp : otherProcessStamp;
    return ahead;
  }

  /**
   * Resets the rate limit, so that a new session can start immediately. Otherwise peers would
   * mistake a duplicate's shutdown for this node's.
   */
  void resetRateLimit() {
    bumpTimesMono.clear();
  }

  /**
   * Raises the session number above that of another process with the same key, if necessary and if
   * the rate limit allows.
   */
  void bumpIfNeeded(long nowMono) {
    if (otherProcessStamp.session() < session) {
      return;
    }
    bumpTimesMono.removeIf(at -> nowMono - at >= BUMP_WINDOW_MILLIS);
    if (bumpTimesMono.size() < BUMPS_MAX) {
      bumpTimesMono.add(nowMono);
      session = otherProcessStamp.session() + 1;
      counter = 0;
      host.saveSession(session);
    }
  }
}
