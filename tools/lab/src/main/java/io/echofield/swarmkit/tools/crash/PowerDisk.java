package io.echofield.swarmkit.tools.crash;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * A disk that may lose its power: works on real files, remembers what is durable, and can create,
 * at any moment, a folder as a power loss might leave it.
 *
 * <p>It is stricter than any file system that we know: see {@link LostFile} for contents and {@link
 * LostNames} for names. Forcing a file makes its content durable, but not its name; forcing a
 * folder makes its names durable, but not the contents. Reads are not tracked. Thread-safe.
 */
final class PowerDisk extends ForwardingDisk {
  private final Path root;
  private final Path trashFolder;
  private final OperationListener listener;
  private final LostNames names;

  @GuardedBy("this")
  private int trashedCount;

  /** Called before each operation that changes something; other operations wait meanwhile. */
  interface OperationListener {
    void beforeOperation(PowerDisk disk, String operation) throws IOException;
  }

  /**
   * Starts with the content of a folder, all of it durable.
   *
   * @param root an existing folder; nothing outside it is touched
   * @param trashFolder an empty folder for deleted files
   */
  PowerDisk(Path root, Path trashFolder, OperationListener listener) throws IOException {
    super(Disk.real());
    this.root = root;
    this.trashFolder = Files.createDirectories(trashFolder);
    this.listener = listener;
    this.names = scan(root);
  }

  /** Creates a folder as a power loss now might leave it. */
  void materialize(Path target, UnsyncedDataLoss loss) throws IOException {
    materialize(names, target, loss);
  }

  private static void materialize(LostNames folder, Path target, UnsyncedDataLoss loss)
      throws IOException {
    Files.createDirectories(target);
    for (var name : folder.afterPowerLoss(loss).entrySet()) {
      Path path = target.resolve(name.getKey());
      if (name.getValue().file() == null) {
        materialize(name.getValue().folder(), path, loss);
      } else {
        name.getValue().file().afterPowerLoss(path, loss);
      }
    }
  }

  private static LostNames scan(Path folder) throws IOException {
    LostNames found = new LostNames();
    try (var files = Files.list(folder)) {
      for (Path file : files.toList()) {
        LostNames.Target target =
            Files.isDirectory(file)
                ? LostNames.Target.of(scan(file))
                : LostNames.Target.of(LostFile.ofExistingFile(file));
        found.put(name(file), target);
      }
    }
    found.markDurable();
    return found;
  }

  @Override
  public synchronized DiskFile openToWrite(Path file) throws IOException {
    listener.beforeOperation(this, "open");
    DiskFile opened = super.openToWrite(file);
    LostNames folder = folder(file.getParent());
    if (folder.get(name(file)) == null) {
      folder.put(name(file), LostNames.Target.of(LostFile.ofNewFile(file)));
    }
    return new TrackedFile(opened, folder.get(name(file)).file());
  }

  @Override
  public synchronized void makeFolder(Path folder) throws IOException {
    listener.beforeOperation(this, "make folder");
    super.makeFolder(folder);
    LostNames above = names;
    for (Path part : root.relativize(folder)) {
      String name = part.toString();
      if (above.get(name) == null) {
        above.put(name, LostNames.Target.of(new LostNames()));
      }
      above = above.get(name).folder();
    }
  }

  @Override
  public synchronized void rename(Path from, Path to) throws IOException {
    listener.beforeOperation(this, "rename");
    LostNames folder = folder(from.getParent());
    moveToTrash(folder.get(name(to)));
    super.rename(from, to);
    folder.get(name(from)).file().setPath(to);
    folder.rename(name(from), name(to));
  }

  @Override
  public synchronized void delete(Path file) throws IOException {
    listener.beforeOperation(this, "delete");
    LostNames folder = folder(file.getParent());
    if (folder.get(name(file)) != null) {
      moveToTrash(folder.get(name(file)));
      folder.remove(name(file));
    }
  }

  @Override
  public synchronized void forceFolder(Path folder) throws IOException {
    listener.beforeOperation(this, "force folder");
    super.forceFolder(folder);
    if (folder.startsWith(root)) {
      folder(folder).markDurable();
    }
  }

  /** Keeps a deleted file: a power loss may restore its name. */
  @GuardedBy("this")
  private void moveToTrash(LostNames.Target target) throws IOException {
    if (target != null) {
      trashedCount++;
      Path trashFile = trashFolder.resolve(Integer.toString(trashedCount));
      Files.move(target.file().path(), trashFile);
      target.file().setPath(trashFile);
    }
  }

  private LostNames folder(Path folder) throws IOException {
    LostNames found = names;
    for (Path part : root.relativize(folder)) {
      LostNames.Target below = part.toString().isEmpty() ? null : found.get(part.toString());
      if (!part.toString().isEmpty()) {
        if (below == null) {
          throw new IOException("no such folder: " + folder);
        }
        found = below.folder();
      }
    }
    return found;
  }

  private static String name(Path file) {
    return file.getFileName().toString();
  }

  private final class TrackedFile extends ForwardingFile {
    private final LostFile file;

    TrackedFile(DiskFile opened, LostFile file) {
      super(opened);
      this.file = file;
    }

    @Override
    public void setLength(long bytes) throws IOException {
      synchronized (PowerDisk.this) {
        listener.beforeOperation(PowerDisk.this, "set length");
        file.beforeResize(bytes);
        super.setLength(bytes);
      }
    }

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      synchronized (PowerDisk.this) {
        listener.beforeOperation(PowerDisk.this, "write");
        file.beforeWrite(at, from, offset, bytes);
        super.write(at, from, offset, bytes);
      }
    }

    @Override
    public void force() throws IOException {
      synchronized (PowerDisk.this) {
        listener.beforeOperation(PowerDisk.this, "force");
        super.force();
        file.markDurable();
      }
    }
  }
}
