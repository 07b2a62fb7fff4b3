package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.data.io.FileTree;
import java.util.List;
import java.util.Optional;

/**
 * What {@code collect} adds to {@code file.list}.
 *
 * @param disk only on a running base
 */
public record Sources(List<SourceRow> rows, Optional<Disk> disk) {
  public static Sources of(List<SourceRow> rows) {
    return new Sources(rows, Optional.empty());
  }

  /**
   * The disk of the collected folder.
   *
   * @param error why the folder cannot be read, in place of the numbers
   */
  public record Disk(
      String folder, Optional<Long> freeBytes, Optional<Long> totalBytes, Optional<String> error) {
    public static Disk of(String folder, FileTree.Space space) {
      return new Disk(
          folder,
          Optional.of(space.freeBytes()),
          Optional.of(space.totalBytes()),
          Optional.empty());
    }

    public static Disk unreadable(String folder, String error) {
      return new Disk(folder, Optional.empty(), Optional.empty(), Optional.of(error));
    }
  }
}
