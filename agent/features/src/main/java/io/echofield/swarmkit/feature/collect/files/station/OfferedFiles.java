package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Mark;
import io.echofield.swarmkit.wire.collect.FileSegment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Follows the files of the piece that is on offer, so that its receipt finds them even if they are
 * renamed or replaced meanwhile. Not thread-safe.
 */
final class OfferedFiles {
  private final FileIndex index;
  private final Map<FileIndex.Key, FileSegment> offered = new HashMap<>();

  /** By their hashes, where the files of the latest offer are that were renamed meanwhile. */
  private final Map<Bytes, FileIndex.Key> renamedOffers = new HashMap<>();

  OfferedFiles(FileIndex index) {
    this.index = index;
  }

  /**
   * Sets the files of the piece that is on offer over a link. The receiver may have them already.
   */
  void set(List<FileSegment> segments) {
    offered.clear();
    for (FileSegment segment : segments) {
      offered.put(FileIndex.Key.of(segment.getPath()), segment);
      offered.put(keyOfOffered(segment.getPath(), ProtoBytes.bytes(segment.getHash())), segment);
    }
    if (!segments.isEmpty()) {
      renamedOffers.clear();
    }
  }

  /** Finds the files of the latest piece that were renamed before the source started. */
  void findRenamed(List<FileSegment> segments) {
    if (index.tally().renamedFiles() == 0) {
      return;
    }
    Map<Long, List<FileSegment>> segmentsByTime =
        segments.stream().collect(Collectors.groupingBy(FileSegment::getModified));
    index.forEach((key, file) -> {
      if (file.isRenamedUndelivered()) {
        segmentsByTime.getOrDefault(file.seen().modifiedNanos(), List.of()).stream()
            .filter(file.seen()::fits)
            .filter(
                one -> one.getSightingHash() == file.sightingHash(FileIndex.Key.of(one.getPath())))
            .forEach(one -> renamedOffers.put(ProtoBytes.bytes(one.getHash()), key));
      }
    });
  }

  boolean contains(FileIndex.Key key) {
    return offered.containsKey(key) || (!offered.isEmpty() && renamedOffers.containsValue(key));
  }

  /** Returns the key under which the record of a file stays after another has taken its path. */
  FileIndex.Key keyOfReplaced(String path, TrackedFile earlier) {
    return hashOnOffer(FileIndex.Key.of(path), earlier)
        .map(hash -> keyOfOffered(path, hash))
        .filter(free -> !index.get(free).is(Mark.MISSING))
        .orElseGet(() -> FileIndex.Key.of(path + "\0" + earlier.seen()));
  }

  void onRenamed(FileIndex.Key from, FileIndex.Key to, TrackedFile earlier) {
    renamedOffers.replaceAll((hash, key) -> key.equals(from) ? to : key);
    hashOnOffer(from, earlier).ifPresent(hash -> renamedOffers.put(hash, to));
  }

  Optional<Bytes> hashOnOffer(FileIndex.Key key, TrackedFile file) {
    return Optional.ofNullable(offered.get(key))
        .filter(file.seen()::fits)
        .map(segment -> ProtoBytes.bytes(segment.getHash()));
  }

  /**
   * Returns the key of a file that was replaced while it was on offer, by which its receipt finds
   * it.
   */
  private static FileIndex.Key keyOfOffered(String path, Bytes hash) {
    return FileIndex.Key.of(path + "\0" + hash.hex());
  }

  /** Records the delivery of a version whose file was renamed or replaced meanwhile. */
  void onDelivered(String path, TrackedFile.Delivered version, long modifiedNanos) {
    if (index.tally().missingFiles() == 0 && renamedOffers.isEmpty()) {
      return;
    }
    FileIndex.Key key =
        renamedOffers.getOrDefault(version.hash(), keyOfOffered(path, version.hash()));
    TrackedFile file = index.get(key);
    if (file.seen().hasDisk()
        && file.homePiece() == 0
        && file.seen().size() == version.size()
        && file.seen().modifiedNanos() == modifiedNanos) {
      index.put(key, file.withDelivered(version.asRenamed(), version.piece()));
    }
  }
}
