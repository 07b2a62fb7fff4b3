package io.echofield.swarmkit.notice.host;

import java.io.ByteArrayOutputStream;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;

/** Reads only the start of a response body, because the body may be unbounded. */
final class TruncatedBody implements HttpResponse.BodySubscriber<String> {
  static final int BYTES_MAX = 8_192;

  /** Timeout for reading the body. After it, the part received so far is used. */
  private static final long TIMEOUT_SECONDS = 60;

  private final CompletableFuture<String> text = new CompletableFuture<>();
  private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
  private Flow.Subscription subscription;

  @Override
  public CompletionStage<String> getBody() {
    return text;
  }

  @Override
  public void onSubscribe(Flow.Subscription newSubscription) {
    subscription = newSubscription;
    CompletableFuture.delayedExecutor(TIMEOUT_SECONDS, TimeUnit.SECONDS, Runnable::run)
        .execute(this::truncate);
    newSubscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> buffers) {
    for (ByteBuffer buffer : buffers) {
      byte[] next = new byte[Math.min(buffer.remaining(), BYTES_MAX - bytes.size())];
      buffer.get(next);
      bytes.writeBytes(next);
    }
    if (bytes.size() == BYTES_MAX) {
      truncate();
    }
  }

  private void truncate() {
    if (!text.isDone()) {
      onComplete();
      subscription.cancel();
    }
  }

  /**
   * Completes with the part received so far, because a truncated response still has a valid status.
   */
  @Override
  public void onError(Throwable cause) {
    onComplete();
  }

  @Override
  public void onComplete() {
    text.complete(bytes.toString(StandardCharsets.UTF_8));
  }
}
