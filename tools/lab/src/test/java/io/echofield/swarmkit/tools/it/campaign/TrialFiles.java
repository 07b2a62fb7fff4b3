package io.echofield.swarmkit.tools.it.campaign;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.echofield.swarmkit.machine.FolderRemoval;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Files whose permissions do not depend on the umask. */
final class TrialFiles {
  private TrialFiles() {}

  @CanIgnoreReturnValue
  static Path permit(Path path, String mode) throws IOException {
    return Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(mode));
  }

  @CanIgnoreReturnValue
  static Path folder(Path path) throws IOException {
    return permit(Files.createDirectories(path), "rwxr-xr-x");
  }

  @CanIgnoreReturnValue
  static Path write(Path file, String text, String mode) throws IOException {
    return permit(Files.writeString(file, text), mode);
  }

  /** Lists a folder and all below it, parents first, while files come and go. */
  static List<Path> tree(Path path) {
    List<Path> all = new ArrayList<>(List.of(path));
    String[] names = path.toFile().list();
    if (names != null) {
      Stream.of(names).sorted().forEach(name -> all.addAll(tree(path.resolve(name))));
    }
    return all;
  }

  /** Copies a folder as it was at one moment: starts again if anything changes meanwhile. */
  static void snapshot(Path from, Path to) throws IOException {
    while (!copiesUnchanged(from, to)) {
      FolderRemoval.remove(to);
    }
  }

  private static boolean copiesUnchanged(Path from, Path to) throws IOException {
    List<String> before = stamps(from);
    try {
      for (Path path : tree(from)) {
        Files.copy(path, to.resolve(from.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
      }
    } catch (NoSuchFileException deletedMeanwhile) {
      return false;
    }
    return before.equals(stamps(from));
  }

  private static List<String> stamps(Path folder) {
    return tree(folder).stream()
        .map(Path::toFile)
        .map(file -> file + " " + file.length() + " " + file.lastModified())
        .toList();
  }
}
