package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.feature.collect.files.NameConventions;
import java.io.IOException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Keeps a file that is rewritten all day from filling its station's quota. Used for one piece; not
 * thread-safe.
 *
 * <p>Running totals spare it from listing folders. It counts on the disk when a file first has
 * several versions, and before each refusal, because the owner may have moved some away.
 */
final class VersionLimit {
  private static final String REFUSAL =
      "its versions take a quarter of the quota; move those with ~ in their names away on the base, or add the file to except";
  private static final int QUOTA_DIVISOR = 4;

  /** A file of any size may be replaced this often. */
  private static final int FREE_VERSIONS = 2;

  /** Room for the totals of about 2,000 files. Others are counted again. */
  private static final long LOG_BYTES_MAX = 64 * 1_024;

  private static final Pattern TOTAL = Pattern.compile(" (\\d{1,18}) (\\d{1,18})");

  private final FileTree tree;
  private final StationQuota quota;
  private final OlderVersions older;
  private final HintTable totals;

  VersionLimit(FileTree tree, SourceInbox inbox, StationQuota quota, OlderVersions older) {
    this.tree = tree;
    this.quota = quota;
    this.older = older;
    this.totals = new HintTable(new HintLog(tree, inbox.path("versions")), LOG_BYTES_MAX);
  }

  /** Throws unless a version may be stored in addition to the present file of that size. */
  void require(IncomingVersion version, long presentBytes) throws IOException {
    OlderVersions.Total total = total(version.path());
    if ((total.files() == FREE_VERSIONS || isReached(total, presentBytes))
        && !isRotation(version, presentBytes)) {
      total = older.total(version.path());
      put(version.path(), total);
      if (isReached(total, presentBytes)) {
        throw new IOException(REFUSAL);
      }
    }
  }

  /** Counts one more older version of a file. */
  void count(String path, long bytes) {
    put(path, total(path).plus(bytes));
  }

  void save() {
    totals.save();
  }

  private boolean isReached(OlderVersions.Total total, long presentBytes) throws IOException {
    OlderVersions.Total all = total.plus(presentBytes);
    return total.files() >= FREE_VERSIONS
        && (all.bytes() >= quota.limitBytes() / QUOTA_DIVISOR
            || all.files() >= quota.filesMax() / QUOTA_DIVISOR);
  }

  /** Whether a log moves to the next number, or begins again beside its numbered predecessor. */
  private boolean isRotation(IncomingVersion version, long presentBytes) {
    return version.isRenamed()
        ? NameConventions.mayBeNumbered(version.segment().getPath())
        : version.size() < presentBytes
            && NameConventions.firstRotations(version.path())
                .anyMatch(path -> StoredNames.exists(tree, path));
  }

  private OlderVersions.Total total(String path) {
    return totals
        .get(path)
        .map(TOTAL::matcher)
        .filter(Matcher::matches)
        .map(numbers ->
            new OlderVersions.Total(
                Long.parseLong(numbers.group(1)), Long.parseLong(numbers.group(2))))
        .orElse(OlderVersions.Total.NONE);
  }

  private void put(String path, OlderVersions.Total total) {
    totals.put(path, " " + total.files() + " " + total.bytes());
  }
}
