package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.time.Backoff;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.transport.TransferRouter.NextHop;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Reads the stream of one file in order. After a loss it requests everything from the first missing
 * byte again. Subclasses decide where the file goes. Not thread-safe.
 */
public abstract class Download {
  /**
   * Orders downloads by priority: shortest first, except that downloads with repeatedly unanswered
   * requests move back.
   */
  static final Comparator<Download> PRIORITY =
      Comparator.comparingInt((Download one) -> Math.max(0, one.losses - (one.isOpen() ? 2 : 0)))
          .thenComparing(Download::isBackground)
          .thenComparingLong(Download::missingBytes)
          .thenComparingLong(Download::orderTime);

  /** Number of hash mismatches after which the file is taken to have changed at its source. */
  private static final int MISMATCHES_MAX = 3;

  /**
   * Maximum number of out-of-order parts, which some brokers produce. Exceeding this limit is
   * treated as packet loss.
   */
  private static final int EARLY_PARTS_MAX = 3;

  /** A file up to this size is requested with its hashes, which saves a round trip. */
  private static final int TINY_BYTES_MAX = 4_096;

  /** The size by which a file is ranked until its source has offered it. */
  private static final long UNKNOWN_SIZE_BYTES = 100_000;

  private static final int CARRIED_STEP_BYTES = 128 * 1_024;

  // Pauses after which a refusal of this node is sent again. They double, because each costs money.
  private static final long REMINDER_MILLIS_MIN = 10_000;
  private static final long REMINDER_MILLIS_MAX = 6 * 3_600_000;

  private static final String CHANGED = "the file changed during the transfer; try again";

  /** How a download ended; {@code text} is the result, or the reason for the failure. */
  public record End(boolean done, String text) {}

  private final Author source;
  private final StreamId stream;
  private final TransferRouter router;

  // State of the file. Its ID is empty until it is known.
  private Bytes id = Bytes.EMPTY;
  private long size;
  private Bytes hashes = Bytes.EMPTY;
  private Optional<PartialFile> file = Optional.empty();
  private boolean checked;
  private int mismatches;
  private long progressMillis;

  // State of the requests.
  private final TreeMap<Long, Bytes> earlyParts = new TreeMap<>();
  private long requestedOffset;
  private int round;
  private int losses;
  private boolean hasRequested;
  private boolean asksAhead;
  private Optional<Refusal> ownRefusal = Optional.empty();
  private long ownRefusalMillis;
  private long reminderMillis;
  private Optional<Refusal> refusal = Optional.empty();
  private long firstRefusalMillis;
  private long retryMillis;

  private Optional<End> end = Optional.empty();

  protected Download(Author source, StreamId stream, TransferRouter router) {
    this.source = source;
    this.stream = stream;
    this.router = router;
  }

  protected abstract boolean mayUseMeteredLinks();

  protected boolean avoidsSlowLines() {
    return false;
  }

  /** Whether this download has lower priority than downloads requested by an operator. */
  protected abstract boolean isBackground();

  /** Returns the timestamp that breaks ties between downloads of equal size. */
  protected abstract long orderTime();

  /** Whether a file that the source offers replaces the expected one. */
  protected abstract boolean accepts(Offer offer);

  protected abstract PartialFile openFile(Manifest manifest) throws IOException;

  /** Renames the complete file to its final name, and returns the result. */
  protected abstract End publish(PartialFile complete) throws IOException;

  /** Returns the reason for the failure if the source no longer has the file. */
  protected abstract String goneReason();

  /** Called whenever the download may have progressed or ended. */
  protected abstract void onProgress();

  /** Whether the download sends no requests for now. Read when the set of downloads changes. */
  protected boolean isHeldBack() {
    return false;
  }

  /** Whether the file is known not to be on the disk, not even in part. */
  boolean isNew() {
    return false;
  }

  /** Requests the content of a new file together with its hashes, which saves a round trip. */
  final void askAhead(long nowMillis) {
    asksAhead = true;
    progressMillis = nowMillis;
  }

