package io.echofield.swarmkit.data.delivery.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.data.cargo.Cargo;
import io.echofield.swarmkit.data.cargo.Parcel;
import io.echofield.swarmkit.data.delivery.NoteSender;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.SourceKind;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry.Recency;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.wire.collect.CollectNote;
import io.echofield.swarmkit.wire.collect.KnownSource;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The base's side of the exchange, over links and by carriers. It records reports, downloads what
 * its {@link Sink} wants, and addresses the sink's receipts. Not thread-safe.
 */
public final class SinkExchange implements AutoCloseable {
  /** A download is given up if its source has not repeated the offer for this long. */
  private static final long ABANDONED_MILLIS = 900_000;

  /** A serial that is further below the last one is from another start of the source. */
  private static final long OVERTAKEN_SERIALS_MAX = 1 << 20;

  private final Sink sink;
  private final SourceRegistry registry;
  private final PieceTransport transport;
  private final NoteSender notes;
  private final Executor ownThread;
  private final LongSupplier clock;
  private final Map<SourceKey, Request> lastRequests = new HashMap<>();
  private final Map<SourceKey, Arrival> arrivals = new LinkedHashMap<>();

  /** Removed sources whose last parcels may still need what has arrived before. */
  private final Map<SourceKey, SourceReport> retiring = new HashMap<>();

  /**
   * A download. It stays open after completion, so that the next one inherits its request window.
   */
  private static final class Arrival {
    private Request request;
    private PieceTransport.Fetching fetching;
    private boolean ended;
  }

  /** {@code ownThread} runs work later, on the thread that calls this object. */
  public SinkExchange(
      Sink sink,
      SourceRegistry registry,
      PieceTransport transport,
      NoteSender notes,
      Executor ownThread,
      LongSupplier clock) {
    this.sink = sink;
    this.registry = registry;
    this.transport = transport;
    this.notes = notes;
    this.ownThread = ownThread;
    this.clock = clock;
  }

  /** Handles a verified report from a link. */
  public void onReport(Author author, NodeId station, CollectNote note) {
    SourceKey key = new SourceKey(station.text(), note.getSource());
    SourceReport report = note.getReport();
    Request request = new Request(author, key, note.getSerial(), report);
    if (report.getRetired()) {
      if (retire(key, report)) {
        request.answer(CollectNote.newBuilder().setReceipt(PieceReceipt.getDefaultInstance()));
      }
    } else if (!isOvertaken(request)
        && sink.isValid(report)
        && registry.recordReport(key, report, sink.isInStep(key, report))) {
      retiring.remove(key);
      lastRequests.put(key, request);
      sink.onReport(key, report, request).ifPresent(request::answer);
    }
  }

  /** This ends after a while, because a machine may have been reset to a snapshot. */
  private boolean isOvertaken(Request request) {
    Request last = lastRequests.getOrDefault(request.key, request);
    long behind = last.serial - request.serial;
    return 0 < behind
        && behind < OVERTAKEN_SERIALS_MAX
        && request.millis - last.millis < ABANDONED_MILLIS;
  }

  private void onFetched(Arrival arrival, PieceTransport.FetchResult result) {
    Request request = arrival.request;
    if (arrival.equals(arrivals.get(request.key))) {
      arrival.ended = true;
      request.answer(sink.onFetched(request.key, request.report, result));
    }
  }

  public void onCarriedReport(SourceKey key, Parcel parcel, CollectNote note) {
    if (note.getReport().getRetired()) {
      if (registry.hasRunSince(key, parcel, note.getReport())) {
        return;
      }
      retiring.put(key, note.getReport());
      if (SourceKind.of(note.getReport()) == SourceKind.MESSAGES) {
        // Its report travels apart from its batches, and these need nothing that is freed.
        onUnloadedAll(key);
      }
      return;
    }
    retiring.remove(key);
    Recency recency = registry.recordCarriedReport(key, parcel, note);
    if (recency != Recency.IGNORED
        && sink.onCarriedReport(key, note.getReport(), parcel, recency == Recency.OUTDATED)) {
      registry.oweReceipt(key, parcel.origin());
    }
    registry.saveIfUrgent();
  }

  /** Called when a carrier has no parcel of a source left. */
  public void onUnloadedAll(SourceKey key) {
    Optional.ofNullable(retiring.remove(key))
        .ifPresentOrElse(last -> retire(key, last), () -> sink.onUnloadedAll(key));
    registry.saveIfUrgent();
  }

  /** Decides about a parcel of data. Its source gets a receipt even if it is not needed. */
  public Cargo.Need need(SourceKey key, Parcel parcel) {
    return sink.isValid(parcel) && registry.oweReceipt(key, parcel.origin())
        ? needDurably(key, parcel)
        : Cargo.Need.NEVER;
  }

