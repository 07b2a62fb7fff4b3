package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Stores what the receiver lacks of a late or stray piece. It displaces no stored version, and
 * leaves the position and the stream's unfinished file alone. Safe to repeat after a crash at any
 * point. Used for one piece; not thread-safe.
 */
final class PieceSalvager {
  private final FileTree tree;
  private final SourceInbox inbox;
  private final StationQuota quota;
  private final List<FileSegment> stored = new ArrayList<>();
  private final List<FileSegment> found = new ArrayList<>();
  private Optional<NoRoomException> noRoom = Optional.empty();

  /**
   * What became of a piece.
   *
   * @param stored the last segments of the versions that are new on the receiver
   * @param complete whether the receiver now has all that is in the piece
   * @param refused whether the disk has refused a file. Other failures are the piece's own.
   * @param noRoom present if a file did not fit, so that the piece is worth another try
   */
  record Result(
      List<FileSegment> stored,
      boolean complete,
      boolean refused,
      Optional<NoRoomException> noRoom) {}

  PieceSalvager(FileTree tree, SourceInbox inbox, StationQuota quota) {
    this.tree = tree;
    this.inbox = inbox;
    this.quota = quota;
  }

  /**
   * Unpacks a piece with a valid header, and returns when that is durable. The inbox must exist.
   */
  Result salvage(PieceHeader header, Manifest.Content piece, PieceOffer offer) throws IOException {
    UnpackJournal journal = new UnpackJournal(tree, inbox, quota);
    journal.begin(header);
    StoredNames names = new StoredNames(tree, inbox);
    PieceSegments segments = new PieceSegments(header, piece, offer.getSize(), names);
    VersionStore store = new VersionStore(tree, inbox, quota, names, segments.versions());
    Set<String> known = arrivedPaths(header);
    segments.forEach(
        version -> known.contains(version.segment().getPath()) || salvageSegment(version, store),
        (version, cause) -> noRoom = Optional.of(cause));
    tree.delete(inbox.draftPath());
    store.finish();
    journal.end(Stream.concat(found.stream(), stored.stream()).toList());
    return new Result(
        List.copyOf(stored), segments.failed().isEmpty(), segments.hasRefused(), noRoom);
  }

  /** Returns the paths whose versions have arrived before. The owner may have moved them away. */
  private Set<String> arrivedPaths(PieceHeader header) {
    Map<String, Long> hashByPath = new HashMap<>();
    for (FileSegment segment : header.getSegmentsList()) {
      hashByPath.put(segment.getPath(), PieceFormat.hashPrefix(segment.getHash()));
    }
    Set<String> paths = new HashSet<>();
    inbox
        .catalogue()
        .find(
            Set.copyOf(hashByPath.values()),
            (hash, path) -> {
              if (hash.equals(hashByPath.get(path))) {
                paths.add(path);
              }
            });
    return paths;
  }

  private boolean salvageSegment(IncomingVersion version, VersionStore store) throws IOException {
    FileSegment segment = version.segment();
    if (store.confirmStoredLate(version)) {
      found.add(segment);
      tree.delete(inbox.latePartialPath(segment));
      return true;
    } else if (!PieceFormat.isSplit(segment)) {
      return storeWhole(version, store);
    }
    String path = inbox.latePartialPath(segment);
    SplitFile file = new SplitFile(tree, quota, path);
    if (SplitFile.bytesBefore(segment) == 0 && tree.stat(path).isEmpty()) {
      inbox.deleteLatePartials();
    }
    // Segments after a gap report it too, so that their carrier keeps them with the first.
    file.requireRoom(segment);
    return file.reaches(segment) && file.add(version, whole -> storeWhole(whole, store));
  }

  private boolean storeWhole(IncomingVersion version, VersionStore store) throws IOException {
    boolean valid = store.storeLate(version);
    if (valid) {
      stored.add(version.segment());
    }
    return valid;
  }
}
