package io.echofield.swarmkit.feature.transfer.live;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.transport.TransferRouter;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.feature.transfer.live.RunningOutputs.Attempt;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.util.Optional;

/**
 * Reads the live output of one attempt for one watcher, with a small read-ahead buffer (Y-9). It
 * has no timer: if the watcher stops polling, the requests stop. Thread-safe.
 */
final class LiveWatch {
  /** Time without a poll after which read-ahead stops. */
  static final long IDLE_TIMEOUT_MILLIS = 2_000;

  private static final int LENGTH_BYTES_MIN = 1_024;

  /**
   * Round-trip time below which the part size grows. The limit keeps parts from saturating a slow
   * link.
   */
  private static final long FAST_REPLY_MILLIS = 500;

  /** Approximate size of a request plus the headers of its reply. */
  private static final int OVERHEAD_BYTES = 400;

  // Maximum backoff for unanswered requests: by default, and on a metered or slow link.
  private static final long RETRY_MILLIS_MAX = 4_000;
  private static final long COSTLY_RETRY_MILLIS_MAX = 32_000;

  private static final long RETRY_MILLIS_MIN = 1_000;

  // Set at construction.
  private final Author self;
  private final Author runner;
  private final Attempt attempt;
  private final TransferRouter router;

  // Output that the watcher has not confirmed yet.
  @GuardedBy("this")
  private long bufferOffset;

  @GuardedBy("this")
  private Bytes buffer = Bytes.EMPTY;

  // State from the watcher's last poll.
  @GuardedBy("this")
  private long lastPollMillis;

  @GuardedBy("this")
  private Optional<NextHop> nextHop = Optional.empty();

  @GuardedBy("this")
  private boolean costly;

  @GuardedBy("this")
  private int bufferBytesMax;

  // Request state.
  @GuardedBy("this")
  private int lengthBytes = LENGTH_BYTES_MIN;

  @GuardedBy("this")
  private long requestedMillis;

  @GuardedBy("this")
  private long requests;

  @GuardedBy("this")
  private Optional<Refusal> refusal = Optional.empty();

  /** Number of requests since the last part. */
  @GuardedBy("this")
  private int unanswered;

  @GuardedBy("this")
  private long retryMillis;

  LiveWatch(Author self, Author runner, Attempt attempt, TransferRouter router, long nowMillis) {
    this.self = self;
    this.runner = runner;
    this.attempt = attempt;
    this.router = router;
    this.lastPollMillis = nowMillis;
  }

  /** Sets the route to the machine. {@code isCostly} is true if it is metered or slow. */
  synchronized void setRoute(Optional<NextHop> hop, boolean isCostly) {
    nextHop = hop;
    costly = isCostly;
  }

  /**
   * Returns the output received from {@code offset} onwards, and requests more unless {@code
   * bytesMax} bytes are buffered.
   */
  synchronized Bytes poll(long offset, int bytesMax, long nowMillis) {
    boolean continues = bufferOffset <= offset && offset <= bufferEnd();
    buffer = continues ? buffer.slice((int) (offset - bufferOffset), buffer.size()) : Bytes.EMPTY;
    bufferOffset = offset;
    lastPollMillis = nowMillis;
    bufferBytesMax = bytesMax;
    if (unanswered == 0 || nowMillis - requestedMillis >= retryMillis) {
      request(nowMillis);
    }
    return buffer;
  }

  /** Handles a live-output reply, ignoring those for other attempts. Never blocks. */
  synchronized void onReply(TransferMessage message, long nowMillis) {
    if (!message.from().equals(runner) || !Attempt.of(message).equals(attempt)) {
      return;
    }
    if (message.content() instanceof Refusal why) {
      refusal = Optional.of(why);
    } else if (message.content() instanceof Part part
        && part.offset() == bufferEnd()
        && unanswered > 0) {
      if (part.bytes().size() >= lengthBytes) {
        lengthBytes =
            nowMillis - requestedMillis < FAST_REPLY_MILLIS
                ? Math.min(TransferMessage.PART_BYTES_MAX, 2 * lengthBytes)
                : Math.max(LENGTH_BYTES_MIN, lengthBytes / 2);
      }
      buffer = buffer.concat(part.bytes());
      refusal = Optional.empty();
      unanswered = 0;
      if (nowMillis - lastPollMillis < IDLE_TIMEOUT_MILLIS) {
        request(nowMillis);
      }
    }
  }

  @GuardedBy("this")
  private void request(long nowMillis) {
    if (nextHop.isEmpty() || buffer.size() >= bufferBytesMax) {
      return;
    }
    requestedMillis = nowMillis;
    unanswered++;
    retryMillis =
        costly || isTooExpensive()
            ? Backoff.delayMillis(unanswered, RETRY_MILLIS_MAX, COSTLY_RETRY_MILLIS_MAX)
            : Backoff.delayMillis(unanswered, RETRY_MILLIS_MIN, RETRY_MILLIS_MAX);
    requests++;
    boolean paid = bufferEnd() + requests * OVERHEAD_BYTES < Transfer.UNCONFIRMED_BYTES_MAX;
    // The sender holds the request until the retry arrives, which may have to wait for the next
    // poll.
    int holdSeconds = (int) ((retryMillis + IDLE_TIMEOUT_MILLIS) / 1_000);
    Request request =
        new Request(
            Bytes.EMPTY,
            holdSeconds,
            bufferEnd(),
            lengthBytes,
            nextHop.get().partBytesMax(),
            lengthBytes,
            paid);
    Optional<Refusal> own = router.checkCost(nextHop.get(), request);
    if (own.isPresent()) {
      refusal = own;
    } else {
      router.send(
          nextHop, new TransferMessage(self, runner, 0, attempt.task(), attempt.number(), request));
    }
  }

  @GuardedBy("this")
  private long bufferEnd() {
    return bufferOffset + buffer.size();
  }

  /** Whether a metered link on the route has refused to carry more output. */
  synchronized boolean isTooExpensive() {
    return refusal.filter(why -> why == Refusal.METERED || why == Refusal.BUDGET).isPresent();
  }

  synchronized long lastPollMillis() {
    return lastPollMillis;
  }
}