  /** Whether the file is open, or will be as soon as its hashes arrive. */
  final boolean holdsFile() {
    return isOpen() || asksAhead;
  }

  /** Returns whether the end of the source's backoff was requested since the last call. */
  boolean pollRetry() {
    return false;
  }

  public final StreamId stream() {
    return stream;
  }

  /** Returns the node that has the file. */
  public final Author source() {
    return source;
  }

  protected final TransferMessage toSource(Content content) {
    return stream.message(router.self(), source, 0, content);
  }

  public final long size() {
    return size;
  }

  /** Returns the list of hashes, as far as it has arrived. */
  final Bytes hashes() {
    return hashes;
  }

  public final Optional<End> end() {
    return end;
  }

  /** Sets the ID and size of the file to download. */
  protected final void expect(Bytes fileId, long fileSize) {
    id = fileId;
    size = fileSize;
    hashes = Bytes.EMPTY;
  }

  protected final void endWith(End result) {
    end = Optional.of(result);
    close();
  }

  /** Returns why this node or another node on the route refuses the transfer. */
  public final Optional<Refusal> refusal() {
    return ownRefusal.or(() -> refusal);
  }

  /** Whether the download failed because the source no longer has the expected bytes. */
  final boolean hasSourceChanged() {
    return mismatches >= MISMATCHES_MAX || refusal.equals(Optional.of(Refusal.GONE));
  }

  public final boolean isOpen() {
    return file.isPresent();
  }

  final boolean isChecking() {
    return isOpen() && !checked;
  }

  /** Whether the next step opens the file. */
  final boolean needsFile() {
    return !isOpen() && !id.isEmpty() && hashes.size() == Manifest.hashesBytes(size);
  }

  /** Returns how many bytes are missing, or an estimate while the size is unknown. */
  final long missingBytes() {
    return id.isEmpty() ? UNKNOWN_SIZE_BYTES : Manifest.hashesBytes(size) + size - nextOffset();
  }

  /** Returns the size of the whole file, or an estimate while it is unknown. */
  final long sizeBytes() {
    return id.isEmpty() ? UNKNOWN_SIZE_BYTES : size;
  }

  final long progressMillis() {
    return progressMillis;
  }

  /** Handles a message from the source. */
  final void receive(Content content, RequestWindow window, long nowMillis) {
    window.markActive(nowMillis);
    losses = 0;
    runOrFail(() -> {
      switch (content) {
        case Part part -> {
          // A part that does not expand counts as lost.
          Optional<Bytes> bytes = part.content();
          if (bytes.isPresent()) {
            window.onPartReceived(
                stream,
                part.round(),
                part.offset(),
                bytes.get().size(),
                part.bytes().size(),
                nowMillis);
            onPart(new Part(part.round(), part.offset(), bytes.get()), nowMillis);
          }
        }
        case Offer offer -> onOffer(offer, window);
        case Refusal reason -> onRefusal(reason, window, nowMillis);
        case Request _, TransferMessage.Receipt _ -> {}
      }
    });
  }

  private void onRefusal(Refusal reason, RequestWindow window, long nowMillis) throws IOException {
    firstRefusalMillis = refusal.isEmpty() ? nowMillis : firstRefusalMillis;
    retryMillis = nowMillis + RequestWindow.backoffMillis(nowMillis - firstRefusalMillis);
    refusal = Optional.of(reason);
    if (reason == Refusal.GONE) {
      throw new IOException(goneReason());
    }
    window.forget(stream);
    restart();
  }

  /**
   * Switches to the offered file, which may be longer after a restart. Matching pieces are kept.
   */
  private void onOffer(Offer offer, RequestWindow window) {
    if (!offer.file().equals(id) && accepts(offer)) {
      expect(offer.file(), offer.size());
      forgetRefusal();
      window.forget(stream);
      close();
    }
  }

