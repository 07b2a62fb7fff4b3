package io.echofield.swarmkit.store.mapdb.recovery;

import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.store.StoreException;
import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import io.echofield.swarmkit.store.mapdb.journal.SegmentReader;
import io.echofield.swarmkit.store.mapdb.run.Scrubber;
import io.echofield.swarmkit.wire.WriteWire;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A journal or run file, whose name may contain non-ASCII digits.
 *
 * @param firstBatch the first batch in it
 * @param lastBatch the last batch in a run; of a segment, the same as {@code firstBatch}
 * @param asciiName the name with ASCII digits and without the suffix {@code .later}
 */
record NumberedFile(Path path, long firstBatch, long lastBatch, Kind kind, String asciiName) {
  private static final Pattern NAME =
      Pattern.compile("(\\p{Nd}{20})(?:-(\\p{Nd}{20}))?(\\.(?:log|db|seal))(?:\\.later)?");

  enum Kind {
    SEGMENT,
    DATA,
    SEAL
  }

  /** Returns the files of a store's journal and runs, in the order of their names. */
  static List<NumberedFile> list(StoreFolder folder) throws IOException {
    return list(folder, file -> !file.isOfLaterJournal());
  }

  /** Returns the files that belong to {@link LaterJournals}. */
  static List<NumberedFile> listLaterJournals(StoreFolder folder) throws IOException {
    return list(folder, NumberedFile::isOfLaterJournal);
  }

  private static List<NumberedFile> list(StoreFolder folder, Predicate<NumberedFile> wanted)
      throws IOException {
    return Stream.concat(
            folder.disk().list(folder.journal(), "").stream(),
            folder.disk().list(folder.runs(), "").stream())
        .flatMap(file -> of(file).stream())
        .filter(wanted)
        .toList();
  }

  private static Optional<NumberedFile> of(Path path) {
    Matcher name = NAME.matcher(StoreFolder.name(path));
    if (!name.matches()) {
      return Optional.empty();
    }
    boolean segment = name.group(2) == null;
    String firstBatch = toAsciiDigits(name.group(1));
    String lastBatch = segment ? firstBatch : toAsciiDigits(name.group(2));
    Kind kind = Kind.SEGMENT;
    if (!segment) {
      kind = name.group(3).equals(".db") ? Kind.DATA : Kind.SEAL;
    }
    String numbers = segment ? firstBatch : firstBatch + "-" + lastBatch;
    return Optional.of(
        new NumberedFile(
            path,
            Long.parseLong(firstBatch),
            Long.parseLong(lastBatch),
            kind,
            numbers + name.group(3)));
  }

  private static String toAsciiDigits(String digits) {
    StringBuilder plain = new StringBuilder();
    digits.codePoints().forEach(digit -> plain.append(Character.digit(digit, 10)));
    return plain.toString();
  }

  boolean isSegment() {
    return kind == Kind.SEGMENT;
  }

  private boolean isOfLaterJournal() {
    return StoreFolder.name(path).endsWith(LaterJournals.SUFFIX);
  }

  boolean hasNonAsciiDigits() {
    return !StoreFolder.name(path).startsWith(asciiName);
  }

  /** Passes the writes of a segment to the sink, up to the first damage; changes nothing. */
  SegmentReader.ReadResult read(StoreFolder folder, WriteWire batchCodec, Consumer<Write> sink)
      throws IOException, StoreException {
    return SegmentReader.read(
        path,
        firstBatch,
        new Scrubber(folder.disk(), false, flipped -> {}),
        (number, payload) -> Salvage.decodeWrites(batchCodec, payload).forEach(sink));
  }

  /** Renames the file within its folder; durable after the folder was forced. */
  void rename(StoreFolder folder, String name) throws IOException {
    folder.disk().rename(path, path.resolveSibling(name));
  }
}
