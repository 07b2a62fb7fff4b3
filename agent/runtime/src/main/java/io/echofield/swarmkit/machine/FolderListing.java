package io.echofield.swarmkit.machine;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Lists the entries of a folder, sorted by name. They must fit into memory. */
public final class FolderListing {
  private FolderListing() {}

  /** Returns all entries; none if there is no such folder. */
  public static List<Path> orEmpty(Path folder) throws IOException {
    return Files.isDirectory(folder) ? of(folder) : List.of();
  }

  /** Returns all entries. */
  public static List<Path> of(Path folder) throws IOException {
    return of(folder, "*");
  }

  /** Returns the entries whose names match a glob, such as {@code *.tmp}. */
  public static List<Path> of(Path folder, String glob) throws IOException {
    List<Path> found = new ArrayList<>();
    try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, glob)) {
      entries.forEach(found::add);
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
    Collections.sort(found);
    return found;
  }
}
