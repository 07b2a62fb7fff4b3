package io.echofield.swarmkit.tools.bench;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.tools.field.Wait;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/**
 * Random files of equal size in a folder, with a subfolder for each thousand.
 *
 * @param name the folder's name
 */
record FileBatch(String name, int count, long fileBytes, String suffix) {
  private static final int FILES_PER_FOLDER = 1_000;

  FileBatch(String name, int count, long fileBytes) {
    this(name, count, fileBytes, ".JPG");
  }

  /** Returns files with about this many bytes in all, each of at most {@code fileBytesMax}. */
  static FileBatch ofTotal(long bytes, long fileBytesMax, String suffix) {
    int count = (int) ((bytes + fileBytesMax - 1) / fileBytesMax);
    return new FileBatch("data", count, bytes / count, suffix);
  }

  boolean isText() {
    return suffix.equals(RandomFile.CSV);
  }

  long bytes() {
    return count * fileBytes;
  }

  void write(Path parent) throws IOException {
    for (int i = 0; i < count; i++) {
      if (i % FILES_PER_FOLDER == 0) {
        Files.createDirectories(file(parent, i).getParent());
      }
      RandomFile.write(file(parent, i), fileBytes);
    }
  }

  /** Moves all files at once. */
  void move(Path oldParent, Path newParent) throws IOException {
    Files.move(oldParent.resolve(name), newParent.resolve(name));
  }

  /** Throws unless all files are intact. */
  void verify(Path parent) throws IOException {
    for (int i = 0; i < count; i++) {
      RandomFile.verify(file(parent, i), fileBytes);
    }
  }

  Wait.Condition arrivedIn(Path parent) {
    return all(parent, file -> file.toFile().length() == fileBytes);
  }

  Wait.Condition deletedFrom(Path parent) {
    return all(parent, Files::notExists);
  }

  /** Returns a condition that is cheap to poll, because it skips files that have passed before. */
  private Wait.Condition all(Path parent, Predicate<Path> test) {
    AtomicInteger passed = new AtomicInteger();
    return () -> {
      while (passed.get() < count && test.test(file(parent, passed.get()))) {
        passed.incrementAndGet();
      }
      return passed.get() == count;
    };
  }

  Path file(Path parent, int index) {
    return parent.resolve(
        Texts.format("%s/%03d/IMG_%06d%s", name, index / FILES_PER_FOLDER, index, suffix));
  }
}
