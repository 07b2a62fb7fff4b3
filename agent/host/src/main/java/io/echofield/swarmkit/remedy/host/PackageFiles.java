package io.echofield.swarmkit.remedy.host;

import io.echofield.swarmkit.machine.FolderListing;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Finds the files of installed packages from dpkg's lists on Debian-based systems.
 *
 * <p>On other systems no package files are found. There, {@link ProtectedData} still protects the
 * package database, and {@link CleanableFolder} the folders in which packages keep their programs.
 */
final class PackageFiles {
  private static final String LIST_SUFFIX = ".list";

  private final Path dpkgInfoFolder;

  PackageFiles(Path dpkgInfoFolder) {
    this.dpkgInfoFolder = dpkgInfoFolder;
  }

  /** Creates an instance that reads this machine's dpkg database. */
  PackageFiles() {
    this(Path.of("/var/lib/dpkg/info"));
  }

  /**
   * Maps each folder with package files, at or below {@code folder}, to a description of one such
   * file. Scans all dpkg lists but keeps only the matches in memory.
   */
  Map<Path, String> findBelow(Path folder) throws IOException {
    Map<Path, String> folders = new HashMap<>();
    if (Files.notExists(dpkgInfoFolder)) {
      return folders;
    }
    for (Path list : FolderListing.of(dpkgInfoFolder, "*" + LIST_SUFFIX)) {
      read(list, folder + "/", folders);
    }
    return folders;
  }

  private static void read(Path list, String prefix, Map<Path, String> folders) throws IOException {
    String name = list.getFileName().toString();
    String owner = name.substring(0, name.length() - LIST_SUFFIX.length()).replaceFirst(":.*", "");
    // Unlike Files.lines, InputStreamReader tolerates file names that are not valid UTF-8.
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(Files.newInputStream(list), StandardCharsets.UTF_8))) {
      for (String line = lines.readLine(); line != null; line = lines.readLine()) {
        if (line.startsWith(prefix)) {
          Path file = Path.of(line);
          if (!folders.containsKey(file.getParent())
              && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            folders.put(file.getParent(), file.getFileName() + " of the package " + owner);
          }
        }
      }
    } catch (NoSuchFileException e) {
      return; // the package was removed a moment ago
    }
  }
}
