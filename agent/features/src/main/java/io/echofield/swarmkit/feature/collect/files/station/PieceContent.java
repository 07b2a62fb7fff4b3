package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import java.io.IOException;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The bytes of a piece, read in place from its files. A copy would wear out an SD card. */
final class PieceContent implements Manifest.Content {
  private final FileTree folder;
  private final Bytes prefix;
  private final NavigableMap<Long, FileSegment> segmentByStart = new TreeMap<>();
  private final long size;

  PieceContent(FileTree folder, PieceHeader header) {
    this.folder = folder;
    this.prefix = PieceFormat.prefix(header);
    long start = prefix.size();
    for (FileSegment segment : header.getSegmentsList()) {
      segmentByStart.put(start, segment);
      start += segment.getLength();
    }
    this.size = start;
  }

  long size() {
    return size;
  }

  @Override
  public Bytes read(long offset, int length) throws IOException {
    return read(offset, length, Set.of());
  }

  private Bytes read(long offset, int length, Set<Long> goneStarts) throws IOException {
    Objects.checkFromToIndex(offset, offset + length, size);
    Bytes first = length == 0 ? Bytes.EMPTY : readSome(offset, length, goneStarts);
    if (first.size() == length) {
      return first;
    }
    byte[] result = new byte[length];
    first.copyTo(result, 0);
    for (int filled = first.size(); filled < length; ) {
      Bytes next = readSome(offset + filled, length - filled, goneStarts);
      next.copyTo(result, filled);
      filled += next.size();
    }
    return Bytes.adopt(result);
  }

  /** Returns the piece with zeros in place of the segments that are gone or unreadable. */
  Manifest.Content keeping(Predicate<FileSegment> isIntact) {
    Set<Long> gone = new HashSet<>();
    segmentByStart.forEach((start, segment) -> {
      if (!isIntact.test(segment) || !isReadable(start, segment)) {
        gone.add(start);
      }
    });
    return (offset, length) -> read(offset, length, gone);
  }

  private boolean isReadable(long start, FileSegment segment) {
    try {
      return read(start, segment.getLength()).size() == segment.getLength();
    } catch (IOException e) {
      return false;
    }
  }

  /** Reads bytes up to the end of the prefix or segment that contains the offset. */
  private Bytes readSome(long offset, int lengthMax, Set<Long> goneStarts) throws IOException {
    if (offset < prefix.size()) {
      return prefix.slice((int) offset, (int) Math.min(prefix.size(), offset + lengthMax));
    }
    Map.Entry<Long, FileSegment> found = segmentByStart.floorEntry(offset);
    FileSegment segment = found.getValue();
    long skipped = offset - found.getKey();
    int length = (int) Math.min(lengthMax, segment.getLength() - skipped);
    if (goneStarts.contains(found.getKey())) {
      return Bytes.copyOf(new byte[length]);
    }
    try (FileTree.Handle file = folder.openToRead(segment.getPath())) {
      return file.read(segment.getOffset() + skipped, length);
    }
  }
}
