package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.link.drop.SharedPermissions;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.FolderSync;
import io.echofield.swarmkit.store.SpareFiles;
import io.echofield.swarmkit.wire.v1.Space;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;

/** A {@link FileTree} on the machine's own file system. */
public final class RealFileTree implements FileTree {
  private final Path rootPath;
  private final Opener opener;
  private final boolean cancellable;
  private Optional<Root> root = Optional.empty();
  private volatile long lastUseMillis = LinkThread.monoMillis();

  /** The open root folder, and the keys of the protected files and folders below it. */
  public record Root(OpenFolder folder, Set<Object> protectedKeys) {}

  /** Opens the top folder. */
  public interface Opener {
    Root open() throws IOException;

    /** Tries to get the right to write to a folder that has just denied it. */
    default void requestWriteAccess(Path folder) throws IOException {}
  }

  private interface FolderAction<T> {
    T apply(OpenFolder folder) throws IOException;
  }

  private interface FolderChange {
    void apply(OpenFolder folder) throws IOException;
  }

  /** Creates a tree that throws {@link CancellationException} on an interrupted thread. */
  public RealFileTree(Path rootPath, Opener opener) {
    this(rootPath, opener, /* cancellable= */ true);
  }

  RealFileTree(Path rootPath, Opener opener, boolean cancellable) {
    this.cancellable = cancellable;
    this.rootPath = rootPath;
    this.opener = opener;
  }

  /** Returns the tree of a folder that is created if it is missing. */
  public static RealFileTree creating(Path folder) {
    return new RealFileTree(folder, () -> create(folder));
  }

  /** Like {@link #creating}, for a folder that only the node's user may use. */
  public static RealFileTree creatingPrivate(Path folder) {
    return new RealFileTree(
        folder,
        () -> {
          PrivateText.ensureFolder(folder);
          return create(folder);
        });
  }

  /** Opens a top folder, and creates it if it is missing. */
  public static Root create(Path folder) throws IOException {
    AtomicFile.createFolders(folder);
    return new Root(OpenFolder.at(folder.toRealPath()), Set.of());
  }

  /** Returns the identity of the top folder, which changes if it is replaced or mounted over. */
  public Object rootKey() throws IOException {
    return root().folder().fileKey();
  }

  /** Returns the monotonic time at which the latest operation began. Thread-safe. */
  public long lastUseMillis() {
    return lastUseMillis;
  }

  private Root root() throws IOException {
    if (cancellable && Thread.currentThread().isInterrupted()) {
      throw new CancellationException("the node is stopping");
    }
    lastUseMillis = LinkThread.monoMillis();
    if (root.isEmpty()) {
      root = Optional.of(opener.open());
    }
    return root.get();
  }

  private <T> T inFolder(String path, FolderAction<T> action) throws IOException {
    if (path.isEmpty()) {
      return action.apply(root().folder());
    }
    try (OpenFolder folder = openFolder(path)) {
      return action.apply(folder);
    }
  }

  private void changeParent(String path, FolderChange change) throws IOException {
    var _ =
        inFolder(
            TreePaths.parent(path),
            folder -> {
              change.apply(folder);
              return true;
            });
  }

  private OpenFolder openFolder(String path) throws IOException {
    String name = path.isEmpty() ? "." : TreePaths.name(path);
    return inFolder(TreePaths.parent(path), parent -> parent.openSubfolder(name, false));
  }

  @Override
  public Optional<Stat> stat(String path) throws IOException {
    Root top = root();
    Map<String, Object> found;
    try {
      found =
          Files.readAttributes(
              top.folder().path().resolve(path),
              "unix:isRegularFile,isDirectory,fileKey,size,lastModifiedTime,ctime,mode,ino",
              LinkOption.NOFOLLOW_LINKS);
    } catch (NoSuchFileException e) {
      return Optional.empty();
    } catch (InvalidPathException e) {
      throw new IOException("the node's locale cannot encode the name " + path, e);
    } catch (FileSystemException e) {
      // Java has no exception for ENOTDIR.
      if (!path.isEmpty() && stat(TreePaths.parent(path)).filter(Stat::isFolder).isEmpty()) {
        return Optional.empty();
      }
      throw e;
    }
    long size = (Long) found.get("size");
    long modified = ((FileTime) found.get("lastModifiedTime")).to(TimeUnit.NANOSECONDS);
    long changed = ((FileTime) found.get("ctime")).to(TimeUnit.NANOSECONDS);
    // The inode is excluded, because FAT assigns new inode numbers at each mount.
    long fingerprint = mix(mix(mix(size) + modified) + changed) | 1;
    Kind kind = top.protectedKeys().contains(found.get("fileKey")) ? Kind.OTHER : kindOf(found);
    return Optional.of(
        new Stat(
            kind,
            size,
            modified,
            fingerprint,
            (Integer) found.get("mode") & 0777,
            (Long) found.get("ino")));
  }

  private static long mix(long value) {
    return new SplittableRandom(value).nextLong();
  }

  private static Kind kindOf(Map<String, Object> attributes) {
    if ((Boolean) attributes.get("isRegularFile")) {
      return Kind.FILE;
    }
    return (Boolean) attributes.get("isDirectory") ? Kind.FOLDER : Kind.OTHER;
  }

