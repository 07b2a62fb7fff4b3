package io.echofield.swarmkit.feature.carry.drive;

import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.feature.carry.bundle.MediumFinder;
import io.echofield.swarmkit.link.drop.SharedPermissions;
import io.echofield.swarmkit.machine.FileStep;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.util.Set;

/** A medium as a place for parcels. */
public final class MountedDrive implements ParcelDrive {
  // Parcels leave a twentieth of a drive to the ledger, at most this much.
  private static final long LEDGER_BYTES_MAX = 200_000_000;
  private static final int LEDGER_SHARE_DIVISOR = 20;

  private final MediumFinder.Medium medium;
  private final FileStep progress;
  private final FileTree tree;

  public MountedDrive(MediumFinder.Medium medium, FileStep progress) {
    this.medium = medium;
    this.progress = progress;
    this.tree = new RealFileTree(medium.folder(), this::open);
  }

  /**
   * Never creates the folder: if the drive is gone, that would be on the disk below its mount
   * point.
   */
  private RealFileTree.Root open() throws IOException {
    if (!hasTree()) {
      throw new NoSuchFileException(medium.folder().toString());
    }
    return new RealFileTree.Root(OpenFolder.at(medium.folder()), Set.of());
  }

  @Override
  public FileTree tree() {
    return tree;
  }

  @Override
  public boolean hasTree() {
    return Files.isDirectory(medium.folder(), LinkOption.NOFOLLOW_LINKS);
  }

  @Override
  public void makeReadable(String path) {
    SharedPermissions.makeFileReadable(tree.locate(path));
  }

  @Override
  public boolean isReadOnly() {
    return medium.readOnly();
  }

  @Override
  public long freeBytes() {
    return medium.mountPoint().toFile().getUsableSpace();
  }

  /**
   * A folder that is no mount point shares its disk with other programs, so the usual reserve
   * applies there.
   */
  @Override
  public long spareBytes() throws IOException {
    long total = medium.mountPoint().toFile().getTotalSpace();
    boolean isFolder = medium.contains(medium.mountPoint().resolve(".."));
    return freeBytes()
        - (isFolder
            ? OpenFolder.reserveBytes(total)
            : Math.min(LEDGER_BYTES_MAX, total / LEDGER_SHARE_DIVISOR));
  }

  @Override
  public void onProgress() throws IOException {
    progress.run();
  }
}