  private void onPart(Part part, long nowMillis) throws IOException {
    if (id.isEmpty() || isChecking() || needsFile()) {
      return;
    } else if (part.offset() > nextOffset()) {
      if (part.round() == round && earlyParts.size() < EARLY_PARTS_MAX) {
        earlyParts.put(part.offset(), part.bytes());
      } else {
        onLoss(part.round());
      }
      return;
    }
    forgetRefusal();
    progressMillis = nowMillis;
    append(part.offset(), part.bytes());
    while (!earlyParts.isEmpty() && earlyParts.firstKey() <= nextOffset()) {
      append(earlyParts.firstKey(), earlyParts.pollFirstEntry().getValue());
    }
  }

  /** Appends stream data that starts at or before the first missing byte. */
  private void append(long offset, Bytes bytes) throws IOException {
    int hashesBytes = Manifest.hashesBytes(size);
    if (hashes.size() < hashesBytes && offset + bytes.size() > nextOffset()) {
      int hashesEnd = (int) Math.min(bytes.size(), hashesBytes - offset);
      hashes = hashes.concat(bytes.slice((int) (nextOffset() - offset), hashesEnd));
      if (hashes.size() == hashesBytes && (size <= TINY_BYTES_MAX || asksAhead)) {
        open();
      }
    }
    if (isOpen() && checked && offset + bytes.size() > nextOffset()) {
      if (!file.get().append(bytes.slice((int) (nextOffset() - offset), bytes.size()))) {
        onMismatch();
      }
      publishIfComplete();
    }
  }

  private void open() throws IOException {
    Manifest manifest = new Manifest(size, hashes);
    if (!manifest.id().equals(id)) {
      hashes = Bytes.EMPTY;
      onMismatch();
      return;
    }
    file = Optional.of(openFile(manifest));
    do {
      checked = file.get().check();
    } while (!checked && manifest.hashes().size() <= Manifest.hashesBytes(1));
    publishIfComplete();
  }

  /** Verifies the next piece of the partial file left by an earlier attempt. */
  final void check(long nowMillis) {
    runOrFail(() -> {
      if (isChecking()) {
        progressMillis = nowMillis;
        checked = file.get().check();
        publishIfComplete();
      }
    });
  }

  /**
   * Takes one short step in storing a range that the source has signed and a carrier has brought.
   * Returns whether further steps follow.
   */
  public final boolean storeSome(Manifest manifest, long from, long to, Manifest.Content content)
      throws IOException {
    progressMillis = LinkThread.monoMillis();
    long written = writtenBytes();
    if (end.isPresent()) {
      return false;
    } else if (!isOpen() || size != manifest.size() || !hashes.equals(manifest.hashes())) {
      close();
      expect(manifest.id(), manifest.size());
      hashes = manifest.hashes();
      runOrFail(this::open);
    } else if (isChecking()) {
      check(progressMillis);
    } else if (written < from || written >= to) {
      return false;
    } else {
      Bytes bytes = content.read(written, (int) Math.min(CARRIED_STEP_BYTES, to - written));
      runOrFail(() -> {
        if (!file.orElseThrow().append(bytes)) {
          throw new IOException(CHANGED);
        }
        publishIfComplete();
      });
    }
    return end.isEmpty();
  }

  public final void failAsGone() {
    if (end.isEmpty()) {
      endWith(new End(false, goneReason()));
    }
  }

  private void onMismatch() throws IOException {
    if (++mismatches >= MISMATCHES_MAX || size == 0) {
      throw new IOException(CHANGED);
    }
    restart();
  }

  /** Returns the offset of the first missing byte of the stream. */
  private long nextOffset() {
    return hashes.size() + writtenBytes();
  }

  public final long writtenBytes() {
    return file.isPresent() ? file.get().written() : 0;
  }

  /** Records that a request of this round was not answered. */
  final void onLoss(int lostRound) {
    if (lostRound == round) {
      losses++;
      restart();
    }
  }

  final int losses() {
    return losses;
  }

  private void restart() {
    round++;
    requestedOffset = nextOffset();
    hasRequested = false;
    earlyParts.clear();
  }

