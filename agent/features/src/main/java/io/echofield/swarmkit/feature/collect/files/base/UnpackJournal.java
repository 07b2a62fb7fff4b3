package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.InvalidProtocolBufferException;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keeps the header of the piece that is being unpacked. After a crash it shows which files arrived
 * without an entry in the {@link ArrivalCatalogue}. They would count as lost if the station lost
 * them before it sent them again. Like a hint, it may be missing or damaged. Not thread-safe.
 */
final class UnpackJournal {
  private final FileTree tree;
  private final SourceInbox inbox;
  private final StationQuota quota;
  private final String path;

  UnpackJournal(FileTree tree, SourceInbox inbox, StationQuota quota) {
    this.tree = tree;
    this.inbox = inbox;
    this.quota = quota;
    this.path = inbox.path("unpacking");
  }

  void begin(PieceHeader header) {
    recover();
    if (header.getSegmentsList().stream().anyMatch(PieceFormat::completesFile)) {
      try (FileTree.Handle file = tree.openToWrite(path, FileTree.PRIVATE)) {
        file.write(0, ProtoBytes.encode(header));
        file.sync();
        tree.syncFolder(TreePaths.parent(path));
      } catch (IOException e) {
        // The piece is stored without a journal.
      }
    }
  }

  /** Moves the versions that have arrived, and are synced, to the catalogue. */
  void end(List<FileSegment> arrived) throws IOException {
    inbox.catalogue().add(arrived, quota.limitBytes());
    tree.delete(path);
  }

  /** Ends a piece that was interrupted, if there is one. */
  void recover() {
    try {
      if (tree.stat(path).isPresent()) {
        end(storedVersions());
      }
    } catch (IOException e) {
      // The source's next report leads to another attempt.
    }
  }

  private List<FileSegment> storedVersions() throws IOException {
    StoredNames names = new StoredNames(tree, inbox);
    VersionWriter writer = new VersionWriter(tree, inbox, quota);
    List<FileSegment> stored = new ArrayList<>();
    for (FileSegment version : readVersions()) {
      String plain = names.destination(version.getPath());
      for (String file : List.of(plain, VersionNames.of(plain, version.getModified(), 1))) {
        if (IncomingVersion.hasHashOf(tree, file, version)) {
          writer.sync(file);
          stored.add(version);
          break;
        }
      }
    }
    return stored;
  }

  private List<FileSegment> readVersions() throws IOException {
    try {
      return PieceHeader.parseFrom(tree.readAll(path).orElse(Bytes.EMPTY).toArray())
          .getSegmentsList()
          .stream()
          .filter(version -> TreePaths.isLegal(version.getPath()))
          .toList();
    } catch (InvalidProtocolBufferException e) {
      return List.of();
    }
  }
}