  /** Decides about the data of a removed station, whose name may be another machine's by now. */
  public Cargo.Need needWithoutReceipt(SourceKey key, Parcel parcel) {
    if (!sink.isValid(parcel)) {
      return Cargo.Need.NEVER;
    }
    registry.onRescue(key);
    return needDurably(key, parcel);
  }

  /** The carrier deletes a parcel that is not needed, so what it has shown is saved first. */
  private Cargo.Need needDurably(SourceKey key, Parcel parcel) {
    Cargo.Need need = sink.need(key, parcel);
    if (need == Cargo.Need.NEVER) {
      registry.saveIfUrgent();
    }
    return need;
  }

  /** See {@link Sink#unload}. */
  public boolean unload(SourceKey key, Parcel parcel, Optional<Manifest.Content> content)
      throws IOException {
    boolean done = sink.unload(key, parcel, content);
    registry.saveIfUrgent();
    return done;
  }

  /**
   * Returns the receipt that answers a source's latest carried report; empty while the disk cannot
   * be read.
   */
  public Optional<Bytes> carriedReceipt(KnownSource source) {
    return sink.carriedReceipt(source)
        .map(note -> ProtoBytes.encode(note.setSerial(source.getCarried().getSerial()).build()));
  }

  /** See {@link Sink#step}. */
  public long step() {
    long millis = sink.step();
    registry.saveIfUrgent();
    return millis;
  }

  /** Stops the downloads of sources that have fallen silent, and returns whether others remain. */
  boolean stopAbandoned() {
    stopIf(request -> clock.getAsLong() - request.millis > ABANDONED_MILLIS);
    return !arrivals.isEmpty();
  }

  /** Removes the sources of one kind whose machines are not among the given members. */
  public void retainStations(SourceKind kind, Map<Author, NodeId> members) {
    stopIf(request -> !members.containsKey(request.author));
    Set<String> names = members.values().stream().map(NodeId::text).collect(Collectors.toSet());
    for (KnownSource known : registry.all()) {
      if (SourceKind.of(known.getSummary()) == kind && !names.contains(known.getStation())) {
        // Its incomplete file stays, because a carrier may have the rest.
        lastRequests.remove(SourceKey.of(known));
        registry.onStationRemoved(SourceKey.of(known));
        if (!known.getRetired()) {
          sink.onStationRemoved(SourceKey.of(known));
        }
      }
    }
  }

  /** See {@link Sink#discardIncomplete}. */
  public void discardIncomplete(NodeId station) {
    sink.discardIncomplete(station);
  }

  /** Returns false if the sink's disk cannot be read. The station then repeats its report. */
  @CanIgnoreReturnValue
  private boolean retire(SourceKey key, SourceReport last) {
    stopDownload(key);
    lastRequests.remove(key);
    try {
      registry.retire(key, last, sink.findLacking(key, last));
    } catch (IOException e) {
      return false;
    }
    sink.forget(key);
    return true;
  }

  private void stopIf(Predicate<Request> isOver) {
    arrivals.values().stream()
        .map(arrival -> arrival.request)
        .filter(isOver)
        .toList()
        .forEach(Request::stop);
  }

  private void stopDownload(SourceKey key) {
    Optional.ofNullable(arrivals.remove(key)).ifPresent(arrival -> arrival.fetching.close());
  }

  @Override
  public void close() {
    stopIf(request -> true);
    sink.close();
  }

  /** A report from a link that awaits its receipt. */
  private final class Request implements Sink.Fetcher {
    private final Author author;
    private final SourceKey key;
    private final long serial;
    private final SourceReport report;
    private final long millis = clock.getAsLong();

    Request(Author author, SourceKey key, long serial, SourceReport report) {
      this.author = author;
      this.key = key;
      this.serial = serial;
      this.report = report;
    }

    void answer(CollectNote.Builder receipt) {
      registry.saveIfUrgent();
      notes.send(author, receipt.setSource(key.source()).setSerial(serial).build());
    }

    @Override
    public boolean resume() {
      Arrival current = arrivals.get(key);
      if (current == null || current.ended || !hasOfferOf(current.request.report)) {
        return false;
      }
      current.request = this;
      current.fetching.retry();
      return true;
    }

    private boolean hasOfferOf(SourceReport other) {
      return report.getOffer().equals(other.getOffer())
          && report.getBatch().equals(other.getBatch());
    }

    @Override
    public void start(PieceOffer piece, Path folder) {
      Arrival arrival = new Arrival();
      arrival.request = this;
      arrival.fetching =
          transport.fetch(
              new PieceTransport.Wanted(
                  author,
                  ProtoBytes.bytes(piece.getId()),
                  piece.getSize(),
                  piece.getMetered(),
                  folder),
              result -> ownThread.execute(() -> onFetched(arrival, result)));
      stop();
      arrivals.put(key, arrival);
    }

    @Override
    public void stop() {
      stopDownload(key);
    }
  }
}
