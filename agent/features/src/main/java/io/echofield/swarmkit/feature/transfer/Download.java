package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.Manifest;
import io.echofield.swarmkit.feature.transfer.StoredPuts.Stamp;
import io.echofield.swarmkit.feature.transfer.TransferRouter.NextHop;
import io.echofield.swarmkit.machine.FileStep;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Comparator;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Reads the bytes of one attempt of a transfer, in their order. After a loss it requests everything
 * from the first missing byte again. One thread.
 */
final class Download {
  /** Begins the result of a put that a later one has made needless. */
  static final String REPLACED = "replaced by the later put ";

  /** The shortest goes first, unless its source keeps ignoring it. */
  static final Comparator<Download> FIRST =
      Comparator.comparingInt((Download one) -> Math.max(0, one.losses - (one.isOpen() ? 2 : 0)))
          .thenComparingLong(Download::missing)
          .thenComparingLong(one -> one.stamp.time());

  /** A piece that is wrong this often has changed at its source. */
  private static final int WRONG_MAX = 3;

  /** Some brokers do not keep the order. One more early part means that another is lost. */
  private static final int EARLY_MAX = 3;

  /** A file up to this size comes with its hashes, which saves a request and a round trip. */
  private static final int TINY_BYTES_MAX = 4_096;

  /** How it ended. {@code text}: the result, or the reason of a failure. */
  record End(boolean done, String text) {}

  // fixed
  private final Transfer transfer;
  private final TaskKey key;
  private final Stamp stamp;
  private final TransferRouter router;
  private final Destinations destinations;
  private final StoredPuts stored;
  private final Predicate<Offer> isSigned;

  // of the file; the ID is empty until it is known
  private String place = "";
  private Bytes id = Bytes.EMPTY;
  private long size;
  private Bytes hashes = Bytes.EMPTY;
  private Optional<PartialFile> file = Optional.empty();
  private boolean checked;
  private int wrong;
  private long movedMillis;

  // of the requests
  private final TreeMap<Long, Bytes> early = new TreeMap<>();
  private long requested;
  private int round;
  private int losses;
  private boolean asked;
  private Optional<Refusal> ownRefusal = Optional.empty();
  private Optional<Refusal> refusal = Optional.empty();
  private long refusedMillis;
  private long againMillis;

  private Optional<End> end = Optional.empty();

  /** {@code isSigned}: whether the source has signed an offer. */
  Download(
      Transfer transfer,
      Stamp stamp,
      TransferRouter router,
      Destinations destinations,
      StoredPuts stored,
      Predicate<Offer> isSigned) {
    this.transfer = transfer;
    this.key = transfer.key();
    this.stamp = stamp;
    this.router = router;
    this.destinations = destinations;
    this.stored = stored;
    this.isSigned = isSigned;
    guarded(this::begin);
  }

  private void begin() throws IOException {
    place = destinations.pathOf(transfer);
    destinations.check(transfer, place);
    if (transfer.kind() == TransferKind.PUT) {
      id = transfer.file().orElseThrow(() -> new IOException("the task names no file"));
      size = transfer.number(Transfer.SIZE, 0, TransferMessage.FILE_BYTES_MAX);
    } else if (destinations.has(transfer)) {
      destinations.completed(transfer);
      end = Optional.of(new End(true, ""));
    }
  }

  Transfer transfer() {
    return transfer;
  }

  TaskKey key() {
    return key;
  }

  /** Returns where a put stores its file; empty for a fetch. */
  Optional<String> path() {
    return transfer.isPutToPath() ? Optional.of(place) : Optional.empty();
  }

  boolean isAfter(Download other) {
    return stamp.isAfter(other.stamp);
  }

  Optional<End> end() {
    return end;
  }

  boolean isOpen() {
    return file.isPresent();
  }

  boolean isChecking() {
    return isOpen() && !checked;
  }

  /** Whether its next step opens its file. */
  boolean needsFile() {
    return !isOpen() && !id.isEmpty() && hashes.size() == Manifest.hashesBytes(size);
  }

  /** Returns how many bytes it lacks, or a guess. */
  long missing() {
    return id.isEmpty() ? Transfer.UNASKED_BYTES_MAX : Manifest.hashesBytes(size) + size - next();
  }

