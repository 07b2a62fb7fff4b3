package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.TransferKind;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.feature.transfer.Courier.Way;
import io.echofield.swarmkit.wire.TransferMessage;
import io.echofield.swarmkit.wire.TransferMessage.Content;
import io.echofield.swarmkit.wire.TransferMessage.Offer;
import io.echofield.swarmkit.wire.TransferMessage.Part;
import io.echofield.swarmkit.wire.TransferMessage.Receipt;
import io.echofield.swarmkit.wire.TransferMessage.Refusal;
import io.echofield.swarmkit.wire.TransferMessage.Request;
import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads the bytes of one attempt of a transfer, in their order. After a gap or a silence it
 * requests everything from the first missing byte again. One thread.
 */
final class Download {
  /** A piece that is wrong this often has changed at its source. */
  private static final int WRONG_MAX = 3;

  /** Pause while the source is not reachable, or a link of this node is metered. */
  private static final long LOOK_MILLIS = 1_000;

  /** The longer nothing arrives, the rarer are requests, because each may cost money. */
  private static final int PATIENCE_PARTS = 4;

  private static final long PAUSE_MILLIS_MAX = 600_000;

  /** How it ended. {@code text}: the result, or the reason of a failure. */
  record End(boolean done, String text) {}

  // fixed
  private final Transfer transfer;
  private final Courier courier;
  private final Destinations destinations;
  private final Predicate<Offer> isSigned;
  private final RequestWindow window = new RequestWindow();

  // of the file; the ID is empty until it is known
  private Bytes id = Bytes.EMPTY;
  private long size;
  private Bytes hashes = Bytes.EMPTY;
  private Optional<PartialFile> file = Optional.empty();
  private int wrong;

  // of the requests
  private long requested;
  private int round;
  private long heardMillis;
  private long againMillis;
  private boolean asked;
  private Optional<Refusal> ownRefusal = Optional.empty();
  private Optional<Refusal> refusal = Optional.empty();

  private Optional<End> end = Optional.empty();

  /** {@code isSigned}: whether the source has signed an offer. */
  Download(
      Transfer transfer,
      Courier courier,
      Destinations destinations,
      Predicate<Offer> isSigned,
      long nowMillis) {
    this.transfer = transfer;
    this.courier = courier;
    this.destinations = destinations;
    this.isSigned = isSigned;
    this.heardMillis = nowMillis;
    this.againMillis = nowMillis;
    guarded(this::begin);
  }

  private void begin() throws IOException {
    destinations.check(transfer);
    if (transfer.kind() == TransferKind.PUT) {
      id = transfer.file().orElseThrow(() -> new IOException("the task names no file"));
      size = transfer.number(Transfer.SIZE, 0, TransferMessage.FILE_BYTES_MAX);
      takeHashes(Bytes.EMPTY);
    } else if (destinations.has(transfer)) {
      destinations.completed(transfer);
      end = Optional.of(new End(true, ""));
    }
  }

  Transfer transfer() {
    return transfer;
  }

  Optional<End> end() {
    return end;
  }

  void report(ProgressBoard board) {
    board.update(transfer.key(), written(), size, ownRefusal.or(() -> refusal));
  }

  /** Takes a message of the source. */
  void take(Content content, long nowMillis) {
    guarded(
        () -> {
          if (content instanceof Part part) {
            take(part, nowMillis);
          } else if (content instanceof Offer offer) {
            take(offer, nowMillis);
          } else if (content == Refusal.GONE) {
            throw new IOException(
                transfer.kind() == TransferKind.PUT
                    ? "the sender no longer has the file; put it again"
                    : "it was removed or cut while it was sent; ask again");
          } else if (content instanceof Refusal why) {
            refusal = Optional.of(why);
          }
        });
  }

  /** A source that has restarted may offer a longer file. The pieces that both have stay. */
  private void take(Offer offer, long nowMillis) throws IOException {
    if (transfer.kind() != TransferKind.PUT && !offer.file().equals(id) && isSigned.test(offer)) {
      close();
      id = offer.file();
      size = offer.size();
      hashes = Bytes.EMPTY;
      refusal = Optional.empty();
      heardMillis = nowMillis;
      takeHashes(Bytes.EMPTY);
      restart();
    }
  }

