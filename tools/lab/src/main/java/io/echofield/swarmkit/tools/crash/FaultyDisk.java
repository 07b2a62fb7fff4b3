package io.echofield.swarmkit.tools.crash;

import io.echofield.swarmkit.core.text.Texts;
import io.echofield.swarmkit.store.mapdb.disk.Disk;
import io.echofield.swarmkit.store.mapdb.disk.DiskFile;
import io.echofield.swarmkit.store.mapdb.disk.ForwardingDisk;
import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;

/** Uses the real file system, counts the operations and makes chosen ones fail. Not thread-safe. */
final class FaultyDisk extends ForwardingDisk {
  /** How a disk fails. */
  enum Fault {
    /** The n-th operation fails with an I/O error; the next ones work. */
    EIO_ONCE("Input/output error", false, false),
    /** The n-th operation and all after it fail. */
    EIO_FOR_GOOD("Input/output error", true, false),
    /** There is no space from the n-th operation on, until some is freed. */
    NO_SPACE("No space left on device", true, true),
    /** Only the n-th operation fails for lack of space. */
    NO_SPACE_ONCE("No space left on device", false, true),
    /** The n-th operation writes a part, then fails with an I/O error. */
    SHORT_WRITE("Input/output error", false, false);

    private final String message;
    private final boolean permanent;

    /** Whether only operations that need space can fail in this way. */
    private final boolean requiresAllocation;

    Fault(String message, boolean permanent, boolean requiresAllocation) {
      this.message = message;
      this.permanent = permanent;
      this.requiresAllocation = requiresAllocation;
    }

    String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
  }

  private final Fault fault;
  private final long failAt;
  private long operations;

  /** The operations that need space on the disk. */
  private final BitSet allocatingOperations = new BitSet();

  private final BitSet writeOperations = new BitSet();

  private String firstFailure = "";

  /**
   * Creates a disk on which operation number {@code failAt} fails, counting from 1; 0 means no
   * failure.
   */
  FaultyDisk(Fault fault, long failAt) {
    super(Disk.real());
    this.fault = fault;
    this.failAt = failAt;
  }

  /** The number of operations so far. */
  long operations() {
    return operations;
  }

  /** Describes the first failed operation; empty if there was none. */
  String firstFailure() {
    return firstFailure;
  }

  /** Whether the operation with this number can fail in this way. */
  boolean canFail(Fault other, long operation) {
    return (!other.requiresAllocation || allocatingOperations.get((int) operation))
        && (other != Fault.SHORT_WRITE || writeOperations.get((int) operation));
  }

  private boolean shouldFail(String operation, Path file, boolean takesSpace) {
    operations++;
    allocatingOperations.set((int) operations, takesSpace);
    boolean fails =
        failAt > 0
            && (fault.permanent ? operations >= failAt : operations == failAt)
            && (takesSpace || !fault.requiresAllocation);
    if (fails && firstFailure.isEmpty()) {
      firstFailure = Texts.format("operation %d, %s %s", operations, operation, file);
    }
    return fails;
  }

  private void failIfDue(String operation, Path file, boolean takesSpace) throws IOException {
    if (shouldFail(operation, file, takesSpace)) {
      throw new IOException(fault.message);
    }
  }

  @Override
  public DiskFile openToRead(Path file) throws IOException {
    failIfDue("open to read", file, false);
    return new FaultyFile(super.openToRead(file), file);
  }

  @Override
  public DiskFile openToWrite(Path file) throws IOException {
    failIfDue("open to write", file, !super.exists(file));
    return new FaultyFile(super.openToWrite(file), file);
  }

  @Override
  public byte[] read(Path file) throws IOException {
    failIfDue("read", file, false);
    return super.read(file);
  }

  @Override
  public long size(Path file) throws IOException {
    failIfDue("size of", file, false);
    return super.size(file);
  }

  @Override
  public List<Path> list(Path folder, String suffix) throws IOException {
    failIfDue("list", folder, false);
    return super.list(folder, suffix);
  }

  @Override
  public void makeFolder(Path folder) throws IOException {
    failIfDue("make folder", folder, !super.exists(folder));
    super.makeFolder(folder);
  }

  @Override
  public void rename(Path from, Path to) throws IOException {
    failIfDue("rename", from, true);
    super.rename(from, to);
  }

  @Override
  public void delete(Path file) throws IOException {
    failIfDue("delete", file, false);
    super.delete(file);
  }

  @Override
  public void forceFolder(Path folder) throws IOException {
    failIfDue("force folder", folder, false);
    super.forceFolder(folder);
  }

  private final class FaultyFile extends ForwardingFile {
    private final Path path;

    FaultyFile(DiskFile file, Path path) {
      super(file);
      this.path = path;
    }

    @Override
    public long length() throws IOException {
      failIfDue("length of", path, false);
      return super.length();
    }

    @Override
    public void setLength(long bytes) throws IOException {
      failIfDue("set length of", path, false);
      super.setLength(bytes);
    }

    @Override
    public void read(long at, byte[] to, int offset, int bytes) throws IOException {
      failIfDue("read from", path, false);
      super.read(at, to, offset, bytes);
    }

    @Override
    public void write(long at, byte[] from, int offset, int bytes) throws IOException {
      // Overwriting needs no space.
      boolean takesSpace = at + bytes > super.length();
      writeOperations.set((int) operations + 1);
      if (shouldFail("write to", path, takesSpace)) {
        if (fault != Fault.EIO_ONCE && fault != Fault.EIO_FOR_GOOD) {
          super.write(at, from, offset, bytes / 2);
        }
        throw new IOException(fault.message);
      }
      super.write(at, from, offset, bytes);
    }

    @Override
    public void force() throws IOException {
      failIfDue("force", path, false);
      super.force();
    }
  }
}
