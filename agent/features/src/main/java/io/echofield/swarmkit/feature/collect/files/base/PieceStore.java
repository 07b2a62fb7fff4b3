package io.echofield.swarmkit.feature.collect.files.base;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.delivery.base.ReportedSummaries;
import io.echofield.swarmkit.data.delivery.base.SourceRegistry;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.CollectHold;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import io.echofield.swarmkit.wire.collect.PieceRecord;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Stores the pieces of all sources in order, by whichever way they come. Its disk is the only
 * record of received data. Not thread-safe.
 */
final class PieceStore {
  /** The beginning of a file whose next piece was missed. A late carrier may have the rest. */
  private static final String INTERRUPTED_FILE = "late-interrupted.part";

  /**
   * With less than this part of its quota left, a station has no room for a piece of whole files.
   */
  private static final int FULL_QUOTA_DIVISOR = 10;

  /** For how many of a source's latest refused pieces the receipts give the reason. */
  private static final int REFUSALS_MAX = 32;

  private final FileTree tree;
  private final FileTree arrivalLogs;
  private final Supplier<Optional<Long>> quotaBytes;
  private final SourceRegistry registry;
  private final LongSupplier clock;
  private final Map<SourceKey, ArrivedFiles> arrivedBySource = new HashMap<>();
  private final Set<SourceKey> syncedSources = new HashSet<>();
  private final Map<String, StationQuota> quotaByStation = new HashMap<>();
  private final Map<SourceKey, NavigableMap<Long, String>> refusalsBySource = new HashMap<>();

  /** What has become of the next piece. The receipt has no position. */
  record Outcome(PieceReceipt receipt, PieceRecord record, boolean refused) {}

  /** What has become of any other piece. */
  record Salvage(
      PieceRecord record,
      List<FileSegment> missing,
      boolean refused,
      Optional<NoRoomException> noRoom) {}

  PieceStore(
      FileTree tree,
      FileTree arrivalLogs,
      Supplier<Optional<Long>> quotaBytes,
      SourceRegistry registry,
      LongSupplier clock) {
    this.tree = tree;
    this.arrivalLogs = arrivalLogs;
    this.quotaBytes = quotaBytes;
    this.registry = registry;
    this.clock = clock;
  }

  SourceInbox inbox(SourceKey key) {
    return new SourceInbox(tree, key.station(), key.source());
  }

  LostFileFinder lostFiles(SourceKey key) {
    return new LostFileFinder(key, inbox(key), registry);
  }

  ArrivedFiles arrived(SourceKey key) {
    return arrivedBySource.computeIfAbsent(
        key, _ -> new ArrivedFiles(key, new ArrivalLog(arrivalLogs, key), inbox(key), registry));
  }

  StationQuota quota(SourceKey key) {
    return quotaByStation.computeIfAbsent(
        key.station(), station -> new StationQuota(tree, station, quotaBytes, clock));
  }

  /** Returns the position for a receipt. A killed process may have left it unsynced. */
  StreamPosition durablePosition(SourceKey key) throws IOException {
    if (!syncedSources.contains(key)) {
      inbox(key).sync();
      syncedSources.add(key);
    }
    return inbox(key).position();
  }

  /** Whether a piece is the next one of its source. */
  boolean follows(SourceKey key, PieceOffer offer) throws IOException {
    return offer.getAfter().equals(inbox(key).position());
  }

  private PieceLog passed(SourceKey key) {
    return new PieceLog(tree, inbox(key).path("passed-pieces"));
  }

  private PieceLog salvaged(SourceKey key) {
    return new PieceLog(tree, inbox(key).path("salvaged-pieces"));
  }

  /** Whether a piece is known to have led to the position. */
  boolean hasPassed(SourceKey key, StreamPosition piece) throws IOException {
    StreamPosition position = inbox(key).position();
    return piece.equals(position)
        || (piece.getNumber() < position.getNumber() && passed(key).find(piece).isPresent());
  }

