package io.echofield.swarmkit.link.http;

import io.echofield.swarmkit.link.Traffic;
import java.io.IOException;
import java.io.InputStream;
import java.net.http.HttpResponse.BodySubscriber;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow.Subscription;

/** Reads a response body up to a maximum length, skipping leading keep-alive (zero) bytes. */
final class LimitedBody implements BodySubscriber<InputStream> {
  private final int bytesMax;
  private final CompletableFuture<InputStream> body = new CompletableFuture<>();
  private final Queue<ByteBuffer> chunks = new ArrayDeque<>();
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
  public CompletionStage<InputStream> getBody() {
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
        chunks.add(ByteBuffer.wrap(copy));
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
    body.complete(new ChunkStream());
  }

  /** Reads the complete body, and releases each chunk once it has been read. */
  private final class ChunkStream extends InputStream {
    @Override
    public int available() {
      return size;
    }

    @Override
    public int read() {
      byte[] one = new byte[1];
      return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] target, int offset, int length) {
      if (chunks.isEmpty()) {
        return length == 0 ? 0 : -1;
      }

      ByteBuffer chunk = chunks.element();
      int count = Math.min(length, chunk.remaining());
      chunk.get(target, offset, count);
      size -= count;
      if (!chunk.hasRemaining()) {
        chunks.remove();
      }
      return count;
    }
  }
}
