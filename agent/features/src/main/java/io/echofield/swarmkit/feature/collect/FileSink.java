package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The receiver's side of the protocol: it fetches the pieces that sources offer, stores them in
 * order, and sends signed receipts for synced data. Not thread-safe.
 */
final class FileSink implements AutoCloseable {
  /** A download is given up if its source has not repeated the offer for this long. */
  private static final long ABANDONED_MILLIS = 900_000;

  /**
   * Minimum free space at which the receiver asks a source for a smaller piece instead of making it
   * wait.
   */
  private static final long USEFUL_ROOM_BYTES = 128 * 1_024;

  private final FileTree tree;
  private final PieceStore store;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final SourceRegistry registry;
  private final Executor ownThread;
  private final LongSupplier clock;

  private final Map<SourceKey, Arrival> arrivals = new LinkedHashMap<>();

  /** A verified report, and the monotonic time at which it came. */
  private record Request(
      Author author, SourceKey key, long serial, SourceReport report, long millis) {}

  /**
   * The download of a piece. It stays open after completion, so that the next download inherits its
   * request window.
   */
  private static final class Arrival {
    private Request request;
    private PieceTransport.Fetching fetching;
    private boolean ended;
  }

  /** Work that may produce a receipt. */
  private interface Answer {
    Optional<PieceReceipt.Builder> get() throws IOException;
  }

  /** {@code ownThread} runs work later, on the thread that calls this object. */
  FileSink(
      FileTree tree,
      Supplier<Optional<Long>> quotaBytes,
      PieceTransport transport,
      NoteSender notes,
      SourceRegistry registry,
      Executor ownThread,
      LongSupplier clock) {
    this.tree = tree;
    this.store = new PieceStore(tree, quotaBytes, registry, clock);
    this.transport = transport;
    this.notes = notes;
    this.registry = registry;
    this.ownThread = ownThread;
    this.clock = clock;
  }

  /** Returns the receiver of carried pieces, for use on the same thread. */
  CarriedReceiver carried() {
    return new CarriedReceiver(store, registry, this::forget);
  }

  /** Handles a verified report of a member. */
  void onReport(Author author, NodeId station, CollectNote note) {
    SourceKey key = new SourceKey(station.text(), note.getSource());
    Request request =
        new Request(author, key, note.getSerial(), note.getReport(), clock.getAsLong());
    if (note.getReport().getRetired()) {
      forget(key);
      send(request, PieceReceipt.newBuilder());
    } else if (registry.recordReport(key.station(), key.source(), note.getReport().getSummary())) {
      answer(request, () -> consider(request));
    }
  }

  /** Starts fetching the offered piece, or returns a receipt with the reason for declining it. */
  private Optional<PieceReceipt.Builder> consider(Request request) throws IOException {
    PieceOffer offer = request.report().getOffer();
    store.inbox(request.key()).failures().joinThrough(request.report().getConfirmed().getNumber());
    if (!request.report().hasOffer()
        && request.report().getSummary().getWaitingFiles() == 0
        && request.report().getSummary().getFaultsCount() == 0) {
      // A file that had begun to arrive may have been deleted on the station.
      tree.delete(store.inbox(request.key()).partialPath());
    }
    if (!request.report().hasOffer() || !store.follows(request.key(), offer)) {
      // This also answers a repeated offer of the last stored piece.
      return Optional.of(PieceReceipt.newBuilder());
    }
    if (offer.getSkip()) {
      stop(request.key());
      store.skip(request.key(), offer);
      return Optional.of(PieceReceipt.newBuilder());
    }
    Arrival current = arrivals.get(request.key());
    if (current != null && !current.ended && current.request.report().getOffer().equals(offer)) {
      current.request = request;
      current.fetching.retry();
      return Optional.empty();
    }
    store.dropUnfinishedFile(request.key(), offer);
    long room = store.quota(request.key()).pieceRoomBytes();
    if (!offer.getFixed() && offer.getSize() > room && room >= USEFUL_ROOM_BYTES) {
      return Optional.of(PieceReceipt.newBuilder().setDiscard(true));
    }
    Path folder = store.admit(request.key(), offer);
    Arrival arrival = new Arrival();
    arrival.request = request;
    arrival.fetching =
        transport.fetch(
            new PieceTransport.Wanted(
                request.author(),
                ProtoBytes.bytes(offer.getId()),
                offer.getSize(),
                offer.getMetered(),
                folder),
            result -> ownThread.execute(() -> onFetched(arrival, result)));
    stop(request.key());
    arrivals.put(request.key(), arrival);
    return Optional.empty();
  }

