package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.feature.PieceTransport;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.HashMap;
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
 * order, and sends signed receipts for synced data. Its disk is the only record of received data.
 * Not thread-safe.
 */
final class StreamReceiver implements AutoCloseable {
  /** A download is given up if its source has not repeated the offer for this long. */
  private static final long ABANDONED_MILLIS = 900_000;

  /**
   * Minimum free space at which the receiver asks a source for a smaller piece instead of making it
   * wait.
   */
  private static final long USEFUL_ROOM_BYTES = 128 * 1_024;

  private final FileTree tree;
  private final Supplier<Optional<Long>> quotaBytes;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final SourceRegistry registry;
  private final Executor ownThread;
  private final LongSupplier clock;
  private final Map<String, StationQuota> quotaByStation = new HashMap<>();
  private final Map<SourceKey, Arrival> arrivals = new LinkedHashMap<>();

  private record SourceKey(String station, String source) {}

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
  StreamReceiver(
      FileTree tree,
      Supplier<Optional<Long>> quotaBytes,
      PieceTransport transport,
      NoteSender notes,
      SourceRegistry registry,
      Executor ownThread,
      LongSupplier clock) {
    this.tree = tree;
    this.quotaBytes = quotaBytes;
    this.transport = transport;
    this.notes = notes;
    this.registry = registry;
    this.ownThread = ownThread;
    this.clock = clock;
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
    if (!request.report().hasOffer()
        && request.report().getSummary().getWaitingFiles() == 0
        && request.report().getSummary().getFaultsCount() == 0) {
      // A file that had begun to arrive may have been deleted on the station.
      tree.delete(inbox(request.key()).partialPath());
    }
    if (!request.report().hasOffer() || !offer.getAfter().equals(inbox(request.key()).position())) {
      // This also answers a repeated offer of the last stored piece.
      return Optional.of(PieceReceipt.newBuilder());
    }
    Arrival current = arrivals.get(request.key());
    if (current != null && !current.ended && current.request.report().getOffer().equals(offer)) {
      current.request = request;
      current.fetching.retry();
      return Optional.empty();
    }
    if (!offer.getContinues()) {
      tree.delete(inbox(request.key()).partialPath());
    }
    StationQuota quota = quota(request.key());
    long room = quota.pieceRoomBytes();
    if (offer.getSize() > room && room >= USEFUL_ROOM_BYTES) {
      return Optional.of(PieceReceipt.newBuilder().setDiscard(true));
    }
    quota.requirePieceRoom(offer);
    inbox(request.key()).requireWritable();
    Path folder = inbox(request.key()).create(quota);
    Arrival arrival = new Arrival();
    arrival.request = request;
    arrival.fetching =
        transport.fetch(
            new PieceTransport.Wanted(
                request.author(),
                PieceFormat.bytes(offer.getId()),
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
        quota(request.key()).requirePieceRoom(request.report().getOffer());
        throw new IOException(result.detail());
      }
    };
  }

  private PieceReceipt.Builder store(Request request) throws IOException {
    SourceKey key = request.key();
    SourceInbox inbox = inbox(key);
    String path = inbox.path(PieceTransport.PIECE_FILE);
    PieceReceipt.Builder receipt = PieceReceipt.newBuilder();
    try (FileTree.Handle piece = tree.openToRead(path)) {
      Optional<PieceHeader> header = PieceFormat.readHeader(piece, piece.size());
      if (header.isEmpty() || !header.get().getAfter().equals(inbox.position())) {
        receipt.setDiscard(true);
      } else {
        receipt = new PieceUnpacker(tree, inbox, quota(key)).unpack(header.get(), piece);
      }
      if (!receipt.getDiscard()) {
        inbox.advanceTo(
            PieceFormat.next(header.orElseThrow().getAfter(), request.report().getOffer().getId()));
        registry.recordArrival(key.station(), key.source(), header.orElseThrow());
      }
    }
    tree.delete(path);
    return receipt;
  }

  /** Runs the work for a request, then sends the resulting receipt or the failure reason. */
  private void answer(Request request, Answer work) {
    Optional<PieceReceipt.Builder> receipt;
    String detail = "";
    try {
      receipt = work.get();
    } catch (IOException e) {
      CollectHold hold =
          e instanceof NoRoomException full ? full.hold() : CollectHold.RECEIVER_FAILED;
      receipt = Optional.of(PieceReceipt.newBuilder().setHold(hold));
      detail =
          e instanceof FileSystemException file
              ? file.getFile() + ": " + FileErrors.of(e)
              : FileErrors.of(e);
    }
    if (receipt.isPresent()) {
      registry.recordHold(
          request.key().station(), request.key().source(), receipt.get().getHold(), detail);
      try {
        receipt
            .get()
            .setRoomBytes(quota(request.key()).pieceRoomBytes())
            .setPosition(inbox(request.key()).position());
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
      inbox(key).deletePartialData();
    } catch (IOException e) {
      // The partial data stays, and still counts towards the station's quota.
    }
  }

  private void stop(SourceKey key) {
    Optional.ofNullable(arrivals.remove(key)).ifPresent(arrival -> arrival.fetching.close());
  }

  private SourceInbox inbox(SourceKey key) {
    return new SourceInbox(tree, key.station(), key.source());
  }

  private StationQuota quota(SourceKey key) {
    return quotaByStation.computeIfAbsent(
        key.station(), station -> new StationQuota(tree, station, quotaBytes, clock));
  }

  @Override
  public void close() {
    List.copyOf(arrivals.keySet()).forEach(this::stop);
  }
}
