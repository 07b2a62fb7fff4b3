package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.link.Traffic;
import java.io.IOException;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;

/** Reads a response body up to a maximum length, skipping leading keep-alive (zero) bytes. */
final class LimitedBody implements BodySubscriber<byte[]> {
  private final int bytesMax;
  private final CompletableFuture<byte[]> body = new CompletableFuture<>();
  private final List<byte[]> chunks = new ArrayList<>();
  private final Traffic traffic;
  private final Runnable onFirstByte;
  private Subscription subscription;
  private int size;

  /**
   * Creates the reader of one body.
   *
   * @param traffic counts the bytes read
   * @param onFirstByte runs before the first byte that is not skipped
   */
  LimitedBody(int bytesMax, Traffic traffic, Runnable onFirstByte) {
    this.bytesMax = bytesMax;
    this.traffic = traffic;
    this.onFirstByte = onFirstByte;
  }

  @Override
  public CompletionStage<byte[]> getBody() {
    return body;
  }

  @Override
  public void onSubscribe(Subscription newSubscription) {
    subscription = newSubscription;
    newSubscription.request(Long.MAX_VALUE);
  }

  @Override
  public void onNext(List<ByteBuffer> parts) {
    traffic.recordRead(parts.stream().mapToInt(ByteBuffer::remaining).sum());
    for (ByteBuffer part : parts) {
      while (size == 0 && part.hasRemaining() && part.get(part.position()) == 0) {
        part.get();
      }
      if (size == 0 && part.hasRemaining()) {
        onFirstByte.run();
      }
      if (size + part.remaining() > bytesMax) {
        subscription.cancel();
        body.completeExceptionally(new IOException("the answer is too long"));
        return;
      }
      if (part.hasRemaining()) {
        byte[] copy = new byte[part.remaining()];
        part.get(copy);
        chunks.add(copy);
        size += copy.length;
      }
    }
  }

  @Override
  public void onError(Throwable failure) {
    body.completeExceptionally(failure);
  }

  @Override
  public void onComplete() {
    ByteBuffer all = ByteBuffer.allocate(size);
    chunks.forEach(all::put);
    chunks.clear();
    body.complete(all.array());
  }
}
