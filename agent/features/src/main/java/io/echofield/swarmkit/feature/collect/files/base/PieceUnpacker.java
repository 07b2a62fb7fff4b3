package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Stores the files of a source's next piece, verifying all files before storing any. Safe to repeat
 * after a crash at any point. Used for one piece; not thread-safe.
 */
final class PieceUnpacker {

  private final FileTree tree;
  private final SourceInbox inbox;
  private final StationQuota quota;
  private final SplitFile file;
  private final UnpackJournal journal;
  private final List<FileSegment> arrived = new ArrayList<>();

  PieceUnpacker(FileTree tree, SourceInbox inbox, StationQuota quota) {
    this.tree = tree;
    this.inbox = inbox;
    this.quota = quota;
    this.file = new SplitFile(tree, quota, inbox.partialPath());
    this.journal = new UnpackJournal(tree, inbox, quota);
  }

  /**
   * Stores a piece with a valid header, and returns when that is durable.
   *
   * @return a receipt that says whether the piece must be discarded, and because of which files. Of
   *     a fixed piece, the other files are stored, and the receipt has the failure.
   */
  PieceReceipt.Builder unpack(PieceHeader header, Manifest.Content piece, PieceOffer offer)
      throws IOException {
    journal.begin(header);
    StoredNames names = new StoredNames(tree, inbox);
    PieceSegments segments = new PieceSegments(header, piece, offer.getSize(), names);
    VersionStore store = new VersionStore(tree, inbox, quota, names, segments.versions());
    PieceSegments.NoRoomHandler onNoRoom =
        (version, cause) -> {
          // Over a link, a smaller piece helps, unless the room is needed for a copy of stored
          // bytes.
          if ((!offer.getFixed() && version.base() == 0)
              || quota.pieceRoomBytes() < PieceFormat.USEFUL_ROOM_BYTES) {
            finish(store);
            throw cause;
          }
        };

    if (header.getSegmentsCount() == 1 && PieceFormat.isSplit(header.getSegments(0))) {
      segments.forEach(part -> join(part, store, offer), onNoRoom);
    } else {
      if (!header.getOvertakes()) {
        tree.delete(inbox.partialPath());
      }
      segments.forEach(store::verify, onNoRoom);
      if (offer.getFixed() || segments.failed().isEmpty()) {
        segments.forEach(version -> recordIf(store.store(version), version), onNoRoom);
      }
    }
    finish(store);
    if (segments.failed().isEmpty()) {
      return PieceReceipt.newBuilder();
    }
    tree.delete(inbox.draftPath());
    return offer.getFixed()
        ? PieceReceipt.newBuilder().addFailures(segments.failure(header.getAfter().getNumber() + 1))
        : segments.discard();
  }

  /** Adds a segment to its file, and stores that after the last one. Returns false to reject it. */
  private boolean join(IncomingVersion part, VersionStore store, PieceOffer offer)
      throws IOException {
    FileSegment segment = part.segment();

    if (SplitFile.bytesBefore(segment) == 0) {
      tree.delete(inbox.partialPath());
      requireRoom(part, store, offer);
    } else if (!file.reaches(segment)) {
      if (PieceFormat.completesFile(segment) && recordIf(store.confirmStored(part), part)) {
        return true;
      }
      // If the first segment was refused, the others fail for the same reason.
      requireRoom(part, store, offer);
      return false;
    }
    return store.hasEarlier(part)
        && file.add(part, whole -> recordIf(store.verify(whole) && store.store(whole), whole));
  }

  /** Throws if a split file could not be stored in the end. */
  private void requireRoom(IncomingVersion part, VersionStore store, PieceOffer offer)
      throws IOException {
    store.requireVersionRoom(part);
    if (offer.getFixed()) {
      file.requireRoom(part.segment());
    }
  }

  private boolean recordIf(boolean stored, IncomingVersion version) throws IOException {
    if (stored) {
      arrived.add(version.segment());
      if (PieceFormat.isSplit(version.segment())) {
        tree.delete(inbox.latePartialPath(version.segment()));
      }
    }
    return stored;
  }

  private void finish(VersionStore store) throws IOException {
    store.finish();
    journal.end(arrived);
  }
}
