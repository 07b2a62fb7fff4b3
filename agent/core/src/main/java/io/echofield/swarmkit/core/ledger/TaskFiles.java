package io.echofield.swarmkit.core.ledger;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/**
 * Stores computed task states outside the heap. All of them can be computed again, so a lost file
 * only costs time.
 *
 * <p>A file has a number and parts, and never changes. No method throws. Called only from the
 * thread that owns the node.
 */
public interface TaskFiles {
  /** Returns the last saved snapshot of the task index; empty if it is missing or damaged. */
  Optional<ByteBuffer> loadSnapshot();

  /**
   * Writes a file.
   *
   * @param parts supplies the file's parts; not called if the disk is full
   * @return a new, unique file number; empty if the file was not written
   */
  OptionalLong add(Supplier<List<ByteBuffer>> parts);

  boolean has(long file);

  /** Returns consecutive parts of a file; empty if one of them is missing or damaged. */
  Optional<List<ByteBuffer>> read(long file, int firstPart, int parts);
}
