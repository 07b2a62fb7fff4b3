package io.echofield.swarmkit.feature.collect.messages.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.collect.messages.MessageBatch;
import io.echofield.swarmkit.wire.collect.CollectedMessage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One file of a {@link MessageSpool}: consecutive messages of one stream, each a {@link
 * CheckedRecord}. Not thread-safe.
 */
final class SpoolSegment {
  /** The size from which a segment takes no further message. */
  static final int FULL_BYTES = 256 * 1_024;

  private static final Pattern NAME =
      Pattern.compile("([1-9][0-9]{0,17})-([0-9a-f]{16})\\.messages");

  private final long first;
  private final long stream;
  private long bytes;

  // Where the last read began. The next usually begins there or soon after.
  private long markNumber;
  private long markOffset;

  SpoolSegment(long first, long stream, long bytes) {
    this.first = first;
    this.stream = stream;
    this.bytes = bytes;
    this.markNumber = first;
  }

  /** Returns the segment in a file; empty if the file has another purpose. */
  static Optional<SpoolSegment> at(FileTree tree, String path) throws IOException {
    Matcher name = NAME.matcher(path);
    return name.matches()
        ? tree.stat(path)
            .map(stat ->
                new SpoolSegment(
                    Long.parseLong(name.group(1)),
                    HexFormat.fromHexDigitsToLong(name.group(2)),
                    stat.size()))
        : Optional.empty();
  }

  static boolean isSegment(String path) {
    return NAME.matcher(path).matches();
  }

  String path() {
    return first + "-" + HexFormat.of().toHexDigits(stream) + ".messages";
  }

  long first() {
    return first;
  }

  long stream() {
    return stream;
  }

  long bytes() {
    return bytes;
  }

  /** Appends a record. If that fails, the next one overwrites the remains. */
  void append(FileTree.Handle file, Bytes record) throws IOException {
    file.write(bytes, record);
    bytes += record.size();
  }

  /**
   * Returns the messages of a range, up to the first that is damaged or reaches {@code bytesMax}.
   */
  List<CollectedMessage> read(FileTree tree, long from, long to, int bytesMax) throws IOException {
    List<CollectedMessage> messages = new ArrayList<>();
    long number = from < markNumber ? first : markNumber;
    long start = from < markNumber ? 0 : markOffset;
    Bytes rest;
    try (FileTree.Handle file = tree.openToRead(path())) {
      rest = file.read(start, Math.clamp(file.size() - start, 0, MessageBatch.BYTES_MAX));
    }
    for (int at = 0;
        number < to && (messages.isEmpty() || start + at - markOffset < bytesMax);
        number++) {
      Optional<CollectedMessage> message =
          CheckedRecord.parse(
              Manifest.readable(rest), at, rest.size() - at, CollectedMessage.parser());
      if (message.isEmpty()) {
        break;
      }
      if (number <= from) {
        markNumber = number;
        markOffset = start + at;
      }
      if (number >= from) {
        messages.add(message.get());
      }
      at += CheckedRecord.HEADER_BYTES + rest.intAt(at);
    }
    return messages;
  }

  void sync(FileTree tree) throws IOException {
    try (FileTree.Handle file = tree.openToWrite(path(), FileTree.PRIVATE)) {
      file.sync();
    }
  }
}
