package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.store.Crc;
import io.echofield.swarmkit.store.mapdb.checksum.CheckedText;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The length and checksums of a run, by which damage is detected.
 *
 * @param span the batches in the run
 * @param bytes its length
 * @param crcs CRC-32C of each piece of {@value #PIECE_BYTES} bytes
 */
public record RunChecksums(BatchRange span, long bytes, List<Integer> crcs) {
  public static final int PIECE_BYTES = 1 << 20;
  private static final String TITLE = "echofield-seal 1";
  private static final Pattern TEXT_PATTERN =
      Pattern.compile(TITLE + "\nbatches (\\S+) (\\S+)\nbytes (\\S+)\ncrc32c (.+)\n");

  public RunChecksums {
    crcs = List.copyOf(crcs);
  }

  /** Computes the checksums of a file. */
  static RunChecksums of(DiskFile file, BatchRange span) throws IOException {
    List<Integer> crcs = new ArrayList<>();
    long bytes = file.length();
    byte[] piece = new byte[PIECE_BYTES];
    for (long at = 0; at < bytes; at += PIECE_BYTES) {
      int length = (int) Math.min(PIECE_BYTES, bytes - at);
      file.read(at, piece, 0, length);
      crcs.add(Crc.of(piece, 0, length));
    }
    return new RunChecksums(span, bytes, crcs);
  }

  String text() {
    StringBuilder text = new StringBuilder(TITLE);
    text.append("\nbatches ").append(span.first()).append(' ').append(span.last());
    text.append("\nbytes ").append(bytes).append("\ncrc32c");
    for (int crc : crcs) {
      text.append(' ').append(Integer.toHexString(crc));
    }
    text.append('\n');
    return text + CheckedText.checksumLine(text.toString());
  }

  /** Parses checksums; empty if the text is not exactly what {@link #text} writes. */
  static Optional<RunChecksums> parse(String text) {
    Matcher form = TEXT_PATTERN.matcher(text);
    if (!form.lookingAt()) {
      return Optional.empty();
    }
    try {
      BatchRange span =
          new BatchRange(Long.parseLong(form.group(1)), Long.parseLong(form.group(2)));
      List<Integer> crcs =
          Stream.of(form.group(4).split(" ", -1))
              .map(crc -> Integer.parseUnsignedInt(crc, 16))
              .toList();
      RunChecksums seal = new RunChecksums(span, Long.parseLong(form.group(3)), crcs);
      // Comparing the text also covers the parts that are not parsed.
      return seal.text().equals(text) ? Optional.of(seal) : Optional.empty();
    } catch (IllegalArgumentException e) {
      return Optional.empty();
    }
  }
}
