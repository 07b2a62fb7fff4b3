package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Delivered;
import io.echofield.swarmkit.feature.collect.files.station.TrackedFile.Stage;
import io.echofield.swarmkit.wire.collect.HashedFile;
import io.echofield.swarmkit.wire.collect.HashedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Hashes large files while they wait, so that a carrier's stop is not spent on reading them. The
 * results outlive a restart. Not thread-safe.
 */
final class LargeFiles {
  /** Further files are read when their turn comes. */
  private static final int COUNT_MAX = 256;

  /** The source does its other work between the steps in which it reads the smallest large file. */
  private static final int STEPS = 16;

  /** Rate limit for a file that changes again after each reading. */
  private static final int REREAD_BYTES_PER_MILLI = 250;

  private static final String FILE = "hashes";

  private final long bytesMin;
  private final long settleMillis;
  private final FileTree folder;
  private final FileTree state;
  private final FileIndex index;
  private final LongSupplier clock;
  private final Map<String, HashedFile> hashedByPath = new HashMap<>();
  private final Set<String> unread = new LinkedHashSet<>();
  private Optional<Reading> reading = Optional.empty();
  private long nextMillis = Long.MAX_VALUE;

  private record Reading(String path, long key, VersionDigest.Reader reader) {}

  LargeFiles(
      long bytesMin,
      long settleMillis,
      FileTree folder,
      FileTree state,
      FileIndex index,
      LongSupplier clock) {
    this.bytesMin = bytesMin;
    this.settleMillis = settleMillis;
    this.folder = folder;
    this.state = state;
    this.index = index;
    this.clock = clock;
    try {
      CheckedRecord.read(state, FILE, Integer.MAX_VALUE, HashedFiles.parser())
          .ifPresent(saved -> hashedByPath.putAll(saved.getByPathMap()));
    } catch (IOException e) {
      // The files are read again.
    }
  }

  boolean isLarge(long bytes) {
    return bytes >= bytesMin;
  }

  /** Takes note of a file that has become ready, or has changed since. */
  void onReady(String path, TrackedFile file) {
    if (isLarge(file.seen().size()) && unread.size() < COUNT_MAX) {
      unread.add(path);
      nextMillis = 0;
    }
  }

  ReadyQueue.Rank rank(String path, TrackedFile file) {
    if (!isLarge(file.seen().size())) {
      return ReadyQueue.Rank.SMALL;
    }
    return isHashed(path, key(file, file.delivered()))
        ? ReadyQueue.Rank.HASHED
        : ReadyQueue.Rank.UNREAD;
  }

  private boolean isHashed(String path, long key) {
    return hashedByPath.getOrDefault(path, HashedFile.getDefaultInstance()).getKey() == key;
  }

  private static long key(TrackedFile file, Delivered earlier) {
    ByteBuffer facts =
        ByteBuffer.allocate(4 * Long.BYTES + PieceFormat.HASH_BYTES)
            .putLong(file.seen().fingerprint())
            .putLong(file.seen().size())
            .putInt(file.seen().disk())
            .putInt(file.seen().tail())
            .putLong(earlier.size())
            .put(earlier.hash().asBuffer());
    return Bytes.copyOf(SwarmHash.sha256().digest(facts.array())).longAt(0) | 1;
  }

  long nextMillis() {
    return nextMillis;
  }

  /**
   * Reads a part of the first file that is due. {@code isBegun} names those whose hash is in a
   * piece.
   */
  void advance(Predicate<String> isBegun) {
    long now = clock.getAsLong();
    if (now < nextMillis) {
      return;
    }
    nextMillis = Long.MAX_VALUE;
    reading = reading.filter(one -> isUnchanged(one) && !isBegun.test(one.path()));
    for (String path : List.copyOf(unread)) {
      TrackedFile file = index.get(path);
      if (file.queue() != Stage.READY
          || isBegun.test(path)
          || rank(path, file) != ReadyQueue.Rank.UNREAD) {
        unread.remove(path);
      } else if (reading.isEmpty() && now >= dueMillis(path, file)) {
        begin(path, file);
      } else {
        nextMillis = Math.min(nextMillis, dueMillis(path, file));
      }
    }
    if (reading.isPresent()) {
      nextMillis = now;
      readOn(reading.get());
    }
  }

