package io.echofield.swarmkit.store.mapdb.run;

import io.echofield.swarmkit.store.mapdb.disk.StoreFolder;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An inclusive range of batch numbers. Its string form is the prefix of a run's file name. */
public record BatchRange(long first, long last) implements Comparable<BatchRange> {
  private static final Pattern NAME = Pattern.compile("([0-9]{20})-([0-9]{20})\\..*");

  public BatchRange {
    if (first < 1 || last < first) {
      throw new IllegalArgumentException("invalid batch range: " + first + " to " + last);
    }
  }

  /** Parses the batch range from a file name; empty if the name does not match. */
  static Optional<BatchRange> of(Path file) {
    Matcher name = NAME.matcher(StoreFolder.name(file));
    if (!name.matches()) {
      return Optional.empty();
    }
    long first = Long.parseLong(name.group(1));
    long last = Long.parseLong(name.group(2));
    return first < 1 || last < first ? Optional.empty() : Optional.of(new BatchRange(first, last));
  }

  public boolean covers(BatchRange other) {
    return first <= other.first && other.last <= last;
  }

  public boolean overlaps(BatchRange other) {
    return first <= other.last && other.first <= last;
  }

  /** Sorts by the first batch, longer ranges first. */
  @Override
  public int compareTo(BatchRange other) {
    return first != other.first ? Long.compare(first, other.first) : Long.compare(other.last, last);
  }

  @Override
  public String toString() {
    return StoreFolder.zeroPadded(first) + "-" + StoreFolder.zeroPadded(last);
  }
}