  @Override
  public void list(String path, Visitor visitor) throws IOException {
    try (OpenFolder folder = openFolder(path)) {
      for (Path entry : folder.entries()) {
        visitor.visit(TreePaths.child(path, entry.getFileName().toString()));
      }
    } catch (DirectoryIteratorException e) {
      throw e.getCause();
    }
  }

  @Override
  public Handle openToRead(String path) throws IOException {
    return new ChannelHandle(
        inFolder(TreePaths.parent(path), folder -> folder.read(TreePaths.name(path))));
  }

  @Override
  public Handle openToWrite(String path, int mode) throws IOException {
    return new ChannelHandle(
        inFolder(
            TreePaths.parent(path),
            folder -> folder.write(TreePaths.name(path), FileModes.permissions(mode))));
  }

  @Override
  public Handle openDraft(String draft, String path, int sourceMode) throws IOException {
    return new ChannelHandle(
        inFolder(
            TreePaths.parent(path),
            folder ->
                FileAccess.open(folder, TreePaths.name(draft), TreePaths.name(path), sourceMode)));
  }

  @Override
  public String finishDraft(String draft, String path, int sourceMode) throws IOException {
    return inFolder(
        TreePaths.parent(path),
        folder ->
            FileAccess.finish(folder, TreePaths.name(draft), TreePaths.name(path), sourceMode));
  }

  @Override
  public void setModifiedMillis(String path, long millis) throws IOException {
    changeParent(
        path,
        folder ->
            FileAccess.setModified(folder.view(TreePaths.name(path)), FileTime.fromMillis(millis)));
  }

  @Override
  public void setModified(String path, long nanos) throws IOException {
    // Access the file by path, because an attribute view from an open folder drops the nanoseconds.
    BasicFileAttributeView view =
        Files.getFileAttributeView(
            root().folder().path().resolve(path),
            BasicFileAttributeView.class,
            LinkOption.NOFOLLOW_LINKS);
    try {
      view.setTimes(FileTime.from(nanos, TimeUnit.NANOSECONDS), null, null);
    } catch (FileSystemException e) {
      // Only a file's owner may set its time. On FAT and on shares, that can be another user.
    }
  }

  /** The folder gets its parent's permissions despite the umask, so a group can move files away. */
  @Override
  public void createFolder(String path) throws IOException {
    changeParent(
        path,
        parent ->
            SharedPermissions.share(
                Files.createDirectory(parent.path().resolve(TreePaths.name(path)))));
  }

  @Override
  public void replace(String draft, String path, Bytes content) throws IOException {
    try {
      replaceIfRoom(draft, path, content);
    } catch (IOException e) {
      changeParent(
          path,
          parent ->
              SpareFiles.replace(
                  parent.path().resolve(TreePaths.name(path)),
                  spare -> content.toArray(),
                  /* secret= */ true,
                  e));
    }
  }

  @Override
  public void rename(String from, String to) throws IOException {
    changeParent(
        from,
        source ->
            changeParent(
                to, target -> source.move(TreePaths.name(from), target, TreePaths.name(to))));
  }

  @Override
  public void delete(String path) throws IOException {
    Optional<Stat> found = stat(path);
    if (found.filter(Stat::isFolder).isPresent()) {
      changeParent(path, parent -> parent.deleteFolder(TreePaths.name(path)));
    } else if (found.isPresent()) {
      changeParent(path, parent -> parent.delete(TreePaths.name(path)));
    }
  }

  @Override
  public void requireWritable(String path) throws IOException {
    Path folder = root().folder().path().resolve(path);
    if (!Files.isWritable(folder)) {
      opener.requestWriteAccess(folder);
      folder.getFileSystem().provider().checkAccess(folder, AccessMode.WRITE);
    }
  }

  @Override
  public void syncFolder(String path) throws IOException {
    FolderSync.force(root().folder().path().resolve(path));
  }

  @Override
  public Space space() throws IOException {
    return OpenFolder.space(root().folder().path());
  }

  @Override
  public Path locate(String path) {
    return rootPath.resolve(path);
  }

  @Override
  public void close() throws IOException {
    Optional<Root> open = root;
    root = Optional.empty();
    if (open.isPresent()) {
      open.get().folder().close();
    }
  }

  private final class ChannelHandle implements Handle {
    private final FileChannel channel;

    ChannelHandle(FileChannel channel) {
      this.channel = channel;
    }

    @Override
    public Bytes read(long offset, int length) throws IOException {
      lastUseMillis = LinkThread.monoMillis();
      return Manifest.readable(channel).read(offset, length);
    }

    @Override
    public long size() throws IOException {
      return channel.size();
    }

    @Override
    public void write(long offset, Bytes bytes) throws IOException {
      OpenFolder.writeAt(channel, offset, bytes);
    }

    @Override
    public void truncate(long size) throws IOException {
      channel.truncate(size);
    }

    @Override
    public void sync() throws IOException {
      channel.force(true);
    }

    @Override
    public void close() throws IOException {
      channel.close();
    }
  }
}
