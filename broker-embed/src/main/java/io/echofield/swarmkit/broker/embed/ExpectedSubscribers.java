package io.echofield.swarmkit.broker.embed;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.store.state.SavedFile;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides how long devices wait for the agent's subscribers while those are away. Devices send what
 * they have kept as soon as the broker listens, and checks and expired sessions would miss that.
 * Thread-safe.
 */
final class ExpectedSubscribers {
  /** Longest wait, as for a subscriber that has been removed from the settings. */
  static final long WAIT_MILLIS_MAX = 15_000;

  /** Longest wait for the successor of a source, which has another ID after a rename. */
  static final long SUCCESSOR_MILLIS_MAX = 5_000;

  /** Longest wait for a stored session whose client has not logged in, although others have. */
  static final long FORMER_MILLIS_MAX = 3_000;

  /**
   * Wait for a further subscriber once there are as many as before. A source may have been split.
   */
  static final long FURTHER_MILLIS = 1_000;

  private static final int FILE_BYTES_MAX = 16;

  /** Has the number of subscribers, whose IDs may change. */
  private final SavedFile file;

  @GuardedBy("this")
  private final Set<String> subscribed = new HashSet<>();

  @GuardedBy("this")
  private final Map<String, Long> absentSinceByClient = new HashMap<>();

  @GuardedBy("this")
  private final Set<String> loggedInOnce = new HashSet<>();

  @GuardedBy("this")
  private int expected;

  @GuardedBy("this")
  private OptionalLong waitEndMillis = OptionalLong.empty();

  @GuardedBy("this")
  private OptionalLong startMillis = OptionalLong.empty();

  @GuardedBy("this")
  private long furtherEndMillis = Long.MIN_VALUE;

  ExpectedSubscribers(Path file) {
    this.file = SavedFile.at(file, FILE_BYTES_MAX, SavedFile.Trait.CACHE);
    this.expected = this.file.readText(Integer::parseInt).orElse(0);
  }

  /** Begins the waits of a start, so that a first message which comes later is not held. */
  synchronized void onStart(long monoMillis) {
    startMillis = OptionalLong.of(monoMillis);
  }

  synchronized void onSubscribed(String clientId, Predicate<String> isConnected, long monoMillis) {
    subscribed.removeIf(isConnected.negate());
    subscribed.add(clientId);
    if (subscribed.size() >= expected) {
      if (expected > 0 || monoMillis < furtherEndMillis) {
        furtherEndMillis = monoMillis + FURTHER_MILLIS;
      }
      endWait();
    }
  }

  synchronized void onLeave(String clientId, long monoMillis) {
    absentSinceByClient.put(clientId, monoMillis);
    if (subscribed.remove(clientId) && expected == 0) {
      expected = subscribed.size() + 1;
      waitEndMillis = OptionalLong.of(monoMillis + SUCCESSOR_MILLIS_MAX);
    }
  }

  /** Keeps the next start from waiting for a source that has been removed or renamed. */
  synchronized void onStop(Predicate<String> isConnected) {
    // If all are gone, the node has closed them for a reload.
    if (expected == 0 && subscribed.stream().anyMatch(isConnected)) {
      subscribed.removeIf(isConnected.negate());
      endWait();
    }
  }

  synchronized boolean hasAny() {
    return expected > 0 || !subscribed.isEmpty();
  }

  synchronized void onLogin(String clientId) {
    absentSinceByClient.remove(clientId);
    loggedInOnce.add(clientId);
    subscribed.remove(clientId); // A removed source logs in, but does not subscribe.
  }

  /** Returns whether a message should still wait for a session whose client is not connected. */
  synchronized boolean isAwaited(String clientId, long monoMillis) {
    // The agent's clients start together, so one that stays away belongs to a former source.
    boolean isFormer = !subscribed.isEmpty() && !loggedInOnce.contains(clientId);
    long sinceMillis =
        loggedInOnce.contains(clientId) ? monoMillis : startMillis.orElse(monoMillis);
    return monoMillis - absentSinceByClient.computeIfAbsent(clientId, id -> sinceMillis)
        < (isFormer ? FORMER_MILLIS_MAX : WAIT_MILLIS_MAX);
  }

  /** Returns whether all messages should still wait, after a start or during a reload. */
  synchronized boolean areMissing(long monoMillis) {
    if (expected > 0) {
      waitEndMillis =
          OptionalLong.of(waitEndMillis.orElse(startMillis.orElse(monoMillis) + WAIT_MILLIS_MAX));
      if (monoMillis >= waitEndMillis.getAsLong()) {
        endWait();
      }
    }
    return expected > 0 || monoMillis < furtherEndMillis;
  }

  @GuardedBy("this")
  private void endWait() {
    expected = 0;
    file.save(String.valueOf(subscribed.size()));
  }
}