  private void publishIfComplete() throws IOException {
    if (checked && file.orElseThrow().isComplete()) {
      endWith(publish(file.get()));
    }
  }

  final void forgetRefusal() {
    refusal = Optional.empty();
  }

  /** Whether this node or another node on the route currently refuses the transfer. */
  final boolean isRefused(NextHop nextHop, long nowMillis) {
    Optional<Refusal> previous = ownRefusal;
    ownRefusal = router.checkCost(nextHop, newRequest(id.isEmpty() ? 0 : 1, nextHop));
    if (!ownRefusal.equals(previous)) {
      ownRefusalMillis = nowMillis;
      reminderMillis = nowMillis;
    }
    if (ownRefusal.isPresent() && nowMillis >= reminderMillis) {
      // The source shows the refusal to its operator. It may miss one, or forget it in a restart.
      router.send(Optional.of(nextHop), toSource(ownRefusal.get()));
      reminderMillis =
          nowMillis
              + Backoff.afterWaiting(
                  nowMillis - ownRefusalMillis, 1, REMINDER_MILLIS_MIN, REMINDER_MILLIS_MAX);
    }
    return ownRefusal.isPresent()
        || (nextHop.slow() && avoidsSlowLines())
        || (refusal.isPresent() && nowMillis < retryMillis);
  }

  /**
   * Sends as many requests as the window allows, and returns whether any was sent. Except for tiny
   * and new files, content is requested only after the data on disk has been checked against the
   * hashes.
   */
  final boolean request(
      NextHop nextHop, RequestWindow window, RequestWindow.Limit link, long nowMillis) {
    if (needsFile()) {
      progressMillis = nowMillis;
      runOrFail(this::open);
    }
    if (end.isPresent() || isChecking()) {
      return false;
    }
    long content = holdsFile() || size <= TINY_BYTES_MAX ? size : 0;
    long streamEnd = Manifest.hashesBytes(size) + content;
    requestedOffset = Math.max(requestedOffset, nextOffset());
    boolean any = false;
    while ((id.isEmpty() ? !hasRequested : requestedOffset < streamEnd)
        && window.nextLength(link) > 0) {
      int length = (int) Math.min(window.nextLength(link), streamEnd - requestedOffset);
      router.send(Optional.of(nextHop), toSource(newRequest(length, nextHop)));
      window.onRequestSent(link, stream, round, requestedOffset, length, nowMillis);
      requestedOffset += length;
      hasRequested = true;
      any = true;
      // After a refusal, one request is enough to learn whether it still applies.
      streamEnd = refusal.isPresent() ? 0 : streamEnd;
      retryMillis = nowMillis + RequestWindow.backoffMillis(nowMillis - firstRefusalMillis);
    }
    return any;
  }

  private Request newRequest(int length, NextHop nextHop) {
    return nextHop.adapt(
        new Request(
            id.slice(0, Math.min(id.size(), TransferMessage.FILE_PREFIX_BYTES)),
            round,
            requestedOffset,
            length,
            TransferMessage.PART_BYTES_MAX,
            size - writtenBytes(),
            mayUseMeteredLinks(),
            TransferMessage.Compression.IF_CHEAP));
  }

  /** Runs a step unless the download has ended, and fails the download if the step throws. */
  protected final void runOrFail(FileStep work) {
    try {
      if (end.isEmpty()) {
        work.run();
      }
    } catch (IOException | InvalidPathException e) {
      // An interrupt closes the file, but the next process continues the download.
      if (!Thread.currentThread().isInterrupted()) {
        end = Optional.of(new End(false, FileFailures.reason(e)));
      }
      close();
    }
  }

  /** Closes the file and keeps the data received so far. */
  public final void close() {
    try {
      if (file.isPresent()) {
        file.get().close();
      }
    } catch (IOException e) {
      // The next attempt checks what is on the disk.
    }
    file = Optional.empty();
    asksAhead = false;
    restart();
  }
}