  /** Whether another piece with this number is known to have led to the position. */
  boolean contradicts(SourceKey key, StreamPosition piece) throws IOException {
    StreamPosition position = inbox(key).position();
    return piece.getNumber() == position.getNumber()
        ? !piece.equals(position)
        : piece.getNumber() < position.getNumber() && passed(key).contradicts(piece);
  }

  /**
   * Returns the record of a piece that was stored whole in its turn. Without one, as after an
   * upgrade, the number decides while the source is in step.
   */
  Optional<PieceRecord> findStored(SourceKey key, PieceOffer offer) throws IOException {
    StreamPosition piece = PieceFormat.positionOf(offer);
    long number = piece.getNumber();
    if (number > inbox(key).position().getNumber() || contradicts(key, piece)) {
      return Optional.empty();
    }
    Optional<PieceRecord> record = passed(key).find(piece);
    // A record may date from before a restore. Only the last piece of joined failures has surely
    // failed.
    if (inbox(key).failures().all().stream()
        .anyMatch(failure ->
            (record.isPresent() ? failure.getLast() : failure.getFirst()) <= number
                && number <= failure.getLast())) {
      return Optional.empty();
    } else if (record.isPresent()) {
      return record.filter(found -> found.getState() != PieceRecord.State.MISSED);
    } else if (ReportedSummaries.isOutOfStep(registry.get(key)) && !hasPassed(key, piece)) {
      return Optional.empty();
    }
    return Optional.of(
        PieceLog.missed(offer).toBuilder()
            .setState(PieceRecord.State.STORED)
            .setFiles(PieceFormat.SEGMENTS_MAX)
            .setBytes(offer.getSize())
            .build());
  }

  /** Returns the record of a piece whose files were all salvaged. */
  Optional<PieceRecord> findSalvaged(SourceKey key, PieceOffer offer) {
    return salvaged(key)
        .find(PieceFormat.positionOf(offer))
        .filter(record -> record.getState() == PieceRecord.State.STORED);
  }

  /** Returns a source's failures for a receipt. */
  List<PieceFailure> failures(SourceKey key) throws IOException {
    Map<Long, String> refusals =
        refusalsBySource.getOrDefault(key, Collections.emptyNavigableMap());
    return inbox(key).failures().all().stream()
        .map(failure ->
            failure.toBuilder()
                .setRefusal(
                    failure.getRefused() ? refusals.getOrDefault(failure.getLast(), "") : "")
                .build())
        .toList();
  }

  /** Frees the room of a file that no further piece continues. */
  void dropUnfinishedFile(SourceKey key, PieceOffer next) throws IOException {
    if (!next.getContinues() && !next.getOvertakes()) {
      tree.delete(inbox(key).partialPath());
    }
  }

  /**
   * Returns the folder for the download of the next piece, or throws if that must wait. If a fixed
   * piece would only hold up other files, the receiver moves past it, and the result is empty.
   */
  Optional<Path> admitOrPass(SourceKey key, PieceOffer next) throws IOException {
    dropUnfinishedFile(key, next);
    if (next.getFixed() && next.getContinues() && tree.stat(inbox(key).partialPath()).isEmpty()) {
      for (PieceFailure failure : failures(key)) {
        if (failure.getLast() == next.getAfter().getNumber()) {
          pass(key, next, failure.toBuilder().clearSegments());
          return Optional.empty();
        }
      }
    }
    Optional<NoRoomException> noRoom = makeRoom(key, next);
    if (noRoom.isPresent() && !hasRoomForOthers(key, next)) {
      throw noRoom.get();
    }
    inbox(key).requireWritable();
    if (noRoom.isPresent() && next.getNeededBytes() > 0) {
      pass(
          key,
          next,
          PieceFailure.newBuilder()
              .setRefused(true)
              .setRefusal(SourceFaults.printable(FileFailures.reason(noRoom.get()))));
      return Optional.empty();
    }
    return Optional.of(inbox(key).create(quota(key)));
  }