  private void take(Part part, long nowMillis) throws IOException {
    if (id.isEmpty() || part.offset() != next() || !isChecked()) {
      if (part.offset() > next() && part.round() == round) {
        restart();
      }
      return;
    }
    refusal = Optional.empty();
    heardMillis = nowMillis;
    window.arrived(part.offset(), part.bytes().size(), nowMillis);
    againMillis = nowMillis + window.silenceMillisMax();
    if (file.isEmpty()) {
      takeHashes(part.bytes());
    } else if (!file.get().append(part.bytes())) {
      wrong();
    }
    requested = Math.max(requested, next());
  }

  private boolean isChecked() throws IOException {
    return file.isEmpty() || file.get().check();
  }

  private void takeHashes(Bytes more) throws IOException {
    int all = Manifest.hashesBytes(size);
    hashes = hashes.concat(more.slice(0, Math.min(more.size(), all - hashes.size())));
    if (hashes.size() == all) {
      Manifest manifest = new Manifest(size, hashes);
      if (manifest.id().equals(id)) {
        file = Optional.of(destinations.open(transfer, manifest));
      } else {
        hashes = Bytes.EMPTY;
        wrong();
      }
    }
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
    return file.map(PartialFile::written).orElse(0L);
  }

  private void restart() {
    window.restart();
    round++;
    requested = next();
    asked = false;
  }

  /** Does what is due; returns when to call again. */
  long step(long nowMillis) {
    long[] wakeMillis = {Long.MAX_VALUE};
    guarded(
        () -> {
          if (!isChecked()) {
            wakeMillis[0] = nowMillis;
          } else if (file.filter(PartialFile::isComplete).isPresent()) {
            complete(file.get());
          } else {
            wakeMillis[0] = request(nowMillis);
          }
        });
    return wakeMillis[0];
  }

  private void complete(PartialFile whole) throws IOException {
    whole.publish();
    destinations.completed(transfer);
    String path = transfer.text(Transfer.PATH);
    String text = whole.isUnchanged() ? path + " was there already" : "stored " + path;
    end = Optional.of(new End(true, text + " (" + Texts.size(size) + ")"));
    close();
  }

  private long request(long nowMillis) {
    if (asked && nowMillis >= againMillis) {
      restart();
    }
    Optional<Way> way = courier.to(transfer.source());
    Optional<Refusal> before = ownRefusal;
    ownRefusal = way.flatMap(first -> courier.cost(first, request(id.isEmpty() ? 0 : 1, first)));
    if (ownRefusal.isPresent() && !ownRefusal.equals(before)) {
      courier.send(way, transfer.toSource(ownRefusal.get())); // so that people there see it
    }
    if (way.isEmpty() || ownRefusal.isPresent()) {
      refusal = Optional.empty();
      heardMillis = nowMillis;
      return nowMillis + LOOK_MILLIS;
    }
    if (!asked) {
      long patience = Math.min(PAUSE_MILLIS_MAX, (nowMillis - heardMillis) / PATIENCE_PARTS);
      againMillis = nowMillis + Math.max(window.silenceMillisMax(), patience);
      if (id.isEmpty()) {
        courier.send(way, transfer.toSource(request(0, way.get())));
      }
      asked = true;
    }
    fill(way.get(), nowMillis);
    return Math.min(againMillis, nowMillis + LOOK_MILLIS);
  }

  /** The content is requested only when the hashes have shown what is there already. */
  private void fill(Way way, long nowMillis) {
    long streamEnd = id.isEmpty() ? 0 : Manifest.hashesBytes(size) + (file.isEmpty() ? 0 : size);
    requested = Math.max(requested, next());
    while (requested < streamEnd && window.next(requested - next()) > 0) {
      int length = (int) Math.min(window.next(requested - next()), streamEnd - requested);
      courier.send(Optional.of(way), transfer.toSource(request(length, way)));
      window.requested(requested, length, nowMillis);
      requested += length;
    }
  }

  private Request request(int length, Way way) {
    return new Request(
        id.slice(0, Math.min(id.size(), TransferMessage.FILE_PREFIX_BYTES)),
        round,
        requested,
        length,
        way.partBytesMax(),
        size - written(),
        transfer.isPaid() || size <= Transfer.UNASKED_BYTES_MAX);
  }

  /** Tells the source of a fetch how it ended, which then ends the task. */
  void sendReceipt() {
    Receipt receipt = new Receipt(end.orElseThrow().done() ? "" : end.get().text());
    courier.send(courier.to(transfer.source()), transfer.toSource(receipt));
  }

  private interface Work {
    void run() throws IOException;
  }

  private void guarded(Work work) {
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
  }
}
