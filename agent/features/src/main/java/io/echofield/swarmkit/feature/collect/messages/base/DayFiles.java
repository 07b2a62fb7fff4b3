package io.echofield.swarmkit.feature.collect.messages.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.CheckedRecord;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.wire.collect.RowAppend;
import io.echofield.swarmkit.wire.collect.RowAppends;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The CSV files of one source, one for each day. Their owner may move or change them at any time.
 * Not thread-safe.
 */
final class DayFiles {
  /** Everyone who may enter the collected folder can read the files, and back them up. */
  static final int MODE = 0644;

  private static final Pattern NAME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d(?:_\\d+)?\\.csv");
  private static final ByteString HEADER = ByteString.copyFromUtf8(RowFormat.HEADER);

  private static final int HEAD_BYTES = 256;
  private static final int JOURNAL_BYTES_MAX = 4 << 20;

  private final FileTree tree;
  private final String folder;
  private final String journal;

  DayFiles(FileTree tree, SourceKey key) {
    this.tree = tree;
    this.folder = key.folder();
    this.journal = TreePaths.child(RowIndexFile.folder(key), "appending");
  }

  /** Returns the disk space that the files take. */
  long usedBytes() throws IOException {
    long[] sum = {0};
    if (tree.stat(folder).filter(FileTree.Stat::isFolder).isPresent()) {
      tree.list(
          folder,
          path -> {
            if (NAME.matcher(TreePaths.name(path)).matches()) {
              sum[0] += RowQuota.inBlocks(size(path));
            }
          });
    }
    return sum[0];
  }

  private long size(String path) throws IOException {
    return tree.stat(path).map(FileTree.Stat::size).orElse(0L);
  }

  /** Throws if no file can be created. */
  void requireWritable() throws IOException {
    tree.requireCreatable(folder);
  }

  /** Decides where the rows of each day go, and returns the bytes for each place. */
  Map<RowAppend, Bytes> plan(Map<LocalDate, ByteString> rowsByDay) throws IOException {
    Map<RowAppend, Bytes> plan = new LinkedHashMap<>();
    for (Map.Entry<LocalDate, ByteString> day : rowsByDay.entrySet()) {
      String name = day.getKey() + ".csv";
      for (int number = 2; !takesRows(path(name)); number++) {
        name = day.getKey() + "_" + number + ".csv";
      }
      long offset = size(path(name));
      ByteString text = offset == 0 ? HEADER.concat(day.getValue()) : day.getValue();
      plan.put(
          RowAppend.newBuilder()
              .setFile(name)
              .setOffset(offset)
              .setLength(text.size())
              .setHead(text.substring(0, Math.min(HEAD_BYTES, text.size())))
              .build(),
          ProtoBytes.bytes(text));
    }
    return plan;
  }

  /** A file that has another form or owner by now, or that came from a folder, stays as it is. */
  private boolean takesRows(String path) throws IOException {
    Optional<FileTree.Stat> stat = tree.stat(path);
    if (stat.filter(FileTree.Stat::isFile).isEmpty()) {
      return stat.isEmpty();
    }
    try (FileTree.Handle file = tree.openToWrite(path, MODE)) {
      long size = file.size();
      return size == 0
          || (size >= HEADER.size()
              && file.read(0, HEADER.size()).equals(ProtoBytes.bytes(HEADER))
              && file.read(size - 1, 1).at(0) == '\n');
    } catch (AccessDeniedException e) {
      return false;
    }
  }

  /** Durably appends rows. {@link #undo} removes them until the index has left this revision. */
  void append(Map<RowAppend, Bytes> plan, long revision) throws IOException {
    boolean createsFile = plan.keySet().stream().anyMatch(append -> append.getOffset() == 0);
    if (createsFile) {
      tree.createFolders(folder);
    }
    writeJournal(
        RowAppends.newBuilder().setRevision(revision).addAllAppends(plan.keySet()).build());
    for (Map.Entry<RowAppend, Bytes> append : plan.entrySet()) {
      String path = path(append.getKey().getFile());
      try (FileTree.Handle file = tree.openToWrite(path, MODE)) {
        if (file.size() != append.getKey().getOffset()) {
          throw new IOException(tree.locate(path) + " was changed by another program");
        }
        file.write(file.size(), append.getValue());
        file.sync();
      }
    }
    if (createsFile) {
      tree.syncFolder(folder);
    }
  }

  private void writeJournal(RowAppends appends) throws IOException {
    try (FileTree.Handle file = tree.openToWrite(journal, MODE)) {
      if (file.size() == 0) {
        tree.syncFolder(TreePaths.parent(journal));
      }
      file.write(0, CheckedRecord.encode(appends));
      file.sync();
    }
  }

  /**
   * Ends an append that the index has recorded. A backup might otherwise pair its journal with the
   * index before it.
   */
  void finish() throws IOException {
    try (FileTree.Handle file = tree.openToWrite(journal, MODE)) {
      file.truncate(1);
    }
  }

  /** Removes what a crash or a failure has left of rows that the index does not know. */
  void undo(long revision) throws IOException {
    Optional<RowAppends> open =
        CheckedRecord.read(tree, journal, JOURNAL_BYTES_MAX, RowAppends.parser())
            .filter(appends -> appends.getRevision() == revision);
    if (open.isPresent()) {
      for (RowAppend append : open.get().getAppendsList()) {
        if (NAME.matcher(append.getFile()).matches()) {
          cut(append);
        }
      }
      writeJournal(RowAppends.getDefaultInstance());
    }
  }

  private void cut(RowAppend append) throws IOException {
    String path = path(append.getFile());
    long written =
        tree.stat(path).filter(FileTree.Stat::isFile).map(FileTree.Stat::size).orElse(-1L)
            - append.getOffset();
    if (written < 0 || written > append.getLength()) {
      return;
    }
    try (FileTree.Handle file = tree.openToWrite(path, MODE)) {
      Bytes head = file.read(append.getOffset(), (int) Math.min(written, append.getHead().size()));
      // A power cut may leave zeros in place of any sector.
      if (IntStream.range(0, head.size())
          .anyMatch(i -> head.at(i) != 0 && head.at(i) != append.getHead().byteAt(i))) {
        return;
      }
      file.truncate(append.getOffset());
      file.sync();
    } catch (AccessDeniedException e) {
      return; // The owner has replaced the file.
    }
    if (append.getOffset() == 0) {
      tree.delete(path);
    }
  }

  private String path(String name) {
    return TreePaths.child(folder, name);
  }
}