  /** Deletes incomplete late files if a piece does not fit, and returns what it still lacks. */
  @CanIgnoreReturnValue
  private Optional<NoRoomException> makeRoom(SourceKey key, PieceOffer next) throws IOException {
    Optional<NoRoomException> noRoom = quota(key).lackOfRoom(next);
    if (noRoom.isEmpty()) {
      return noRoom;
    }
    String folder = TreePaths.parent(inbox(key).partialPath());
    int entries = tree.entries(folder).size();
    inbox(key).deleteLatePartials();
    if (tree.entries(folder).size() < entries) {
      quota(key).recount();
    }
    return quota(key).lackOfRoom(next);
  }

  private boolean hasRoomForOthers(SourceKey key, PieceOffer tooLarge) throws IOException {
    long room = quota(key).pieceRoomBytes();
    return tooLarge.getFixed()
        && room >= PieceFormat.USEFUL_ROOM_BYTES
        && (tooLarge.getNeededBytes() > 0 || room >= quota(key).limitBytes() / FULL_QUOTA_DIVISOR);
  }

  /** Returns the header of an untrusted piece; empty if it is malformed or not the offered one. */
  static Optional<PieceHeader> headerOf(PieceOffer offer, Manifest.Content piece)
      throws IOException {
    return PieceFormat.readHeader(piece, offer.getSize())
        .filter(header -> header.getAfter().equals(offer.getAfter()));
  }

  /** Stores the next piece, which was admitted. */
  Outcome store(SourceKey key, PieceOffer offer, PieceHeader header, Manifest.Content piece)
      throws IOException {
    boolean wasSalvaged = findSalvaged(key, offer).isPresent();
    PieceReceipt.Builder receipt =
        wasSalvaged && wasMovedAway(key, header)
            ? PieceReceipt.newBuilder()
            : new PieceUnpacker(tree, inbox(key), quota(key)).unpack(header, piece, offer);
    if (receipt.getDiscard()) {
      return new Outcome(receipt.build(), PieceLog.missed(offer), false);
    }
    List<PieceFailure> failures = List.copyOf(receipt.getFailuresList());
    List<FileSegment> stored =
        IntStream.range(0, header.getSegmentsCount())
            .filter(i -> failures.stream().noneMatch(failure -> PieceFailures.includes(failure, i)))
            .mapToObj(header::getSegments)
            .toList();
    PieceRecord record = PieceLog.recordOf(offer, header, stored);
    advance(key, offer, record, stored, failures);
    if (!wasSalvaged) {
      registry.recordArrival(key, record.getFiles(), record.getBytes());
    } else if (!offer.getOvertakes()) {
      tree.delete(inbox(key).partialPath());
    }
    recordFound(key, stored);
    return new Outcome(
        receipt.clearFailures().build(),
        record,
        failures.stream().anyMatch(PieceFailure::getRefused));
  }

  private boolean wasMovedAway(SourceKey key, PieceHeader header) throws IOException {
    StoredNames names = new StoredNames(tree, inbox(key));
    for (FileSegment segment : header.getSegmentsList()) {
      if (tree.stat(names.destination(segment.getPath())).isPresent()) {
        return false;
      }
    }
    return true;
  }

  /** Stores what the receiver lacks of a piece that does not follow the position. */
  Salvage salvage(SourceKey key, PieceOffer offer, PieceHeader header, Manifest.Content piece)
      throws IOException {
    var _ = inbox(key).create(quota(key));
    if (offer.getContinues() && header.getSegmentsCount() == 1) {
      resumeInterruptedFile(inbox(key), header.getSegments(0));
    }
    PieceSalvager.Result result =
        new PieceSalvager(tree, inbox(key), quota(key)).salvage(header, piece, offer);
    Set<FileSegment> missing =
        new HashSet<>(result.complete() ? List.of() : notArrived(key, header));
    List<FileSegment> present =
        header.getSegmentsList().stream().filter(segment -> !missing.contains(segment)).toList();
    PieceRecord record = PieceLog.recordOf(offer, header, present);
    long position = inbox(key).position().getNumber();
    arrived(key).add(position, position, present);
    salvaged(key).add(record);
    registry.recordArrival(
        key,
        result.stored().size(),
        result.stored().stream().mapToLong(file -> file.getSize() - file.getBase()).sum());
    recordFound(key, present);
    return new Salvage(record, List.copyOf(missing), result.refused(), result.noRoom());
  }