  long movedMillis() {
    return movedMillis;
  }

  void report(ProgressBoard board) {
    board.update(key, written(), size, ownRefusal.or(() -> refusal));
  }

  /** Ends a put if a later one is stored at its path. */
  void endIfReplaced() {
    guarded(
        () -> {
          Optional<Stamp> later =
              path().isPresent() ? stored.later(path().get(), stamp) : Optional.empty();
          if (later.isPresent()) {
            end = Optional.of(new End(true, REPLACED + later.get().task() + " of " + path().get()));
            close();
          }
        });
  }

  /** Takes a message of the source. */
  void take(Content content, RequestWindow window, long nowMillis) {
    window.expect(nowMillis);
    losses = 0;
    guarded(
        () -> {
          if (content instanceof Part part) {
            window.arrived(key, part.round(), part.offset(), part.bytes().size(), nowMillis);
            take(part, nowMillis);
          } else if (content instanceof Offer offer) {
            take(offer, window);
          } else if (content == Refusal.GONE) {
            throw new IOException(
                transfer.isInput()
                    ? "the sender no longer has it; run the command again"
                    : transfer.kind() == TransferKind.PUT
                        ? "the sender no longer has the file; put it again"
                        : "it was removed or cut while it was sent; ask again");
          } else if (content instanceof Refusal why) {
            refusedMillis = refusal.isEmpty() ? nowMillis : refusedMillis;
            againMillis = nowMillis + RequestWindow.pauseMillis(nowMillis - refusedMillis);
            refusal = Optional.of(why);
            window.forget(key);
            restart();
          }
        });
  }

  /** A source that has restarted may offer a longer file. The pieces that both have stay. */
  private void take(Offer offer, RequestWindow window) {
    if (transfer.kind() != TransferKind.PUT && !offer.file().equals(id) && isSigned.test(offer)) {
      id = offer.file();
      size = offer.size();
      hashes = Bytes.EMPTY;
      forgetRefusal();
      window.forget(key);
      close();
    }
  }

  private void take(Part part, long nowMillis) throws IOException {
    if (id.isEmpty() || isChecking() || needsFile()) {
      return;
    } else if (part.offset() > next()) {
      if (part.round() == round && early.size() < EARLY_MAX) {
        early.put(part.offset(), part.bytes());
      } else {
        lost(part.round());
      }
      return;
    }
    forgetRefusal();
    movedMillis = nowMillis;
    append(part.offset(), part.bytes());
    while (!early.isEmpty() && early.firstKey() <= next()) {
      append(early.firstKey(), early.pollFirstEntry().getValue());
    }
  }

  /** Takes bytes of the stream that begin at or before the first missing one. */
  private void append(long offset, Bytes bytes) throws IOException {
    int all = Manifest.hashesBytes(size);
    if (hashes.size() < all && offset + bytes.size() > next()) {
      int end = (int) Math.min(bytes.size(), all - offset);
      hashes = hashes.concat(bytes.slice((int) (next() - offset), end));
      if (hashes.size() == all && size <= TINY_BYTES_MAX) {
        open();
      }
    }
    if (isOpen() && offset + bytes.size() > next()) {
      if (!file.get().append(bytes.slice((int) (next() - offset), bytes.size()))) {
        wrong();
      }
      completeIfWhole();
    }
  }

  private void open() throws IOException {
    Manifest manifest = new Manifest(size, hashes);
    if (!manifest.id().equals(id)) {
      hashes = Bytes.EMPTY;
      wrong();
      return;
    }
    file = Optional.of(destinations.open(transfer, place, manifest));
    do {
      checked = file.get().check();
    } while (!checked && manifest.hashes().size() <= Manifest.hashesBytes(1));
    completeIfWhole();
  }

  /** Checks one more piece of what is on the disk. */
  void check(long nowMillis) {
    guarded(
        () -> {
          if (isChecking()) {
            movedMillis = nowMillis;
            checked = file.get().check();
            completeIfWhole();
          }
        });
  }

  private void wrong() throws IOException {
    if (++wrong >= WRONG_MAX || size == 0) {
      throw new IOException("the file changed while it was sent; ask again");
    }
    restart();
  }

  /** Returns the first byte of the stream that is missing. */
  private long next() {
    return hashes.size() + written();
  }