  private void onFetched(Arrival arrival, PieceTransport.FetchResult result) {
    if (arrival.equals(arrivals.get(arrival.request.key()))) {
      arrival.ended = true;
      answer(arrival.request, () -> Optional.of(conclude(arrival.request, result)));
    }
  }

  private PieceReceipt.Builder conclude(Request request, PieceTransport.FetchResult result)
      throws IOException {
    return switch (result.kind()) {
      case COMPLETE -> store(request);
      case CHANGED -> PieceReceipt.newBuilder().setDiscard(true).setChanged(true);
      case METERED -> PieceReceipt.newBuilder().setHold(CollectHold.METERED);
      case BUDGET -> PieceReceipt.newBuilder().setHold(CollectHold.BUDGET);
      case FAILED -> {
        store.quota(request.key()).requirePieceRoom(request.report().getOffer());
        throw new IOException(result.detail());
      }
    };
  }

  private PieceReceipt.Builder store(Request request) throws IOException {
    String path = store.inbox(request.key()).path(PieceTransport.PIECE_FILE);
    PieceReceipt.Builder receipt;
    try (FileTree.Handle piece = tree.openToRead(path)) {
      receipt = store.store(request.key(), request.report().getOffer(), piece);
    }
    tree.delete(path);
    return receipt;
  }

  /** Runs the work for a request, then sends the resulting receipt or the failure reason. */
  private void answer(Request request, Answer work) {
    Optional<PieceReceipt.Builder> receipt;
    try {
      receipt = work.get();
      receipt.ifPresent(
          made ->
              registry.recordHold(
                  request.key().station(), request.key().source(), made.getHold(), ""));
    } catch (IOException e) {
      receipt = Optional.of(PieceReceipt.newBuilder().setHold(store.recordError(request.key(), e)));
    }
    if (receipt.isPresent()) {
      try {
        PieceFailures.addToNote(receipt.get(), store.inbox(request.key()).failures().all());
        receipt
            .get()
            .setRoomBytes(store.quota(request.key()).pieceRoomBytes())
            .setPosition(store.inbox(request.key()).position());
      } catch (IOException e) {
        receipt.get().setHold(CollectHold.RECEIVER_FAILED);
      }
      send(request, receipt.get());
    }
  }

  private void send(Request request, PieceReceipt.Builder receipt) {
    notes.send(
        request.author(),
        CollectNote.newBuilder()
            .setSource(request.key().source())
            .setSerial(request.serial())
            .setReceipt(receipt)
            .build());
  }

  /** Stops the downloads of sources that have fallen silent, and returns whether others remain. */
  boolean stopAbandoned() {
    for (Arrival arrival : List.copyOf(arrivals.values())) {
      if (clock.getAsLong() - arrival.request.millis() > ABANDONED_MILLIS) {
        stop(arrival.request.key());
      }
    }
    return !arrivals.isEmpty();
  }

  /** Removes the sources of all machines that are not among the given members. */
  void retainStations(Map<Author, NodeId> members) {
    for (Arrival arrival : List.copyOf(arrivals.values())) {
      if (!members.containsKey(arrival.request.author())) {
        stop(arrival.request.key());
      }
    }
    Set<String> names = members.values().stream().map(NodeId::text).collect(Collectors.toSet());
    for (KnownSource known : registry.all()) {
      if (!names.contains(known.getStation())) {
        forget(new SourceKey(known.getStation(), known.getSource()));
      }
    }
  }

  private void forget(SourceKey key) {
    stop(key);
    registry.removeIf(known -> key.equals(new SourceKey(known.getStation(), known.getSource())));
    try {
      store.inbox(key).deletePartialData();
    } catch (IOException e) {
      // The partial data stays, and still counts towards the station's quota.
    }
  }

  private void stop(SourceKey key) {
    Optional.ofNullable(arrivals.remove(key)).ifPresent(arrival -> arrival.fetching.close());
  }

  @Override
  public void close() {
    List.copyOf(arrivals.keySet()).forEach(this::stop);
  }
}
