package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.wire.v1.Space;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;

/** Opens the folders of one {@link SimulatedTree}, which is mounted at a path. */
public final class SimulatedTrees implements FileTrees {
  private final SimulatedTree disk;
  private final Path mount;

  public SimulatedTrees(SimulatedTree disk, Path mount) {
    this.disk = disk;
    this.mount = mount;
  }

  private String onDisk(Path path) {
    return mount.relativize(path).toString();
  }

  @Override
  public boolean exists(Path folder) {
    return disk.stat(onDisk(folder)).filter(FileTree.Stat::isFolder).isPresent();
  }

  @Override
  public void createPrivate(Path folder) throws IOException {
    if (!exists(folder)) {
      disk.createFolders(onDisk(folder));
    }
  }

  @Override
  public FileTree open(Path folder, RealFileTree.Opener opener) {
    return new Subtree(folder);
  }

  private final class Subtree implements FileTree {
    private final Path top;

    Subtree(Path top) {
      this.top = top;
    }

    @Override
    public Optional<Stat> stat(String path) throws IOException {
      return disk.stat(onDisk(locate(path)));
    }

    @Override
    public Handle openToRead(String path) throws IOException {
      return disk.openToRead(onDisk(locate(path)));
    }

    @Override
    public Handle openToWrite(String path, int mode) throws IOException {
      return disk.openToWrite(onDisk(locate(path)), mode);
    }

    @Override
    public void setModified(String path, long nanos) throws IOException {
      disk.setModified(onDisk(locate(path)), nanos);
    }

    @Override
    public void createFolder(String path) throws IOException {
      disk.createFolder(onDisk(locate(path)));
    }

    @Override
    public void rename(String from, String to) throws IOException {
      disk.rename(onDisk(locate(from)), onDisk(locate(to)));
    }

    @Override
    public void delete(String path) throws IOException {
      disk.delete(onDisk(locate(path)));
    }

    @Override
    public void requireWritable(String path) throws IOException {
      disk.requireWritable(onDisk(locate(path)));
    }

    @Override
    public void syncFolder(String path) throws IOException {
      disk.syncFolder(onDisk(locate(path)));
    }

    @Override
    public void list(String folder, Visitor visitor) throws IOException {
      disk.list(
          onDisk(locate(folder)),
          path -> visitor.visit(TreePaths.child(folder, TreePaths.name(path))));
    }

    @Override
    public Space space() {
      return disk.space();
    }

    @Override
    public Path locate(String path) {
      return top.resolve(path);
    }

    @Override
    public void close() {}
  }
}
