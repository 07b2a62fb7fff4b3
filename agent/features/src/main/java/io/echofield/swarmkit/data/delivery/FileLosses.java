package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.text.Tails;
import io.echofield.swarmkit.wire.collect.FileLoss;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Adds up groups of files or rows, with their periods. Has no side effects. */
public final class FileLosses {
  /** A report lists the hashes of at most this many lost files. */
  public static final int HASHES_MAX = 200;

  private FileLosses() {}

  /** Returns the latest hashes, as many as a report lists. */
  public static List<Long> listedHashes(List<Long> hashes) {
    return List.copyOf(Tails.last(hashes, HASHES_MAX));
  }

  /** Returns a group of one file, without a cause. */
  public static FileLoss ofFile(long modifiedSeconds) {
    return FileLoss.newBuilder()
        .setFiles(1)
        .setEarliest(modifiedSeconds)
        .setLatest(modifiedSeconds)
        .build();
  }

  /** Returns two groups as one, with the cause of the second. */
  public static FileLoss sum(FileLoss one, FileLoss other) {
    return one.getFiles() == 0
        ? other
        : other.toBuilder()
            .setFiles(one.getFiles() + other.getFiles())
            .setEarliest(Math.min(one.getEarliest(), other.getEarliest()))
            .setLatest(Math.max(one.getLatest(), other.getLatest()))
            .setDoubtful(one.getDoubtful() + other.getDoubtful())
            .setEstimated(one.getEstimated() || other.getEstimated())
            .build();
  }

  /** Whether some losses have a later state of this one, from which no file was taken out. */
  public static boolean isIncluded(FileLoss earlier, List<FileLoss> losses) {
    return losses.stream()
        .anyMatch(later ->
            isSameCount(later, earlier)
                && later.getFiles() >= earlier.getFiles()
                && coversPeriod(later, earlier));
  }

  public static boolean coversPeriod(FileLoss outer, FileLoss inner) {
    return outer.getEarliest() <= inner.getEarliest() && outer.getLatest() >= inner.getLatest();
  }

  /** Whether two losses of one cause may have files in common. */
  public static boolean overlap(FileLoss one, FileLoss other) {
    return one.getCause() == other.getCause() && mayShare(one, other);
  }

  /** Like {@link #overlap}, for any causes. */
  public static boolean mayShare(FileLoss one, FileLoss other) {
    return one.getRecord() == other.getRecord() && sharePeriod(one, other);
  }

  public static boolean sharePeriod(FileLoss one, FileLoss other) {
    return one.getEarliest() <= other.getLatest() && other.getEarliest() <= one.getLatest();
  }

  private static boolean isSameCount(FileLoss one, FileLoss other) {
    return one.getRecord() == other.getRecord() && one.getCause() == other.getCause();
  }

  /** Returns one loss for each cause, and leaves out the groups that have none. */
  public static List<FileLoss> byCause(List<FileLoss> all) {
    Map<FileLoss.Cause, FileLoss> sums = new EnumMap<>(FileLoss.Cause.class);
    all.forEach(files -> sums.merge(files.getCause(), files, FileLosses::sum));
    sums.remove(FileLoss.Cause.NONE);
    return List.copyOf(sums.values());
  }
}
