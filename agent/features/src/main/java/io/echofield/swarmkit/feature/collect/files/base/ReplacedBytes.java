package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Keeps the bytes that a new header replaces, in the hidden file {@code .NAME.replaced} beside the
 * recording. Not thread-safe.
 *
 * <p>Each line has an offset, the former bytes and the former size of the file, in a form that
 * {@code xxd -r} reads. Applying the lines from last to first undoes the changes.
 */
final class ReplacedBytes {
  /** Sizes, durations and checksums take some dozen bytes; a seek table fills reserved space. */
  private static final int OVERWRITTEN_BYTES_MAX = 512;

  private static final int CHANGED_BYTES_MAX = 4_096;

  /** A header overwrites at most this part of a small file. */
  private static final int SIZE_DIVISOR = 8;

  private static final int ROW_BYTES = 16;

  /** Divides a sector, so that a power cut tears no line. */
  private static final int LINE_BYTES = 64;

  private static final int NAME_BYTES_MAX = 245;

  private final FileTree tree;
  private final StationQuota quota;

  ReplacedBytes(FileTree tree, StationQuota quota) {
    this.tree = tree;
    this.quota = quota;
  }

  /** Whether a change looks like a binary header being filled in, and not like other content. */
  static boolean isHeaderUpdate(Bytes before, Bytes after, long fileBytes) {
    boolean binary = false;
    int changed = 0;
    int overwritten = 0;
    for (int i = 0; i < before.size(); i++) {
      boolean placeholder = before.at(i) == 0 || before.at(i) == -1;
      binary |= placeholder;
      if (before.at(i) != after.at(i)) {
        changed++;
        overwritten += placeholder ? 0 : 1;
      }
    }
    return binary
        && changed <= CHANGED_BYTES_MAX
        && overwritten <= Math.min(OVERWRITTEN_BYTES_MAX, fileBytes / SIZE_DIVISOR);
  }

  /** Durably records the rows of a stored file's head that a version changes. */
  void keep(String file, Bytes before, IncomingVersion version) throws IOException {
    Bytes after = version.head();
    StringBuilder lines = new StringBuilder();
    for (int at = 0; at < before.size(); at += ROW_BYTES) {
      int end = Math.min(before.size(), at + ROW_BYTES);
      if (!before.slice(at, end).equals(after.slice(at, end))) {
        lines
            .append(
                Texts.format(
                    "%04x: %-32s   size %17d", at, before.slice(at, end).hex(), version.base()))
            .append('\n');
      }
    }
    String path = pathFor(file);
    if (tree.stat(path).isEmpty()) {
      quota.chargeFile(lines.length());
    } else {
      quota.chargeBytes(lines.length());
    }
    try (FileTree.Handle kept = tree.openToWrite(path, version.mode())) {
      kept.write(
          kept.size() / LINE_BYTES * LINE_BYTES,
          Bytes.copyOf(lines.toString().getBytes(StandardCharsets.US_ASCII)));
      kept.sync();
    }
    tree.syncFolder(TreePaths.parent(path));
  }

  /**
   * Renames the record of a file before another file takes its name.
   *
   * @param aside the file's next path; empty if it does not stay as an older version
   */
  void setAside(String file, Optional<String> aside) throws IOException {
    Optional<FileTree.Stat> kept = find(file);
    if (kept.isPresent()) {
      long modified = kept.get().modifiedNanos();
      String owner = aside.orElseGet(() -> VersionNames.of(file, modified, 1));
      for (int number = 2; find(owner).isPresent(); number++) {
        owner = VersionNames.of(file, modified, number);
      }
      tree.rename(pathFor(file), pathFor(owner));
      tree.syncFolder(TreePaths.parent(file));
    }
  }

  private Optional<FileTree.Stat> find(String file) {
    try {
      return tree.stat(pathFor(file));
    } catch (IOException e) {
      // The disk may take the file's name, but not this longer one.
      return Optional.empty();
    }
  }

  private static String pathFor(String file) {
    String name = TreePaths.name(file);
    boolean fits = Utf8.clip(name, NAME_BYTES_MAX).equals(name);
    return TreePaths.child(
        TreePaths.parent(file), "." + (fits ? name : StoredNames.shorten(name)) + ".replaced");
  }
}
