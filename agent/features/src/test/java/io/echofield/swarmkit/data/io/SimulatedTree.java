package io.echofield.swarmkit.data.io;

import io.echofield.swarmkit.core.alert.Kind;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.wire.v1.Space;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * A disk in memory that can lose its power. Syncing a file makes its content durable but not its
 * name, and syncing a folder makes its names durable but not their contents. Of all that is not
 * synced, a power cut keeps any subset of sectors and of changes to names.
 */
public final class SimulatedTree implements FileTree {
  private static final int SECTOR_BYTES = 512;

  private final RandomGenerator random;
  private Inode root = new Inode(true);

  /** Runs before each change, and may throw to simulate a crash. */
  public Runnable beforeChange = () -> {};

  /** Gets the path and content of each file that is about to be deleted. */
  public BiConsumer<String, Bytes> beforeDelete = (path, content) -> {};

  public boolean full;
  public long spareBytes = 1L << 40;
  public long reserveBytes;
  public final Set<String> denied = new HashSet<>();
  public long operations;
  public long readBytes;

  /** Whether {@link #put} gives a new file the inode number that was freed last, as ext4 does. */
  public boolean reusesInodes;

  private final Deque<Long> freedNumbers = new ArrayDeque<>();

  private static final class Inode {
    final boolean isFolder;
    byte[] data = new byte[0];
    Bytes syncedData = Bytes.EMPTY;

    /** Whether {@link #data} may differ from what is synced. */
    boolean dirty = true;

    long modified;
    long syncedModified;
    long fingerprint = 1;
    long number;
    final Map<String, Inode> names = new TreeMap<>();
    final Map<String, Inode> syncedNames = new TreeMap<>();
    final List<Consumer<Map<String, Inode>>> unsyncedChanges = new ArrayList<>();

    Inode(boolean isFolder) {
      this.isFolder = isFolder;
    }

    void change(Consumer<Map<String, Inode>> atomicChange) {
      atomicChange.accept(names);
      unsyncedChanges.add(atomicChange);
    }

    Bytes content() {
      return dirty ? Bytes.copyOf(data) : syncedData;
    }

    void sync() {
      syncedData = content();
      dirty = false;
      syncedModified = modified;
      syncedNames.clear();
      syncedNames.putAll(names);
      unsyncedChanges.clear();
    }

    Inode copy() {
      Inode copy = new Inode(isFolder);
      copy.data = data.clone();
      copy.syncedData = content();
      copy.dirty = false;
      copy.modified = modified;
      copy.fingerprint = fingerprint;
      copy.number = number;
      names.forEach((name, child) -> copy.names.put(name, child.copy()));
      copy.sync();
      return copy;
    }
  }

  public SimulatedTree(RandomGenerator random) {
    this.random = random;
  }

  /** Takes a backup, and returns the action that restores it. */
  public Runnable backUp() {
    Inode backup = root.copy();
    return () -> root = backup.copy();
  }

  public void erase() {
    root = new Inode(true);
  }

  public void losePower() {
    losePower(root, random.nextInt(3) / 2.0);
  }

  private void losePower(Inode inode, double keptShare) {
    byte[] kept =
        Arrays.copyOf(
            inode.syncedData.toArray(),
            random.nextDouble() < keptShare ? inode.data.length : inode.syncedData.size());
    int common = Math.min(kept.length, inode.data.length);
    for (int at = 0; at < common; at += SECTOR_BYTES) {
      if (random.nextDouble() < keptShare) {
        System.arraycopy(inode.data, at, kept, at, Math.min(SECTOR_BYTES, common - at));
      }
    }
    inode.data = kept;
    inode.modified = inode.syncedModified;
    inode.names.clear();
    inode.names.putAll(inode.syncedNames);
    for (Consumer<Map<String, Inode>> change : inode.unsyncedChanges) {
      if (random.nextDouble() < keptShare) {
        change.accept(inode.names);
      }
    }
    inode.sync();
    inode.names.values().forEach(child -> losePower(child, keptShare));
  }

  /** Returns the files that are not hidden. */
  public SortedMap<String, Bytes> files() {
    return listFiles(false);
  }

  /** Returns the files that are not hidden, as the worst power cut would leave them. */
  public SortedMap<String, Bytes> syncedFiles() {
    return listFiles(true);
  }

  private SortedMap<String, Bytes> listFiles(boolean synced) {
    SortedMap<String, Bytes> found = new TreeMap<>();
    addFiles("", root, synced, found);
    return found;
  }

  private static void addFiles(String path, Inode inode, boolean synced, Map<String, Bytes> files) {
    if (!inode.isFolder) {
      files.put(path, synced ? inode.syncedData : inode.content());
    }
    (synced ? inode.syncedNames : inode.names)
        .forEach((name, child) -> {
          if (!name.startsWith(".")) {
            addFiles(TreePaths.child(path, name), child, synced, files);
          }
        });
  }

  /** Durably writes a file in place, as another program would. */
  public void put(String path, Bytes content, long modifiedNanos) {
    Inode file = new Inode(false);
    file.data = content.toArray();
    file.modified = modifiedNanos;
    file.fingerprint = random.nextLong() | 1;
    file.number =
        find(path)
            .map(old -> old.number)
            .or(() -> Optional.ofNullable(freedNumbers.poll()))
            .orElse(file.fingerprint >>> 1);
    file.sync();
    link(path, file);
  }

