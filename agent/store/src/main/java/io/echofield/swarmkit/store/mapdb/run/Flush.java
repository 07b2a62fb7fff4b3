package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.store.mapdb.cell.Memtable;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;

/** Writes a memtable as a run in the background. */
public final class Flush {
  private final BatchRange span;
  private final CompletableFuture<Void> completion;

  public Flush(BatchRange span, CompletableFuture<Void> completion) {
    this.span = span;
    this.completion = completion;
  }

  public BatchRange span() {
    return span;
  }

  /** Starts writing; the memtable must not change from now on. */
  public static Flush begin(RunFiles files, BatchRange span, Memtable memtable, Executor executor) {
    return new Flush(
        span,
        CompletableFuture.runAsync(
            () -> {
              try {
                RunBuilder.build(files, span, memtable);
              } catch (IOException e) {
                throw new CompletionException(e);
              }
            },
            executor));
  }

  public boolean isDone() {
    return completion.isDone();
  }

  /**
   * Waits until the run is written.
   *
   * @throws IOException if writing it failed
   */
  public void join() throws IOException {
    try {
      completion.join();
    } catch (CompletionException e) {
      Throwable cause = e.getCause();
      throw cause instanceof IOException io ? io : new IOException(cause.toString(), cause);
    }
  }
}
