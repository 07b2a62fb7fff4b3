package io.echofield.swarmkit.feature.transfer.storage;

import java.util.List;
import java.util.Optional;

/**
 * The listing of a folder, which one node sends to another as JSON. The listing of {@code /} has
 * the accepted folders, and no counts.
 *
 * @param leftOut the number of older entries beyond the limit
 * @param oddNames the number of entries whose names a transfer cannot use
 * @param skipped the number of hidden files, links and devices
 */
public record FolderContents(
    List<Item> entries, Optional<Long> leftOut, Optional<Long> oddNames, Optional<Long> skipped) {
  /**
   * An entry of the folder. Its type is {@code file} or {@code folder}, and only a file has a size.
   */
  public record Item(String name, String type, Optional<Long> size, Optional<String> modified) {}
}
