package io.echofield.swarmkit.feature.transfer.storage;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.data.io.FileFailures;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.transfer.model.Transfer;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * Writes one {@link FolderPack}. It reads only what listings and single fetches could. Not
 * thread-safe.
 */
public final class FolderPacker {
  /** Maximum size of the files in a pack. None of them is usable before all have arrived. */
  public static final long BYTES_MAX = 1_000_000_000;

  /** No further folder is listed after this many entries, which bounds the heap. */
  private static final int ENTRIES_MAX = AcceptedFolders.LISTED_ENTRIES_MAX;

  private final AcceptedFolders folders;
  private final Transfer fetch;
  private final List<String> patterns;
  private final List<FolderPack.Listing> listings = new ArrayList<>();
  private final List<FolderPack.Content> contents = new ArrayList<>();
  private final List<FolderPack.Unreadable> errors = new ArrayList<>();
  private final List<Found> files = new ArrayList<>();

  private record Level(String path, List<String> patterns) {}

  private record Found(String path, String modified) {}

  /**
   * Lists the folder of a fetch, and its subfolders.
   *
   * @throws IOException if the folder itself may not be read
   */
  public FolderPacker(AcceptedFolders folders, Transfer fetch) throws IOException {
    this.folders = folders;
    this.fetch = fetch;
    this.patterns = FolderPack.patternsIn(fetch.parameter(Transfer.PACK));
    Deque<Level> queue = new ArrayDeque<>();
    int entries = list(new Level(fetch.fetchedPath(), patterns), queue);
    while (!queue.isEmpty() && entries < ENTRIES_MAX) {
      Level level = queue.remove();
      try {
        entries += list(level, queue);
      } catch (IOException e) {
        addError(level.path(), e);
      }
    }
  }

  private int list(Level level, Deque<Level> queue) throws IOException {
    FolderContents listing = folders.list(level.path());
    listings.add(new FolderPack.Listing(level.path(), listing));
    List<String> below = level.patterns().stream().skip(1).toList();
    for (FolderContents.Item entry : listing.entries()) {
      if (FolderPack.selects(level.patterns(), entry.name())) {
        String path = level.path() + "/" + entry.name();
        if (entry.size().isEmpty()) {
          queue.add(new Level(path, below));
        } else if (below.isEmpty()) {
          files.add(new Found(path, entry.modified().orElseThrow()));
        }
      }
    }
    return listing.entries().size();
  }

  /** Writes the pack with the newest files that fit into {@code bytesMax}. */
  void write(FileTree.Handle pack, long bytesMax) throws IOException {
    Bytes header = FolderPack.header(fetch.task().id().toString());
    pack.write(0, header);
    long end = header.size();
    files.sort(Comparator.comparing(Found::modified).reversed());
    for (Found file : files) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException("the fetch has ended");
      }
      try (FileChannel source = folders.read(file.path())) {
        long size = source.size();
        int mode = FileAccess.modeForCopy(Path.of(file.path()));
        if (size <= bytesMax - (end - header.size())
            && copy(Manifest.readable(source), size, pack, end)) {
          contents.add(new FolderPack.Content(file.path(), end, size, mode));
          end += size;
        }
      } catch (IOException e) {
        addError(file.path(), e);
      }
    }
    pack.truncate(end);
    pack.write(
        end, new FolderPack(fetch.fetchedPath(), patterns, listings, contents, errors).trailer());
  }

  /** Returns false if the file was rewritten meanwhile, or the disk is full. It may grow. */
  private static boolean copy(
      Manifest.Content source, long size, FileTree.Handle pack, long start) {
    try {
      Manifest copied =
          Manifest.of(
              size,
              (offset, length) -> {
                Bytes bytes = source.read(offset, length);
                pack.write(start + offset, bytes);
                return bytes;
              });
      return copied.equals(Manifest.of(size, source));
    } catch (IOException e) {
      return false; // The reader requests this file alone.
    }
  }

  private void addError(String path, IOException error) {
    errors.add(new FolderPack.Unreadable(path, FileFailures.reason(error)));
  }
}
