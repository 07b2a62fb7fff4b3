package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.PieceHeader;
import java.io.IOException;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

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
    Objects.checkFromToIndex(offset, offset + length, size);
    byte[] result = new byte[length];
    for (int filled = 0; filled < length; ) {
      Bytes next = readSome(offset + filled, length - filled);
      next.copyTo(result, filled);
      filled += next.size();
    }
    return Bytes.copyOf(result);
  }

  /** Reads bytes up to the end of the prefix or segment that contains the offset. */
  private Bytes readSome(long offset, int lengthMax) throws IOException {
    if (offset < prefix.size()) {
      return prefix.slice((int) offset, (int) Math.min(prefix.size(), offset + lengthMax));
    }
    Map.Entry<Long, FileSegment> found = segmentByStart.floorEntry(offset);
    FileSegment segment = found.getValue();
    long skipped = offset - found.getKey();
    try (FileTree.Handle file = folder.openToRead(segment.getPath())) {
      return file.read(
          segment.getOffset() + skipped, (int) Math.min(lengthMax, segment.getLength() - skipped));
    }
  }
}
