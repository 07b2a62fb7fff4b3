package io.echofield.swarmkit.feature.collect.files.station;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * A first-in, first-out queue of paths that spills to disk. It is not durable: a scan of the folder
 * fills it again after a restart. Not thread-safe.
 */
final class PathQueue {
  /** The folder that holds the spilled chunks of all queues. */
  private static final String FOLDER = "queues";

  /** Number of items in a chunk. At most two chunks are in memory. */
  private static final int CHUNK_ITEMS = 512;

  // A longer queue is divided into this many parts before it is sorted.
  private static final int SORTED_ITEMS_MAX = 4_096;
  private static final int SORT_PARTS = 16;

  private final FileTree tree;
  private final String name;
  private final Deque<Item> head = new ArrayDeque<>();
  private final List<Item> tail = new ArrayList<>();
  private long firstChunk;
  private long nextChunk;
  private boolean overflowed;

  /** A path, and a number such as the time at which it is due. */
  record Item(String path, long value) {}

  PathQueue(FileTree tree, String name) {
    this.tree = tree;
    this.name = name;
  }

  /** Deletes the chunks of all earlier queues. */
  static void deleteAll(FileTree tree) throws IOException {
    if (tree.stat(FOLDER).isEmpty()) {
      tree.createFolder(FOLDER);
    }
    tree.list(FOLDER, tree::delete);
  }

  long size() {
    return head.size() + tail.size() + (nextChunk - firstChunk) * CHUNK_ITEMS;
  }

  /** Whether items were dropped because they could not be written to disk. */
  boolean hasOverflowed() {
    return overflowed;
  }

  void add(Item item) {
    if (tail.size() == CHUNK_ITEMS && !overflowed) {
      spill();
    }
    if (tail.size() < CHUNK_ITEMS) {
      tail.add(item);
    }
  }

  /** Puts back an item that was just removed. */
  void addFirst(Item item) {
    head.addFirst(item);
  }

  /** Passes each item to a test, which may add others, and removes those that fail it. */
  void retain(Predicate<Item> wanted) {
    for (long left = size(); left > 0; left--) {
      Item item = peek().orElseThrow();
      remove();
      if (wanted.test(item)) {
        add(item);
      }
    }
  }

  /** Sorts the items by their numbers, in bounded memory. Equal ones keep their order. */
  void sort() {
    if (size() <= SORTED_ITEMS_MAX) {
      List<Item> items = new ArrayList<>();
      drainTo(items::add);
      items.sort(Comparator.comparingLong(Item::value));
      items.forEach(this::add);
      return;
    }
    LongSummaryStatistics values = new LongSummaryStatistics();
    retain(item -> {
      values.accept(item.value());
      return true;
    });
    if (values.getMin() == values.getMax()) {
      return;
    }
    long width = (values.getMax() - values.getMin()) / SORT_PARTS + 1;
    List<PathQueue> parts =
        IntStream.range(0, SORT_PARTS).mapToObj(i -> new PathQueue(tree, name + "." + i)).toList();
    drainTo(item -> parts.get((int) ((item.value() - values.getMin()) / width)).add(item));
    for (PathQueue part : parts) {
      part.sort();
      part.drainTo(this::add);
      overflowed |= part.overflowed;
    }
  }

  private void drainTo(Consumer<Item> action) {
    retain(item -> {
      action.accept(item);
      return false;
    });
  }

  Optional<Item> peek() {
    if (head.isEmpty() && firstChunk < nextChunk) {
      load(chunkPath(firstChunk++));
    } else if (head.isEmpty()) {
      head.addAll(tail);
      tail.clear();
    }
    return Optional.ofNullable(head.peek());
  }

  /** Removes the item that {@link #peek} has returned. */
  void remove() {
    head.remove();
  }

  private void spill() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes);
        FileTree.Handle file = tree.openToWrite(chunkPath(nextChunk), FileTree.PRIVATE)) {
      for (Item item : tail) {
        out.writeUTF(item.path());
        out.writeLong(item.value());
      }
      file.write(0, Bytes.copyOf(bytes.toByteArray()));
      nextChunk++;
      tail.clear();
    } catch (IOException e) {
      overflowed = true;
    }
  }

  private void load(String chunk) {
    try (FileTree.Handle file = tree.openToRead(chunk)) {
      DataInputStream in =
          new DataInputStream(new ByteArrayInputStream(file.read(0, (int) file.size()).toArray()));
      for (int i = 0; i < CHUNK_ITEMS; i++) {
        head.add(new Item(in.readUTF(), in.readLong()));
      }
      tree.delete(chunk);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String chunkPath(long number) {
    return FOLDER + "/" + name + "-" + number;
  }
}
