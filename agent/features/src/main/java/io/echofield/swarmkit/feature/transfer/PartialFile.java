package io.echofield.swarmkit.feature.transfer;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.data.io.FileAccess;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.link.LinkThread;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;

/**
 * A file being received, under a temporary name next to its destination. The file itself records
 * the progress: leading pieces with valid hashes are kept. A power failure loses at most the pieces
 * that arrived within one second, and the incomplete one. Not thread-safe.
 */
final class PartialFile implements Closeable {
  /**
   * Minimum time between two syncs. One for each piece would limit a fast link to the disk's
   * latency.
   */
  private static final long SYNC_INTERVAL_MILLIS = 1_000;

  // Set at construction.
  private final OpenFolder folder;
  private final String partName;
  private final String name;
  private final Manifest manifest;
  private final int mode;
  private final MessageDigest pieceDigest = SwarmHash.sha256();

  /** The existing destination file while it may be identical; after that, the temporary file. */
  private FileChannel file;

  private boolean usingExisting;
  private boolean checked;

  /** The end of the verified pieces. */
  private long verifiedBytes;

  private long written;
  private long lastSyncMillis = LinkThread.monoMillis();
  private String remark = "";

  /**
   * Opens the file and takes ownership of {@code folder}, closing it on failure. {@code mode} is
   * the source file's mode.
   */
  PartialFile(OpenFolder folder, String partName, String name, Manifest manifest, int mode)
      throws IOException {
    this.mode = mode;
    this.folder = folder;
    this.partName = partName;
    this.name = name;
    this.manifest = manifest;
    try {
      usingExisting =
          folder.attributes(name).filter(old -> old.size() == manifest.size()).isPresent()
              && Files.isReadable(folder.path().resolve(name));
      file = usingExisting ? folder.read(name) : FileAccess.open(folder, partName, name, mode);
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  /** Verifies the next piece on disk, and returns whether verification is complete. */
  boolean check() throws IOException {
    if (checked) {
      return true;
    } else if (!isComplete() && manifest.hasValidPiece(file, verifiedBytes)) {
      verifiedBytes = manifest.pieceEnd(verifiedBytes);
    } else if (usingExisting && !isComplete()) {
      file.close();
      file = FileAccess.open(folder, partName, name, mode);
      usingExisting = false;
      verifiedBytes = 0;
    } else {
      if (!usingExisting) {
        file.truncate(verifiedBytes);
      }
      requireRoom();
      checked = true;
    }
    written = verifiedBytes;
    return checked;
  }

  /** Returns the number of bytes received so far. */
  long written() {
    return written;
  }

  boolean isComplete() {
    return verifiedBytes == manifest.size();
  }

  /** Whether an identical file already existed at the destination. */
  boolean isUnchanged() {
    return usingExisting;
  }

  /**
   * Appends bytes. If they complete a piece with the wrong hash, drops that piece and returns
   * false.
   */
  boolean append(Bytes bytes) throws IOException {
    for (int at = 0; at < bytes.size() && !isComplete(); ) {
      long end = manifest.pieceEnd(verifiedBytes);
      Bytes slice = bytes.slice(at, (int) Math.min(bytes.size(), at + end - written));
      OpenFolder.writeAt(file, written, slice);
      slice.into(pieceDigest);
      at += slice.size();
      written += slice.size();
      if (written == end) {
        if (!manifest.matches(verifiedBytes, pieceDigest.digest())) {
          written = verifiedBytes;
          return false;
        }
        verifiedBytes = end;
        syncIfDue();
      }
    }
    return true;
  }

  private void syncIfDue() throws IOException {
    if (LinkThread.monoMillis() - lastSyncMillis >= SYNC_INTERVAL_MILLIS) {
      file.force(false);
      lastSyncMillis = LinkThread.monoMillis();
      requireRoom();
    }
  }

  private void requireRoom() throws IOException {
    OpenFolder.requireSpace(folder.path(), manifest.size(), manifest.size() - verifiedBytes);
  }

  void setModified(FileTime time) throws IOException {
    FileAccess.setModified(folder.view(usingExisting ? name : partName), time);
  }

  /** Moves the complete file to its final name. */
  void publish() throws IOException {
    if (usingExisting) {
      folder.delete(partName);
    } else {
      remark = FileAccess.finish(folder, partName, name, mode);
      file.force(true);
      folder.rename(partName, name);
    }
  }

  /**
   * Returns a suffix for the task result that names the users who lost access in {@link #publish};
   * usually empty.
   */
  String remark() {
    return remark;
  }

  @Override
  public void close() throws IOException {
    try (folder) {
      file.close();
    }
  }
}
