package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.delivery.SourceFaults;
import io.echofield.swarmkit.data.io.ByteRanges;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.FileTree.Handle;
import io.echofield.swarmkit.data.io.FileTree.Stat;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.PieceFailures;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.machine.FileErrors;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import io.echofield.swarmkit.wire.collect.PieceOffer;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import java.nio.channels.ClosedChannelException;
import java.security.MessageDigest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the files of one piece, verifying all files before storing any. Safe to repeat after a
 * crash at any point. A stored file is only ever replaced by a version that extends it.
 */
final class PieceUnpacker {
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("'~'uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern STEM_AND_EXTENSION = Pattern.compile("(?s)(.+?)(\\.\\w{1,8})?");

  /** Length to which a name is cut, so that a suffix and the extension still fit into 255 bytes. */
  private static final int STEM_BYTES_MAX = 215;

  private final FileTree tree;
  private final SourceInbox inbox;
  private final StationQuota quota;

  /** Path of the partial file in which a file that spans several pieces is assembled. */
  private final String partialPath;

  private final String draftPath;
  private final Set<String> foldersToSync = new LinkedHashSet<>();
  private final BitSet rejected = new BitSet();
  private final BitSet refused = new BitSet();
  private String refusal = "";

  private interface SegmentStep {
    void run(int index) throws IOException;
  }

  PieceUnpacker(FileTree tree, SourceInbox inbox, StationQuota quota) {
    this.tree = tree;
    this.inbox = inbox;
    this.quota = quota;
    this.partialPath = inbox.partialPath();
    this.draftPath = inbox.path("draft.part");
  }

  /**
   * Stores a piece with a valid header, and returns when that is durable.
   *
   * @return a receipt that says whether the piece must be discarded, and because of which files. Of
   *     a fixed piece, the other files are stored, and the receipt has the failure.
   */
  PieceReceipt.Builder unpack(PieceHeader header, Manifest.Content piece, PieceOffer offer)
      throws IOException {
    List<FileSegment> segments = header.getSegmentsList();
    List<Manifest.Content> contents = new ArrayList<>();
    long start = offer.getSize() - PieceFormat.contentBytes(header);
    for (FileSegment segment : segments) {
      contents.add(ByteRanges.shifted(piece, start, segment.getOffset()));
      start += segment.getLength();
    }

    if (segments.size() == 1 && PieceFormat.isSplit(segments.get(0))) {
      forEach(1, i -> rejected.set(i, !join(segments.get(i), contents.get(i))));
    } else {
      tree.delete(partialPath);
      forEach(segments.size(), i -> rejected.set(i, !hasHash(segments.get(i), contents.get(i))));
      if (offer.getFixed() || failed().isEmpty()) {
        forEach(segments.size(), i -> store(segments.get(i), contents.get(i)));
      }
    }
    if (!offer.getFixed() && !failed().isEmpty()) {
      return PieceReceipt.newBuilder()
          .setDiscard(true)
          .setRejected(ByteString.copyFrom(rejected.toByteArray()))
          .setRefused(ByteString.copyFrom(refused.toByteArray()))
          .setRefusal(refusal);
    }
    for (String folder : foldersToSync) {
      tree.syncFolder(folder);
    }
    PieceReceipt.Builder receipt = PieceReceipt.newBuilder();
    if (!failed().isEmpty()) {
      receipt.addFailures(
          PieceFailures.ofPiece(header.getAfter().getNumber() + 1)
              .setSegments(ByteString.copyFrom(failed().toByteArray()))
              .setRefused(!refused.isEmpty()));
    }
    return receipt;
  }

  private BitSet failed() {
    BitSet failed = (BitSet) rejected.clone();
    failed.or(refused);
    return failed;
  }

  /**
   * Runs a step for each segment that has not failed. A file that the disk refuses, as for its
   * name, stops no other.
   */
  private void forEach(int count, SegmentStep step) throws IOException {
    BitSet skipped = failed();
    for (int i = skipped.nextClearBit(0); i < count; i = skipped.nextClearBit(i + 1)) {
      try {
        step.run(i);
      } catch (NoRoomException | ClosedChannelException e) {
        throw e;
      } catch (IOException e) {
        refused.set(i);
        refusal = SourceFaults.printable(FileErrors.of(e));
      }
    }
  }

  /**
   * Appends a segment to the partial file, and stores the file after its last segment. Returns
   * false if the segment is rejected.
   */
  private boolean join(FileSegment segment, Manifest.Content content) throws IOException {
    long joined = segment.getOffset() - segment.getBase();
    if (joined == 0) {
      tree.delete(partialPath);
    } else if (sizeOf(partialPath) < joined) {
      return PieceFormat.completesFile(segment) && confirmStored(segment);
    }
    if (sizeOf(destination(segment)) < segment.getBase()) {
      return false;
    }
    quota.chargeFile(segment.getLength());
    try (Handle partial = tree.openToWrite(partialPath, mode(segment))) {
      partial.truncate(joined);
      ByteRanges.copy(
          ByteRanges.shifted(content, segment.getOffset(), joined),
          partial,
          joined,
          joined + segment.getLength());
      tree.setModified(partialPath, segment.getModified());
      partial.sync();
      if (!PieceFormat.completesFile(segment)) {
        foldersToSync.add(TreePaths.parent(partialPath));
        return true;
      }
      Manifest.Content newBytes = ByteRanges.shifted(partial, 0, segment.getBase());
      boolean valid = hasHash(segment, newBytes);
      if (valid) {
        store(segment, newBytes);
      }
      tree.delete(partialPath);
      return valid;
    }
  }

  /**
   * Whether this file version was already stored by a process that crashed before sending its
   * receipt.
   */
  private boolean confirmStored(FileSegment version) throws IOException {
    String path = destination(version);
    if (sizeOf(path) != version.getSize()) {
      return false;
    }
    prepareFolder(TreePaths.parent(path));
    try (Handle stored = tree.openToRead(path)) {
      stored.sync();
      return ByteRanges.hash(stored, version.getSize()).equals(ProtoBytes.bytes(version.getHash()));
    }
  }

  /** Whether the stored file's prefix followed by the new bytes matches the version's hash. */
  private boolean hasHash(FileSegment version, Manifest.Content newBytes) throws IOException {
    MessageDigest digest = SwarmHash.sha256();
    if (version.getBase() > 0) {
      if (sizeOf(destination(version)) < version.getBase()) {
        return false;
      }
      try (Handle stored = tree.openToRead(destination(version))) {
        ByteRanges.digest(stored, 0, version.getBase(), digest);
      }
    }
    ByteRanges.digest(newBytes, version.getBase(), version.getSize(), digest);
    return Arrays.equals(digest.digest(), version.getHash().toByteArray());
  }

  private void store(FileSegment version, Manifest.Content newBytes) throws IOException {
    String path = destination(version);
    prepareFolder(TreePaths.parent(path));
    Optional<Stat> old = tree.stat(path);
    if (old.isPresent() && isBeginningOf(version, old.get(), newBytes)) {
      append(version, old.get().size(), newBytes);
      return;
    }
    boolean partialIsWhole = PieceFormat.isSplit(version) && version.getBase() == 0;
    if (!partialIsWhole) {
      writeDraft(version, newBytes);
    }
    if (old.isPresent()) {
      setAside(path, old.get());
    }
    tree.rename(partialIsWhole ? partialPath : draftPath, path);
  }

  private boolean isBeginningOf(FileSegment version, Stat old, Manifest.Content newBytes)
      throws IOException {
    if (!old.isFile() || old.size() < version.getBase() || old.size() > version.getSize()) {
      return false;
    }
    try (Handle stored = tree.openToRead(destination(version))) {
      return ByteRanges.equal(stored, newBytes, version.getBase(), old.size());
    }
  }

  /** Appends in place, so that a reader such as {@code tail -f} can follow the file. */
  private void append(FileSegment version, long oldSize, Manifest.Content newBytes)
      throws IOException {
    String path = destination(version);
    quota.chargeBytes(version.getSize() - oldSize);
    try (Handle file =
        oldSize == version.getSize()
            ? tree.openToRead(path)
            : tree.openToWrite(path, mode(version))) {
      if (file.size() != oldSize) {
        throw new IOException(tree.locate(path) + " was changed by another program");
      }
      ByteRanges.copy(newBytes, file, oldSize, version.getSize());
      tree.setModified(path, version.getModified());
      file.sync();
    }
  }

  private void writeDraft(FileSegment version, Manifest.Content newBytes) throws IOException {
    quota.chargeFile(version.getSize());
    tree.delete(draftPath);
    try (Handle draft = tree.openToWrite(draftPath, mode(version))) {
      if (version.getBase() > 0) {
        try (Handle stored = tree.openToRead(destination(version))) {
          ByteRanges.copy(stored, draft, 0, version.getBase());
        }
      }
      ByteRanges.copy(newBytes, draft, version.getBase(), version.getSize());
      tree.setModified(draftPath, version.getModified());
      draft.sync();
    }
  }

  /**
   * Creates a folder and its parents. Existing ones are synced too: a killed process may have made
   * them.
   */
  private void prepareFolder(String folder) throws IOException {
    if (!folder.isEmpty() && !foldersToSync.contains(folder)) {
      prepareFolder(TreePaths.parent(folder));
      Optional<Stat> old = tree.stat(folder);
      if (old.filter(Stat::isFolder).isEmpty()) {
        quota.chargeFile(0);
        if (old.isPresent()) {
          setAside(folder, old.get());
        }
        tree.createFolder(folder);
      }
    }
    foldersToSync.add(folder);
  }

  /** Durably renames an older version: {@code a.jpg} becomes {@code a~20270115-093000.jpg}. */
  private void setAside(String path, Stat old) throws IOException {
    if (old.kind() == FileTree.Kind.OTHER) {
      throw new IOException(tree.locate(path) + " is a link or a special file; remove it");
    }
    Matcher name = STEM_AND_EXTENSION.matcher(TreePaths.name(path));
    String extension = name.matches() ? Objects.requireNonNullElse(name.group(2), "") : "";
    String suffix = SUFFIX.format(Instant.ofEpochSecond(0, old.modifiedNanos()));
    String stem =
        TreePaths.child(TreePaths.parent(path), Utf8.clip(name.group(1), STEM_BYTES_MAX) + suffix);
    String aside = stem + extension;
    for (int number = 2; tree.stat(aside).isPresent(); number++) {
      aside = stem + "-" + number + extension;
    }
    tree.rename(path, aside);
    tree.syncFolder(TreePaths.parent(path));
  }

  private String destination(FileSegment segment) {
    return inbox.destination(segment.getPath());
  }

  /** Returns the size of a regular file, or 0. */
  private long sizeOf(String path) throws IOException {
    return tree.stat(path).filter(Stat::isFile).map(Stat::size).orElse(0L);
  }

  /**
   * Returns the mode of a stored copy, which is never executable and never more widely readable
   * than its source.
   */
  private static int mode(FileSegment segment) {
    return FileTree.PRIVATE | (segment.getMode() & 0064);
  }
}
