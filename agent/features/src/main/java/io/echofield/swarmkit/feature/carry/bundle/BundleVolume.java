package io.echofield.swarmkit.feature.carry.bundle;

import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.wire.BundleKey;
import io.echofield.swarmkit.wire.BundleManifest;
import io.echofield.swarmkit.wire.BundleWriter;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Optional;

/**
 * Writes one file. It has a hidden name until all of it is on the medium, so that a visible file is
 * always complete, even if the medium is removed. Not thread-safe.
 */
final class BundleVolume implements AutoCloseable {
  /** Number of bytes after which entries are signed; enough to fill one record. */
  private static final int SIGN_INTERVAL_BYTES = 56_000;

  /**
   * Data is forced to the medium after this many bytes. The system accepts data faster than a slow
   * USB drive, and closing the file would take minutes.
   */
  private static final long SYNC_INTERVAL_BYTES = 16L * 1024 * 1024;

  private static final int BUFFER_BYTES = 1 << 16;

  private final Path file;
  private final AtomicFile atomicFile;
  private final OutputStream out;
  private final BundleWriter bundle;
  private long syncedBytes;
  private int unsignedBytes;

  BundleVolume(Path file, BundleAuthor author, BundleManifest manifest) throws IOException {
    Optional<BundleKey> key = author.key().get();
    this.file = file.toAbsolutePath();
    this.atomicFile = new AtomicFile(temporaryPath(this.file));
    this.out = new BufferedOutputStream(atomicFile.out(), BUFFER_BYTES);
    try {
      this.bundle =
          new BundleWriter(out, author.hash(), author.swarm(), author.signer(), manifest, key);
    } catch (IOException e) {
      close();
      throw e;
    }
  }

  /** Returns the name of an unfinished file. */
  static Path temporaryPath(Path file) {
    return file.resolveSibling("." + file.getFileName() + ".tmp");
  }

  BundleWriter bundle() {
    return bundle;
  }

  void add(Entry entry) throws IOException {
    bundle.writeEntry(entry);
    unsignedBytes += entry.canonical().size();
    if (unsignedBytes >= SIGN_INTERVAL_BYTES) {
      bundle.checkpoint();
      unsignedBytes = 0;
    }
    if (bundle.bytesWritten() - syncedBytes >= SYNC_INTERVAL_BYTES) {
      out.flush();
      atomicFile.sync();
      syncedBytes = bundle.bytesWritten();
    }
  }

  /** Returns the minimum size of the file. */
  long bytes() {
    return bundle.bytesWritten() + unsignedBytes;
  }

  /**
   * Completes the file and renames it to its final name. Blocks until both changes are durable.
   *
   * @param more whether another file follows
   * @return the size of the file
   */
  long finish(boolean more) throws IOException {
    bundle.end(more);
    out.flush();
    atomicFile.commit(file);
    return bundle.bytesWritten();
  }

  /** Removes the file if it is unfinished. */
  @Override
  public void close() throws IOException {
    atomicFile.close();
  }
}
