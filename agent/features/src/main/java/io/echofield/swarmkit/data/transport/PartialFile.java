package io.echofield.swarmkit.data.transport;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.link.LinkThread;
import io.echofield.swarmkit.wire.BulkCrypto;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.attribute.FileTime;
import java.security.MessageDigest;
import java.util.Optional;

/**
 * A file being received, under a temporary name next to its destination. The file itself records
 * the progress: leading pieces with valid hashes are kept. A power failure loses at most the pieces
 * that arrived within one second, and the incomplete one. Not thread-safe.
 */
public final class PartialFile implements Closeable {
  /**
   * Minimum time between two syncs. One for each piece would limit a fast link to the disk's
   * latency.
   */
  private static final long SYNC_INTERVAL_MILLIS = 1_000;

  // Set at construction.
  private final FileTree folder;
  private final String partName;
  private final String name;
  private final Manifest manifest;
  private final int mode;
  private final MessageDigest pieceDigest;

  /** The existing destination file while it may be identical; after that, the temporary file. */
  private FileTree.Handle file;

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
  public PartialFile(FileTree folder, String partName, String name, Manifest manifest, int mode)
      throws IOException {
    this.mode = mode;
    this.folder = folder;
    this.partName = partName;
    this.name = name;
    this.manifest = manifest;
    this.pieceDigest = BulkCrypto.sha256(manifest.size());
    try {
      Optional<FileTree.Handle> existing = openExisting();
      usingExisting = existing.isPresent();
      file = usingExisting ? existing.get() : folder.openDraft(partName, name, mode);
    } catch (IOException e) {
      folder.close();
      throw e;
    }
  }

  /** Opens the destination file if it is readable and has the expected size. */
  private Optional<FileTree.Handle> openExisting() throws IOException {
    try {
      return folder
              .stat(name)
              .filter(old -> old.isFile() && old.size() == manifest.size())
              .isPresent()
          ? Optional.of(folder.openToRead(name))
          : Optional.empty();
    } catch (AccessDeniedException e) {
      return Optional.empty();
    }
  }

  /** Verifies the next piece on disk, and returns whether verification is complete. */
  boolean check() throws IOException {
    if (checked) {
      return true;
    } else if (!isComplete() && manifest.hasValidPiece(file, verifiedBytes)) {
      verifiedBytes = manifest.pieceEnd(verifiedBytes);
    } else if (usingExisting && (!isComplete() || file.size() != manifest.size())) {
      file.close();
      file = folder.openDraft(partName, name, mode);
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
  public boolean isUnchanged() {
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
      file.write(written, slice);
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
      file.sync();
      lastSyncMillis = LinkThread.monoMillis();
      requireRoom();
    }
  }

  private void requireRoom() throws IOException {
    folder.requireRoom(manifest.size(), manifest.size() - verifiedBytes);
  }

  public void setModified(FileTime time) throws IOException {
    folder.setModifiedMillis(usingExisting ? name : partName, time.toMillis());
  }

  /** Moves the complete file to its final name, and returns when it is durable. */
  public void publish() throws IOException {
    if (usingExisting) {
      // Another program, or a process that was killed here, may have synced neither content nor
      // name.
      file.sync();
      folder.delete(partName);
    } else {
      remark = folder.finishDraft(partName, name, mode);
      file.sync();
      folder.rename(partName, name);
    }
    folder.syncFolder("");
  }

  /**
   * Returns a suffix for the result that names the users who lost access in {@link #publish};
   * usually empty.
   */
  public String remark() {
    return remark;
  }

  @Override
  public void close() throws IOException {
    try (folder) {
      file.close();
    }
  }
}
