package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.mount.MountTable;
import java.io.IOException;
import java.nio.file.AccessMode;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds removable media at a path. A mount point without a mounted medium is a folder of another
 * disk, which must not be mistaken for the medium.
 */
public final class MediumFinder {
  /** The folder of the swarm's files on a medium. */
  public static final String FOLDER = "echofield";

  /** Maximum number of media used under one path. */
  static final int MEDIA_MAX = 16;

  /** Maximum number of symbolic links that are followed; it ends a loop of them. */
  private static final int LINKS_MAX = 8;

  private final Path mountPoint;
  private final Path proc;

  public MediumFinder(Path mountPoint, Path proc) {
    this.mountPoint = mountPoint;
    this.proc = proc;
  }

  /**
   * A mounted medium.
   *
   * @param device identifies the volume; empty if the system does not report it
   */
  public record Medium(Path mountPoint, boolean readOnly, Optional<Object> device) {
    public Path folder() {
      return mountPoint.resolve(FOLDER);
    }

    /** Returns an identity that is the same for each path to the medium. */
    public Object identity() {
      try {
        Object key = Files.readAttributes(mountPoint, BasicFileAttributes.class).fileKey();
        return key == null ? mountPoint : key;
      } catch (IOException e) {
        return mountPoint; // requireAccess reports the error, for this medium only.
      }
    }

    /** Throws unless this user may enter the medium, which would otherwise look empty. */
    public void requireAccess() throws IOException {
      mountPoint.getFileSystem().provider().checkAccess(mountPoint, AccessMode.EXECUTE);
    }

    /**
     * Whether a path is on the medium, rather than on the underlying disk that is exposed after
     * unmounting.
     */
    public boolean contains(Path file) throws IOException {
      return device.equals(MediumFinder.device(file));
    }
  }

  /**
   * Returns the medium that is mounted at the configured path, or otherwise those mounted directly
   * below, where desktops mount them by label; at most {@value #MEDIA_MAX}. They include the media
   * that this user cannot reach.
   */
  public List<Medium> findMedia() throws IOException {
    if (!mayBeFolder(mountPoint)) {
      return List.of();
    }
    Path real = resolveLinks(mountPoint, LINKS_MAX);
    Optional<Medium> here = mediumAt(real);
    if (here.isPresent()) {
      return List.of(here.get());
    }
    List<Medium> below = new ArrayList<>();
    for (Path point : MountTable.current(proc).mountPointsIn(real)) {
      if (below.size() < MEDIA_MAX && mayBeFolder(point)) {
        mediumAt(point).ifPresent(below::add);
      }
    }
    return List.copyOf(below);
  }

  private static boolean mayBeFolder(Path path) {
    return Files.isDirectory(path) || ThisUser.isExistenceUnknown(path);
  }

  /** Resolves the symbolic links in a path, as far as this user can see them. */
  private static Path resolveLinks(Path path, int linksLeft) throws IOException {
    try {
      return path.toRealPath();
    } catch (IOException e) {
      if (path.getParent() == null || linksLeft == 0) {
        throw e;
      }
      Path seen = resolveLinks(path.getParent(), linksLeft).resolve(path.getFileName());
      return Files.isSymbolicLink(seen)
          ? resolveLinks(seen.resolveSibling(Files.readSymbolicLink(seen)), linksLeft - 1)
          : seen.normalize();
    }
  }

  private Optional<Medium> mediumAt(Path real) throws IOException {
    if (ThisUser.isExistenceUnknown(real)) {
      return MountTable.current(proc)
          .mountOf(real)
          .filter(at -> at.point().equals(real) && !at.automatic())
          .map(at -> new Medium(real, at.readOnly(), Optional.empty()));
    }
    Optional<Object> device = device(real);
    Optional<MountTable.Mount> mount = MountTable.current(proc).mountOf(real);
    if (mount.filter(MountTable.Mount::automatic).isPresent()) {
      var _ = Files.exists(real.resolve(FOLDER)); // Access triggers the automount.
      device = device(real);
      mount = MountTable.current(proc).mountOf(real).filter(now -> !now.automatic());
    }
    boolean mounted = mount.filter(at -> at.point().equals(real)).isPresent();
    // A user may have created the folder in order to use this directory without a mount.
    boolean hasSwarmFolder = Files.isDirectory(real.resolve(FOLDER), LinkOption.NOFOLLOW_LINKS);
    return mounted || hasSwarmFolder
        ? Optional.of(
            new Medium(real, mount.filter(MountTable.Mount::readOnly).isPresent(), device))
        : Optional.empty();
  }

  private static Optional<Object> device(Path file) throws IOException {
    try {
      return Optional.of(Files.getAttribute(file, "unix:dev", LinkOption.NOFOLLOW_LINKS));
    } catch (UnsupportedOperationException | IllegalArgumentException e) {
      return Optional.empty(); // Not a Unix file system.
    }
  }
}