  /** Durably renames a file or folder, as another program would. */
  public void move(String from, String to) {
    Inode moved = find(from).orElseThrow();
    moved.fingerprint = random.nextLong() | 1;
    remove(from);
    find(TreePaths.parent(from)).orElseThrow().sync();
    link(to, moved);
  }

  private void link(String path, Inode inode) {
    if (find(TreePaths.parent(path)).isEmpty()) {
      link(TreePaths.parent(path), new Inode(true));
    }
    Inode parent = find(TreePaths.parent(path)).orElseThrow();
    parent.change(names -> names.put(TreePaths.name(path), inode));
    parent.sync();
  }

  /** Removes a file or folder, as another program would. */
  public void remove(String path) {
    find(TreePaths.parent(path))
        .ifPresent(parent -> parent.change(names -> names.remove(TreePaths.name(path))));
  }

  /** Removes a file so that no power cut brings it back. */
  public void removeDurably(String path) {
    if (reusesInodes) {
      freedNumbers.push(find(path).orElseThrow().number);
    }
    remove(path);
    find(TreePaths.parent(path)).orElseThrow().sync();
  }

  /** Changes the first byte of a file but none of its attributes, as a memory mapping can. */
  public void changeUnnoticed(String path) {
    Inode file = find(path).orElseThrow();
    file.data[0]++;
    file.dirty = true;
  }

  private Optional<Inode> find(String path) {
    operations++;
    return path.isEmpty()
        ? Optional.of(root)
        : find(TreePaths.parent(path)).map(parent -> parent.names.get(TreePaths.name(path)));
  }

  private Inode require(String path) throws IOException {
    return find(path).orElseThrow(() -> new NoSuchFileException(path));
  }

  private void create(String path, boolean isFolder) throws IOException {
    beforeChange.run();
    requireSpace();
    Inode created = new Inode(isFolder);
    require(TreePaths.parent(path)).change(names -> names.put(TreePaths.name(path), created));
  }

  private void requireSpace() throws IOException {
    if (full) {
      throw new IOException("No space left on device");
    }
  }

  private void requirePermission(String path) throws IOException {
    if (denied.contains(path)) {
      throw new AccessDeniedException(path);
    }
  }

  @Override
  public Optional<Stat> stat(String path) {
    return find(path)
        .map(inode ->
            new Stat(
                inode.isFolder ? Kind.FOLDER : Kind.FILE,
                inode.data.length,
                inode.modified,
                inode.fingerprint,
                0644,
                inode.number));
  }

  @Override
  public void list(String folder, Visitor visitor) throws IOException {
    for (String name : List.copyOf(require(folder).names.keySet())) {
      visitor.visit(TreePaths.child(folder, name));
    }
  }

  @Override
  public Handle openToRead(String path) throws IOException {
    requirePermission(path);
    return new InodeHandle(require(path));
  }

  @Override
  public Handle openToWrite(String path, int mode) throws IOException {
    if (find(path).isEmpty()) {
      create(path, false);
    }
    return openToRead(path);
  }

  @Override
  public void setModified(String path, long nanos) throws IOException {
    beforeChange.run();
    require(path).modified = nanos;
  }

  @Override
  public void createFolder(String path) throws IOException {
    create(path, true);
  }

  @Override
  public void rename(String from, String to) throws IOException {
    beforeChange.run();
    requirePermission(to);
    Inode moved = require(from);
    Consumer<Map<String, Inode>> unlink = names -> names.remove(TreePaths.name(from));
    Consumer<Map<String, Inode>> link = names -> names.put(TreePaths.name(to), moved);
    if (TreePaths.parent(from).equals(TreePaths.parent(to))) {
      require(TreePaths.parent(to)).change(unlink.andThen(link));
    } else {
      require(TreePaths.parent(to)).change(link);
      require(TreePaths.parent(from)).change(unlink);
    }
  }

  @Override
  public void delete(String path) throws IOException {
    if (find(path).isPresent()) {
      beforeChange.run();
      beforeDelete.accept(path, require(path).content());
      remove(path);
    }
  }

  @Override
  public void requireWritable(String folder) throws IOException {
    requirePermission(folder);
  }

  @Override
  public void syncFolder(String path) throws IOException {
    beforeChange.run();
    require(path).sync();
  }

  @Override
  public Space space() {
    return new Space(1L << 41, spareBytes + reserveBytes, spareBytes);
  }

  @Override
  public Path locate(String path) {
    return Path.of(path);
  }

  @Override
  public void close() {}

  private final class InodeHandle implements Handle {
    private final Inode inode;

    InodeHandle(Inode inode) {
      this.inode = inode;
    }

    @Override
    public Bytes read(long offset, int length) throws IOException {
      if (offset + length > inode.data.length) {
        throw new EOFException();
      }
      readBytes += length;
      return Bytes.copyOf(inode.data, (int) offset, (int) offset + length);
    }

    @Override
    public long size() {
      return inode.data.length;
    }

    @Override
    public void write(long offset, Bytes bytes) throws IOException {
      beforeChange.run();
      if (offset + bytes.size() > size()) {
        requireSpace();
        inode.data = Arrays.copyOf(inode.data, (int) offset + bytes.size());
      }
      bytes.copyTo(inode.data, (int) offset);
      inode.modified = 0;
      inode.dirty = true;
    }

    @Override
    public void truncate(long size) {
      beforeChange.run();
      inode.data = Arrays.copyOf(inode.data, (int) Math.min(size, size()));
      inode.dirty = true;
    }

    @Override
    public void sync() {
      beforeChange.run();
      inode.sync();
    }

    @Override
    public void close() {}
  }
}
