package io.echofield.swarmkit.feature.transfer.tasks;

import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Tracks the progress of the transfers that this node sends or receives. Thread-safe. */
public final class ProgressBoard {
  /** The speed is measured over at least this time. */
  private static final long SPEED_WINDOW_MILLIS = 3_000;

  /** Time without progress after which no remaining time is estimated. */
  private static final long STALE_MILLIS = 15_000;

  private final Map<TaskKey, Progress> progressByTask = new ConcurrentHashMap<>();

  /**
   * The state of one transfer.
   *
   * @param size the total size; 0 until it is known
   * @param markBytes the bytes received when the speed was last measured, at {@code markMillis}
   */
  public record Progress(
      long bytes,
      long size,
      Optional<Refusal> refusal,
      double bytesPerSecond,
      long markBytes,
      long markMillis) {
    public Optional<Long> secondsLeft() {
      boolean moves = bytesPerSecond > 0 && LinkThread.monoMillis() - markMillis < STALE_MILLIS;
      return moves && refusal.isEmpty()
          ? Optional.of(Math.round((size - bytes) / bytesPerSecond))
          : Optional.empty();
    }
  }

  void update(TaskKey task, long bytes, long size, Optional<Refusal> refusal) {
    long now = LinkThread.monoMillis();
    progressByTask.merge(
        task,
        new Progress(bytes, size, refusal, 0, bytes, now),
        (old, fresh) -> {
          long millis = now - old.markMillis();
          if (millis < SPEED_WINDOW_MILLIS) {
            // The first bytes may have been on the disk already.
            long mark = old.markBytes() == 0 ? bytes : old.markBytes();
            return new Progress(bytes, size, refusal, old.bytesPerSecond(), mark, old.markMillis());
          }
          double speed = Math.max(0, bytes - old.markBytes()) * 1_000.0 / millis;
          double mean =
              speed == 0 || old.bytesPerSecond() == 0 ? speed : (speed + old.bytesPerSecond()) / 2;
          return new Progress(bytes, size, refusal, mean, bytes, now);
        });
  }

  public Optional<Progress> of(TaskKey task) {
    return Optional.ofNullable(progressByTask.get(task));
  }

  void retainOnly(Set<TaskKey> open) {
    progressByTask.keySet().retainAll(open);
  }
}
