package io.echofield.swarmkit.core.ledger;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Task files in heap, which count the bytes that are read. */
final class TaskFilesOnHeap implements TaskFiles {
  final SortedMap<Long, List<ByteBuffer>> files = new TreeMap<>();
  Optional<ByteBuffer> memory = Optional.empty();
  boolean full;
  long readBytes;
  private long numbers;

  @Override
  public Optional<ByteBuffer> loadSnapshot() {
    return memory.map(ByteBuffer::duplicate);
  }

  @Override
  public OptionalLong add(Supplier<List<ByteBuffer>> parts) {
    if (full) {
      return OptionalLong.empty();
    }
    files.put(++numbers, parts.get());
    return OptionalLong.of(numbers);
  }

  @Override
  public boolean has(long file) {
    return files.containsKey(file);
  }

  @Override
  public Optional<List<ByteBuffer>> read(long file, int firstPart, int parts) {
    Optional<List<ByteBuffer>> found =
        Optional.ofNullable(files.get(file))
            .map(all -> all.subList(firstPart, firstPart + parts))
            .map(some -> some.stream().map(ByteBuffer::duplicate).toList());
    found.ifPresent(some -> some.forEach(part -> readBytes += part.remaining()));
    return found;
  }
}
