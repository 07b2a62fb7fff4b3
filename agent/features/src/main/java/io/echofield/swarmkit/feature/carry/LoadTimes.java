package io.echofield.swarmkit.feature.carry;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.node.peer.PeerClocks;
import java.util.OptionalLong;

/** Hides the times of loading that this node took while its clock was wrong. Thread-safe. */
final class LoadTimes {
  private static final long THRESHOLD_MILLIS = PeerClocks.OFFSET_THRESHOLD_MILLIS;

  @GuardedBy("this")
  private OptionalLong wallOffsetMillis = OptionalLong.empty();

  @GuardedBy("this")
  private long clockSetMillis;

  @GuardedBy("this")
  private long joinedMillis;

  /** Records both clocks, and when this node joined by the authority's clock. */
  synchronized void observe(long wallMillis, long monoMillis, long memberSinceMillis) {
    long offset = wallMillis - monoMillis;
    if (Math.abs(offset - wallOffsetMillis.orElse(offset)) >= THRESHOLD_MILLIS) {
      clockSetMillis = wallMillis;
    }
    wallOffsetMillis = OptionalLong.of(offset);
    joinedMillis = memberSinceMillis;
  }

  /** Returns the time; 0 if it is in the future, or before the node joined or its clock was set. */
  synchronized long shown(long loadedMillis, long nowMillis) {
    long earliest = Math.max(clockSetMillis, joinedMillis - THRESHOLD_MILLIS);
    return earliest <= loadedMillis && loadedMillis < nowMillis + THRESHOLD_MILLIS
        ? loadedMillis
        : 0;
  }
}
