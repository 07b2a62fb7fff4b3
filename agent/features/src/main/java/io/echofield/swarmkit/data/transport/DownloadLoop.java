package io.echofield.swarmkit.data.transport;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.driver.Worker;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs all downloads of a node on one thread, so that they share the request windows. The thread
 * exists only while it has work.
 *
 * <p>Thread-safe. This object's monitor guards the downloads and the state of the {@link Client}.
 */
public final class DownloadLoop implements AutoCloseable {
  /** Maximum total size of the queued messages; further ones are dropped and requested again. */
  private static final int QUEUED_BYTES_MAX = 4 << 20;

  private static final int MESSAGE_OVERHEAD_BYTES = 256;

  private final Worker timer = new Worker("transfers", this::run);
  private final Queue<TransferMessage> inbox = new ConcurrentLinkedQueue<>();
  private final Semaphore inboxCapacity = new Semaphore(QUEUED_BYTES_MAX);
  private final Map<Path, PieceDownload> pieceByFolder = new ConcurrentHashMap<>();
  private final AtomicBoolean piecesChanged = new AtomicBoolean();

  @GuardedBy("this")
  private final Downloads downloads;

  @GuardedBy("this")
  private Optional<Client> client = Optional.empty();

  @GuardedBy("this")
  private List<Download> files = List.of();

  /** Whether a piece waits for the end of an identical download. */
  @GuardedBy("this")
  private boolean hasDuplicatePiece;

  /** Decides which files are downloaded. Called in each pass, with the loop's monitor held. */
  public interface Client {
    /** May call {@link DownloadLoop#setFiles}. */
    void beforePass();

    /** Handles a message about a file that is not a reply to one of the downloads. */
    void onMessage(TransferMessage message);

    /**
     * Returns the monotonic time at which the client needs the next pass; {@code Long.MAX_VALUE} is
     * never.
     */
    long afterPass(boolean hasUnfinishedFiles) throws IOException;
  }

  DownloadLoop(TransferRouter router) {
    this.downloads = new Downloads(router::routeTo, this::onProgress);
  }

  public synchronized void setClient(Client fileClient) {
    client = Optional.of(fileClient);
  }

  /** Replaces the client's downloads, and closes those that were removed. */
  public synchronized void setFiles(Collection<? extends Download> wanted) {
    files = List.copyOf(wanted);
    updateDownloads();
  }

  /** Records that the client has worked on one of its downloads. */
  public synchronized void touch(Download download) {
    downloads.touch(download);
  }

  /**
   * Starts downloading a piece, replacing any other download into the same folder. Never blocks.
   */
  void addPiece(Path folder, PieceDownload download) {
    pieceByFolder.put(folder, download);
    wakePieces();
  }

  void removePiece(Path folder, PieceDownload download) {
    if (pieceByFolder.remove(folder, download)) {
      wakePieces();
    }
  }

  /** Signals a change to the pieces. Never blocks. */
  void wakePieces() {
    piecesChanged.set(true);
    timer.schedule(0);
  }

  /** Schedules a pass. Never blocks. */
  public void wake() {
    timer.schedule(0);
  }

  /** Queues a message for this node, other than a request. Never blocks. */
  public void enqueue(TransferMessage message) {
    if (inboxCapacity.tryAcquire(bytes(message))) {
      inbox.add(message);
      timer.schedule(0);
    }
  }

  private static int bytes(TransferMessage message) {
    return MESSAGE_OVERHEAD_BYTES
        + (message.content() instanceof Part part ? part.bytes().size() : 0);
  }

  /** Makes a pass on the calling thread. */
  public synchronized void run() throws IOException {
    if (isClosed()) {
      return;
    }
    client.ifPresent(Client::beforePass);
    if (piecesChanged.get()) {
      updateDownloads();
    }
    for (int left = inbox.size(); left > 0; left--) {
      TransferMessage message = inbox.remove();
      inboxCapacity.release(bytes(message));
      deliver(message);
    }
    long wakeMillis = downloads.step(LinkThread.monoMillis());
    if (client.isPresent()) {
      wakeMillis = Math.min(wakeMillis, client.get().afterPass(downloads.anyWaits()));
    }
    if (wakeMillis != Long.MAX_VALUE) {
      timer.schedule(Math.max(0, wakeMillis - LinkThread.monoMillis()));
    }
  }

  @GuardedBy("this")
  private void updateDownloads() {
    piecesChanged.set(false);
    hasDuplicatePiece = false;
    Map<Downloads.Key, Download> byKey = new LinkedHashMap<>();
    files.forEach(file -> byKey.put(Downloads.Key.of(file), file));
    for (PieceDownload piece : pieceByFolder.values()) {
      Download same = byKey.get(Downloads.Key.of(piece));
      hasDuplicatePiece |= same != null;
      // A finished piece stays registered, so that the next one inherits its request window.
      if (same == null || same.end().isPresent()) {
        byKey.put(Downloads.Key.of(piece), piece);
      }
    }
    downloads.keep(List.copyOf(byKey.values()), LinkThread.monoMillis());
  }

  @GuardedBy("this")
  private void deliver(TransferMessage message) {
    StreamId stream = StreamId.of(message);
    Optional<Download> download = downloads.of(message.from(), stream);
    if (download.isPresent() && !(message.content() instanceof Receipt)) {
      downloads.take(download.get(), message.content(), LinkThread.monoMillis());
    } else if (stream.kind() == StreamId.Kind.FILE) {
      client.ifPresent(one -> one.onMessage(message));
    }
  }

  private synchronized void onProgress(Download download) {
    download.onProgress();
    if (hasDuplicatePiece && download.isBackground() && download.end().isPresent()) {
      wakePieces();
    }
  }

  public boolean isClosed() {
    return timer.isClosed();
  }

  @Override
  public void close() {
    timer.close();
    synchronized (this) {
      downloads.keep(List.of(), 0);
    }
  }
}