  private boolean isUnchanged(Reading one) {
    TrackedFile file = index.get(one.path());
    return file.queue() == Stage.READY && key(file, file.delivered()) == one.key();
  }

  private long dueMillis(String path, TrackedFile file) {
    long settled = file.changedMillis() + settleMillis;
    HashedFile last = hashedByPath.get(path);
    return last == null || file.changedMillis() < last.getBegan()
        ? settled
        : Math.max(settled, last.getBegan() + file.seen().size() / REREAD_BYTES_PER_MILLI);
  }

  private void begin(String path, TrackedFile file) {
    hashedByPath.keySet().removeIf(other -> !index.get(other).stage().hasUndeliveredData());
    if (hashedByPath.size() >= COUNT_MAX) {
      unread.remove(path);
      return;
    }
    hashedByPath.put(path, HashedFile.newBuilder().setBegan(clock.getAsLong()).build());
    VersionDigest.Reader reader = new VersionDigest.Reader(file.seen().size(), file.delivered());
    reading = Optional.of(new Reading(path, key(file, file.delivered()), reader));
  }

  private void readOn(Reading one) {
    try (FileTree.Handle content = folder.openToRead(one.path())) {
      one.reader().read(content, bytesMin / STEPS).ifPresent(digest -> remember(one, digest));
    } catch (IOException e) {
      // The error is reported when the file's turn comes.
      unread.remove(one.path());
      reading = Optional.empty();
    }
  }

  private void remember(Reading one, VersionDigest digest) {
    reading = Optional.empty();
    hashedByPath.put(
        one.path(),
        hashedByPath.get(one.path()).toBuilder()
            .setKey(one.key())
            .setHash(ProtoBytes.proto(digest.hash()))
            .setBodyCheck(digest.bodyCheck())
            .setExtendsDelivered(digest.extendsDelivered())
            .setNewHead(ProtoBytes.proto(digest.newHead().orElse(Bytes.EMPTY)))
            .build());
    save();
  }

  /**
   * Returns the digest of a file of any size, and reads only what has not been read yet. A result
   * is used once, so that a wrong one cannot spoil a second attempt.
   */
  VersionDigest takeDigest(FileTracker.Candidate file, Delivered earlier) throws IOException {
    Optional<Reading> begun = reading.filter(one -> one.path().equals(file.path()));
    reading = begun.isPresent() ? Optional.empty() : reading;
    HashedFile known = hashedByPath.remove(file.path());
    if (known != null) {
      save();
      long key = key(file.record(), earlier);
      if (known.getKey() == key) {
        return digestOf(known);
      }
      begun = begun.filter(one -> one.key() == key);
    }
    try (FileTree.Handle content = folder.openToRead(file.path())) {
      return begun
          .map(Reading::reader)
          .orElseGet(() -> new VersionDigest.Reader(file.stat().size(), earlier))
          .read(content, Long.MAX_VALUE)
          .orElseThrow();
    }
  }

  private static VersionDigest digestOf(HashedFile file) {
    return new VersionDigest(
        ProtoBytes.bytes(file.getHash()),
        file.getBodyCheck(),
        file.getExtendsDelivered(),
        Optional.of(ProtoBytes.bytes(file.getNewHead())).filter(head -> !head.isEmpty()));
  }

  private void save() {
    try {
      state.replaceIfRoom(
          FILE + ".new",
          FILE,
          CheckedRecord.encode(HashedFiles.newBuilder().putAllByPath(hashedByPath).build()));
    } catch (IOException e) {
      // The results stay in memory.
    }
  }
}