  private long written() {
    return file.isPresent() ? file.get().written() : 0;
  }

  /** Takes note that a request of this round was not answered. */
  void lost(int lostRound) {
    if (lostRound == round) {
      losses++;
      restart();
    }
  }

  int losses() {
    return losses;
  }

  private void restart() {
    round++;
    requested = next();
    asked = false;
    early.clear();
  }

  private void completeIfWhole() throws IOException {
    if (!checked || !file.orElseThrow().isComplete()) {
      return;
    }
    endIfReplaced();
    if (end.isEmpty()) {
      PartialFile whole = file.get();
      if (transfer.isPutToPath() && transfer.modified().isPresent()) {
        whole.setModified(transfer.modified().get());
      }
      whole.publish();
      destinations.completed(transfer);

      if (path().isPresent()) {
        stored.add(place, stamp);
      }
      String text = whole.isUnchanged() ? place + " was there already" : "stored " + place;
      end = Optional.of(new End(true, text + " (" + Texts.size(size) + ")" + whole.remark()));
      close();
    }
  }

  void forgetRefusal() {
    refusal = Optional.empty();
  }

  /** Whether a node on the way, or this one, does not let its bytes pass now. */
  boolean isRefused(NextHop nextHop, long nowMillis) {
    Optional<Refusal> before = ownRefusal;
    ownRefusal = router.cost(nextHop, request(id.isEmpty() ? 0 : 1, nextHop));
    if (ownRefusal.isPresent() && !ownRefusal.equals(before)) {
      router.send(
          Optional.of(nextHop), transfer.toSource(ownRefusal.get())); // so that people see it
    }
    return ownRefusal.isPresent() || (refusal.isPresent() && nowMillis < againMillis);
  }

  /**
   * Requests what the window has room for; returns whether that was anything. The content of all
   * but tiny files is requested only when the hashes have shown what is there already.
   */
  boolean request(NextHop nextHop, RequestWindow window, RequestWindow.Limit link, long nowMillis) {
    if (needsFile()) {
      movedMillis = nowMillis;
      guarded(this::open);
    }
    if (end.isPresent() || isChecking()) {
      return false;
    }
    long content = isOpen() || size <= TINY_BYTES_MAX ? size : 0;
    long streamEnd = Manifest.hashesBytes(size) + content;
    requested = Math.max(requested, next());
    boolean any = false;
    while ((id.isEmpty() ? !asked : requested < streamEnd) && window.next(link) > 0) {
      int length = (int) Math.min(window.next(link), streamEnd - requested);
      router.send(Optional.of(nextHop), transfer.toSource(request(length, nextHop)));
      window.requested(link, key, round, requested, length, nowMillis);
      requested += length;
      asked = true;
      any = true;
      streamEnd = refusal.isPresent() ? 0 : streamEnd; // one is enough to ask again
      againMillis = nowMillis + RequestWindow.pauseMillis(nowMillis - refusedMillis);
    }
    return any;
  }

  private Request request(int length, NextHop nextHop) {
    return new Request(
        id.slice(0, Math.min(id.size(), TransferMessage.FILE_PREFIX_BYTES)),
        round,
        requested,
        length,
        nextHop.partBytesMax(),
        size - written(),
        transfer.isPaid() || size <= Transfer.UNASKED_BYTES_MAX);
  }

  /** Tells the source of a fetch how it ended, which then ends the task. */
  void sendReceipt() {
    Receipt receipt = new Receipt(end.orElseThrow().done() ? "" : end.get().text());
    router.send(router.to(transfer.source()), transfer.toSource(receipt));
  }

  private void guarded(FileStep work) {
    try {
      if (end.isEmpty()) {
        work.run();
      }
    } catch (IOException | InvalidPathException e) {
      // An interrupt closes the file, but the next process continues.
      if (!Thread.currentThread().isInterrupted()) {
        end = Optional.of(new End(false, TransferRunner.reason(e)));
      }
      close();
    }
  }

  /** Closes the file and keeps what has arrived. */
  void close() {
    try {
      if (file.isPresent()) {
        file.get().close();
      }
    } catch (IOException e) {
      // Each complete piece is durable.
    }
    file = Optional.empty();
    restart();
  }
}