  /** The file's hash shows in the end whether the beginning was its own. */
  private void resumeInterruptedFile(SourceInbox inbox, FileSegment next) throws IOException {
    String interrupted = inbox.path(INTERRUPTED_FILE);
    if (tree.stat(interrupted)
            .filter(stat -> stat.size() == SplitFile.bytesBefore(next))
            .isPresent()
        && tree.stat(inbox.latePartialPath(next)).isEmpty()) {
      tree.rename(interrupted, inbox.latePartialPath(next));
    }
  }

  private Collection<FileSegment> notArrived(SourceKey key, PieceHeader header) {
    Map<String, FileSegment> byPath = new HashMap<>();
    header.getSegmentsList().forEach(segment -> byPath.put(segment.getPath(), segment));
    inbox(key)
        .catalogue()
        .find(
            hashesOf(header.getSegmentsList()),
            (hash, path) -> {
              if (byPath.containsKey(path)
                  && hash == PieceFormat.hashPrefix(byPath.get(path).getHash())) {
                byPath.remove(path);
              }
            });
    return byPath.values();
  }

  private void recordFound(SourceKey key, List<FileSegment> stored) {
    Set<Long> hashes = new HashSet<>(hashesOf(stored));
    stored.stream()
        .filter(PieceFormat::completesFile)
        .forEach(version -> hashes.add(version.getSightingHash()));
    lostFiles(key).record(hashes);
  }

  private static Set<Long> hashesOf(List<FileSegment> segments) {
    return segments.stream()
        .filter(PieceFormat::completesFile)
        .map(segment -> PieceFormat.hashPrefix(segment.getHash()))
        .collect(Collectors.toSet());
  }

  /** Moves past the next piece, which is fixed, without its content. */
  void skip(SourceKey key, PieceOffer next) throws IOException {
    pass(key, next, PieceFailure.newBuilder());
  }

  private void pass(SourceKey key, PieceOffer next, PieceFailure.Builder failure)
      throws IOException {
    SourceInbox inbox = inbox(key);
    dropUnfinishedFile(key, next);
    if (!next.getOvertakes() && tree.stat(inbox.partialPath()).isPresent()) {
      tree.rename(inbox.partialPath(), inbox.path(INTERRUPTED_FILE));
    }
    makeRoom(key, PieceOffer.newBuilder().setSize(PieceFormat.BLOCK_BYTES).build());
    var _ = inbox.create(quota(key));
    PieceRecord record = PieceLog.missed(next);
    advance(
        key,
        next,
        record,
        List.of(),
        List.of(failure.setFirst(record.getNumber()).setLast(record.getNumber()).build()));
  }

  private void advance(
      SourceKey key,
      PieceOffer offer,
      PieceRecord record,
      List<FileSegment> stored,
      List<PieceFailure> failures)
      throws IOException {
    for (PieceFailure failure : failures) {
      quota(key).chargeFile(0);
      inbox(key).failures().add(failure);
      NavigableMap<Long, String> refusals =
          refusalsBySource.computeIfAbsent(key, _ -> new TreeMap<>());
      refusals.put(failure.getLast(), failure.getRefusal());
      if (refusals.size() > REFUSALS_MAX) {
        refusals.pollFirstEntry();
      }
    }
    passed(key).add(record);
    inbox(key).advanceTo(PieceFormat.positionOf(offer));
    // In the other order, a crash would look like a restore.
    arrived(key).add(offer.getAfter().getNumber(), record.getNumber(), stored);
  }

  void forget(SourceKey key) throws IOException {
    refusalsBySource.remove(key);
    syncedSources.remove(key);
    arrivedBySource.remove(key);
    inbox(key).deletePartialData();
  }

  /** Records why a source's data cannot be stored, and returns that. */
  @CanIgnoreReturnValue
  CollectHold recordError(SourceKey key, IOException error) {
    CollectHold hold =
        error instanceof NoRoomException full ? full.hold() : CollectHold.RECEIVER_FAILED;
    registry.recordHold(key, hold, FileFailures.reason(error));
    return hold;
  }
}
