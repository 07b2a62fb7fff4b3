package io.echofield.swarmkit.tools.crash;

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
  private final Path top;
  private final Path graves;
  private final Moment moment;
  private final LostNames names;
  private int buried;

  /** Called before each operation that changes something; other operations wait meanwhile. */
  interface Moment {
    void before(PowerDisk disk, String operation) throws IOException;
  }

  /**
   * Starts with the content of a folder, all of it durable.
   *
   * @param top an existing folder; nothing outside it is touched
   * @param graves an empty folder for deleted files
   */
  PowerDisk(Path top, Path graves, Moment moment) throws IOException {
    super(Disk.real());
    this.top = top;
    this.graves = Files.createDirectories(graves);
    this.moment = moment;
    this.names = scan(top);
  }

  /** Creates a folder as a power loss now might leave it. */
  void materialize(Path target, UnsyncedDataLoss luck) throws IOException {
    materialize(names, target, luck);
  }

  private static void materialize(LostNames folder, Path target, UnsyncedDataLoss luck)
      throws IOException {
    Files.createDirectories(target);
    for (var name : folder.afterPowerLoss(luck).entrySet()) {
      Path path = target.resolve(name.getKey());
      if (name.getValue().file() == null) {
        materialize(name.getValue().folder(), path, luck);
      } else {
        name.getValue().file().afterPowerLoss(path, luck);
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
                : LostNames.Target.of(LostFile.found(file));
        found.put(name(file), target);
      }
    }
    found.forced();
    return found;
  }

  @Override
  public synchronized DiskFile openToWrite(Path file) throws IOException {
    moment.before(this, "open");
    DiskFile opened = super.openToWrite(file);
    LostNames folder = folder(file.getParent());
    if (folder.get(name(file)) == null) {
      folder.put(name(file), LostNames.Target.of(LostFile.created(file)));
    }
    return new Watched(opened, folder.get(name(file)).file());
  }

  @Override
  public synchronized void makeFolder(Path folder) throws IOException {
    moment.before(this, "make folder");
    super.makeFolder(folder);
    LostNames above = names;
    for (Path part : top.relativize(folder)) {
      String name = part.toString();
      if (above.get(name) == null) {
        above.put(name, LostNames.Target.of(new LostNames()));
      }
      above = above.get(name).folder();
    }
  }

  @Override
  public synchronized void rename(Path from, Path to) throws IOException {
    moment.before(this, "rename");
    LostNames folder = folder(from.getParent());
    bury(folder.get(name(to)));
    super.rename(from, to);
    folder.get(name(from)).file().moved(to);
    folder.rename(name(from), name(to));
  }

  @Override
  public synchronized void delete(Path file) throws IOException {
    moment.before(this, "delete");
    LostNames folder = folder(file.getParent());
    if (folder.get(name(file)) != null) {
      bury(folder.get(name(file)));
      folder.remove(name(file));
    }
  }

  @Override
  public synchronized void forceFolder(Path folder) throws IOException {
    moment.before(this, "force folder");
    super.forceFolder(folder);
    if (folder.startsWith(top)) {
      folder(folder).forced();
    }
  }

  /** Keeps a deleted file: a power loss may restore its name. */
  private void bury(LostNames.Target target) throws IOException {
    if (target != null) {
      buried++;
      Path grave = graves.resolve(Integer.toString(buried));
      Files.move(target.file().place(), grave);
      target.file().moved(grave);
    }
  }

  private LostNames folder(Path folder) throws IOException {
    LostNames found = names;
    for (Path part : top.relativize(folder)) {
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

  private final class Watched extends ForwardingFile {
    private final LostFile file;

    Watched(DiskFile opened, LostFile file) {
      super(opened);
      this.file = file;
    }

    @Override
    public void setLength(long bytes) throws IOException {
      synchronized (PowerDisk.this) {
        moment.before(PowerDisk.this, "set length");
        file.resizing(bytes);
        super.setLength(bytes);
      }
    }

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      synchronized (PowerDisk.this) {
        moment.before(PowerDisk.this, "write");
        file.writing(at, from, offset, bytes);
        super.write(at, from, offset, bytes);
      }
    }

    @Override
    public void force() throws IOException {
      synchronized (PowerDisk.this) {
        moment.before(PowerDisk.this, "force");
        super.force();
        file.forced();
      }
    }
  }
}
