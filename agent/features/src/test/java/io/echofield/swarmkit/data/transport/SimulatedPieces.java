package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Moves whole pieces onto a simulated disk. A subclass decides when they arrive. */
public abstract class SimulatedPieces implements PieceTransport {
  public Runnable beforeDownload = () -> {};
  public long sentBytes;

  protected final Map<Bytes, Manifest.Content> servedById = new HashMap<>();

  /** Returns what runs each attempt of a new download: later, repeatedly or never. */
  protected abstract Executor routeOf(Wanted piece);

  protected abstract FileTree readersDisk();

  @Override
  public final void send(Subject subject, Author to, Bytes note) {
    throw new AssertionError("notes go through a NoteSender");
  }

  @Override
  public final Runnable serve(Author reader, Manifest manifest, Manifest.Content content) {
    servedById.put(manifest.id(), content);
    return () -> servedById.remove(manifest.id());
  }

  @Override
  public final Fetching fetch(Wanted piece, Consumer<FetchResult> onEnd) {
    Executor route = routeOf(piece);
    Fetching fetching =
        new Fetching() {
          private boolean ended;

          @Override
          public void retry() {
            route.execute(this::attempt);
          }

          private void attempt() {
            if (!ended && servedById.containsKey(piece.id())) {
              ended = true;
              onEnd.accept(new FetchResult(download(piece), "", Bytes.EMPTY));
            }
          }

          @Override
          public void close() {
            ended = true;
          }
        };
    fetching.retry();
    return fetching;
  }

  private FetchResult.Kind download(Wanted piece) {
    beforeDownload.run();
    Bytes bytes;
    try {
      bytes = servedById.get(piece.id()).read(0, (int) piece.size());
      sentBytes += bytes.size();
      if (!Manifest.of(bytes.size(), Manifest.readable(bytes)).id().equals(piece.id())) {
        return FetchResult.Kind.CHANGED;
      }
    } catch (IOException e) {
      return FetchResult.Kind.CHANGED;
    }
    try (FileTree.Handle file =
        readersDisk().openToWrite(piece.folder() + "/" + PIECE_FILE, FileTree.PRIVATE)) {
      file.truncate(0);
      file.write(0, bytes);
      return FetchResult.Kind.COMPLETE;
    } catch (IOException e) {
      return FetchResult.Kind.FAILED;
    }
  }
}
