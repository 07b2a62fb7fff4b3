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
 * Finds the files of installed packages on Debian and its descendants, whose dpkg lists them.
 *
 * <p>On other systems it finds none. There, {@link ProtectedData} still protects the package
 * database, and {@link CleanableFolder} the folders in which packages keep their programs.
 */
final class PackageFiles {
  private static final String LIST_SUFFIX = ".list";

  private final Path dpkgInfoFolder;

  PackageFiles(Path dpkgInfoFolder) {
    this.dpkgInfoFolder = dpkgInfoFolder;
  }

  /** Uses the packages of this machine. */
  PackageFiles() {
    this(Path.of("/var/lib/dpkg/info"));
  }

  /**
   * Returns the folders at and below one folder that have files of packages, each with a
   * description of one such file. Reads all lists, but keeps only what it returns.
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
