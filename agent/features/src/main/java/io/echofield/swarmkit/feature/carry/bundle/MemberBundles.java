package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.api.CallRefusal;
import io.echofield.swarmkit.api.Exit;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Tells a drive of a closed swarm from a stranger's, without writing to it. */
public final class MemberBundles {
  private MemberBundles() {}

  /**
   * Returns whether a member has signed a bundle in the medium's top folder or in the swarm's. A
   * damaged one is enough if it has a valid signature before the damage.
   */
  public static boolean existOn(MediumFinder.Medium medium, BundleImporter importer)
      throws IOException {
    List<Path> files = new ArrayList<>(bundlesIn(medium.folder()));
    files.addAll(bundlesIn(medium.mountPoint()));
    files.sort(Comparator.comparingLong(file -> file.toFile().length()));
    for (Path file : files) {
      try {
        if (importer.check(file, true).extent().validBytes() > 0) {
          return true;
        }
      } catch (CallRefusal e) {
        if (e.exit() != Exit.DENIED && e.exit() != Exit.FAILED) {
          throw e; // The node failed, not the file.
        }
      }
    }
    return false;
  }

  private static List<Path> bundlesIn(Path folder) throws IOException {
    List<Path> files = new ArrayList<>();
    if (Files.isDirectory(folder, LinkOption.NOFOLLOW_LINKS)) {
      try (DirectoryStream<Path> all = Files.newDirectoryStream(folder, "*.bundle")) {
        for (Path file : all) {
          if (files.size() < BundleIndex.FILES_MAX
              && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            files.add(file);
          }
        }
      }
    }
    return files;
  }
}
