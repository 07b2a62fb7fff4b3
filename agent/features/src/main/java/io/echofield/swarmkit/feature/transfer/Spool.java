package io.echofield.swarmkit.feature.transfer;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.echofield.swarmkit.core.id.BoundedMap;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.order.CommandInput;
import io.echofield.swarmkit.core.order.TransferKind;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.data.io.OpenFolder;
import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.security.PrivateText;
import io.echofield.swarmkit.store.FolderSync;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The node's spool folder. It holds copies of outgoing files, named by file ID, and fetched files,
 * named by task. The folder exists only while it contains files. Thread-safe.
 */
final class Spool {
  static final String FOLDER = "transfers";

  /**
   * Maximum size of a file that is copied before sending, so that changes to the original cannot
   * fail the fetch.
   */
  static final int SNAPSHOT_BYTES_MAX = 16 << 20;

  /** How long the copy of a sent file is kept for a retry. */
  private static final long PUT_RETENTION_MILLIS = TimeUnit.DAYS.toMillis(1);

  /** How long a fetched file is kept for its operator to collect. */
  private static final long FETCHED_RETENTION_MILLIS = TimeUnit.DAYS.toMillis(7);

  /** The name of a fetched file that is complete. */
  static final String FETCHED_NAME_PATTERN = "[0-9a-f]{32}-[0-9]+";

  private static final String MARKER_SUFFIX = ".put";
  private static final String HASHES_SUFFIX = ".hashes";
  private static final String UPLOAD_PREFIX = "upload-";
  private static final Pattern TASK_FILE_NAME = Pattern.compile("([0-9a-f]{32})[.-].*");
  private static final Pattern COPY_FILE_NAME = Pattern.compile("[0-9a-f]{64}");
  private static final int UPLOADS_MAX = 16;

  private final Path folder;

  /**
   * Uploads in progress, by the name that the command chose. The oldest is evicted. Guarded by
   * this.
   */
  @GuardedBy("this")
  private final Map<String, Manifest.Builder> uploads = BoundedMap.fifo(UPLOADS_MAX);

  Spool(Path dataDir) {
    this.folder = dataDir.resolve(FOLDER);
  }

  synchronized OpenFolder open() throws IOException {
    PrivateText.ensureFolder(folder);
    return OpenFolder.at(folder);
  }

  static String partName(Transfer transfer) {
    return transfer.task().id() + ".part";
  }

  /** Returns the path at which a completed fetch is stored. */
  Path fetchedPath(Transfer transfer) {
    if (transfer.isInput()) {
      return input(transfer.task().id(), CommandInput.of(transfer.task()).orElseThrow());
    }
    return folder.resolve(
        transfer.task().id() + "-" + transfer.attempt() + (transfer.isText() ? ".gz" : ""));
  }

  /**
   * Records that a carrier has brought a file or text, with its {@link TransferTexts#summary}. The
   * task ends only after the next journey, and the operator may take the file before.
   */
  void recordArrival(Transfer fetch, String summary) throws IOException {
    PrivateText.write(arrivalPath(fetch), summary);
  }

  Optional<String> arrival(Transfer fetch) throws IOException {
    return Files.exists(arrivalPath(fetch))
        ? Optional.of(Files.readString(arrivalPath(fetch)))
        : Optional.empty();
  }

  /** Returns when a carrier brought a fetch whose machine has not completed the task. */
  Optional<Long> arrivalMillis(Transfer fetch) {
    return mayAwaitReceipt(fetch)
        ? Optional.of(arrivalPath(fetch).toFile().lastModified()).filter(millis -> millis > 0)
        : Optional.empty();
  }

  /**
   * Whether a file records an arrival that the ledger does not show, because the task is open or
   * has expired.
   */
  private boolean isOnlyProofOfArrival(Path file, Transfer fetch) {
    return mayAwaitReceipt(fetch) && file.equals(arrivalPath(fetch));
  }

  private static boolean mayAwaitReceipt(Transfer transfer) {
    TaskStatus status = transfer.task().status();
    return transfer.kind() != TransferKind.PUT
        && (status == TaskStatus.RUNNING || status == TaskStatus.FAILED);
  }

  private Path arrivalPath(Transfer fetch) {
    return Path.of(fetchedPath(fetch) + ".arrived");
  }

  Path input(TaskId command, CommandInput input) {
    return folder.resolve(command + "-" + input.file().hex() + ".input");
  }

  /**
   * Records the path of a task's partial file, so that it can be found even after the task is
   * deleted from the ledger.
   */
  synchronized void recordPartialPath(Transfer transfer, String part) throws IOException {
    try (OpenFolder directory = open();
        FileChannel mark = directory.write(transfer.task().id() + MARKER_SUFFIX)) {
      OpenFolder.writeAt(mark, 0, Bytes.copyOf(part.getBytes(StandardCharsets.UTF_8)));
      mark.force(true);
      FolderSync.force(folder);
    }
  }

  Optional<String> partialPath(TaskId task) throws IOException {
    Path mark = folder.resolve(task + MARKER_SUFFIX);
    return Optional.of(
            Files.exists(mark) ? new String(Files.readAllBytes(mark), StandardCharsets.UTF_8) : "")
        .filter(part -> part.endsWith("/.echofield-" + task.key() + ".part"));
  }

  /** Returns the path of the file snapshot that this node sends for a fetch. */
  Path snapshotPath(Transfer transfer) {
    return folder.resolve(transfer.task().id() + "-" + transfer.attempt() + ".copy");
  }

  /**
   * Creates an empty {@link #snapshotPath}; throws if the disk has no room for {@code size} bytes.
   */
  synchronized FileChannel createSnapshot(Transfer transfer, long size) throws IOException {
    try (OpenFolder directory = open()) {
      // A snapshot is optional, so unlike a fetched log it may never use the disk's reserved space.
      OpenFolder.requireSpace(folder, SNAPSHOT_BYTES_MAX, size);
      return directory.write(snapshotPath(transfer).getFileName().toString()).truncate(0);
    }
  }

  /**
   * Appends the next chunk of a file that a command uploads.
   *
   * @param needed the IDs of the files that open put tasks still need
   * @return the file's ID, once it is complete
   */
  synchronized Optional<Bytes> upload(
      String name, long size, long offset, Bytes bytes, Set<Bytes> needed) throws IOException {
    Path part = folder.resolve(UPLOAD_PREFIX + name);
    if (offset == 0) {
      beginUpload(name, size, needed);
    }
    Manifest.Builder builder = uploads.get(name);
    if (builder == null || builder.offset() != offset || bytes.size() > builder.remaining()) {
      throw new IOException("the copy was interrupted; run the command again");
    }
    try (OpenFolder directory = open();
        FileChannel file = directory.write(UPLOAD_PREFIX + name)) {
      OpenFolder.requireSpace(folder, size, builder.remaining());
      OpenFolder.writeAt(file, offset, bytes);
      builder.add(bytes);
      if (builder.remaining() > 0) {
        return Optional.empty();
      }
      file.force(true);
      Manifest manifest = uploads.remove(name).build();
      try (FileChannel hashes = directory.write(manifest.id().hex() + HASHES_SUFFIX)) {
        OpenFolder.writeAt(hashes, 0, manifest.hashes());
        hashes.force(true);
      }
      directory.rename(UPLOAD_PREFIX + name, manifest.id().hex());
      return Optional.of(manifest.id());
    } catch (IOException e) {
      uploads.remove(name);
      Files.deleteIfExists(part);
      throw e;
    }
  }

  @GuardedBy("this")
  private void beginUpload(String name, long size, Set<Bytes> needed) throws IOException {
    PrivateText.ensureFolder(folder);
    try {
      OpenFolder.requireSpace(folder, size, size);
    } catch (IOException e) {
      // Free some space, but keep copies from the last minute, whose tasks may be about to be
      // added.
      dropUnneeded(needed, TimeUnit.MINUTES.toMillis(1));
    }
    uploads.put(name, new Manifest.Builder(size));
  }

  /** Returns the path of a file's spooled copy. */
  Path copyPath(Bytes file) {
    return folder.resolve(file.hex());
  }

  /** Returns the manifest of a spooled copy; empty if the copy no longer exists. */
  Optional<Manifest> manifest(Bytes file) {
    try {
      Bytes hashes = Bytes.copyOf(Files.readAllBytes(folder.resolve(file.hex() + HASHES_SUFFIX)));
      return Optional.of(new Manifest(Files.size(copyPath(file)), hashes))
          .filter(manifest -> manifest.id().equals(file));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** Returns the tasks that have files here. */
  Set<TaskId> tasks() throws IOException {
    return FolderListing.orEmpty(folder).stream()
        .map(file -> TASK_FILE_NAME.matcher(file.getFileName().toString()))
        .filter(Matcher::matches)
        .map(name -> new TaskId(Bytes.ofHex(name.group(1))))
        .collect(Collectors.toSet());
  }

  /** Deletes the files of a task, except a fetched file that its operator may still collect. */
  void drop(TaskId task, Optional<Transfer> known) throws IOException {
    for (Path file : FolderListing.orEmpty(folder)) {
      String name = file.getFileName().toString();
      boolean awaited = known.isEmpty() || file.equals(fetchedPath(known.get()));
      if (name.startsWith(task.toString())
          && known.filter(fetch -> isOnlyProofOfArrival(file, fetch)).isEmpty()
          && !(name.matches(FETCHED_NAME_PATTERN)
              && awaited
              && !isOlder(file, FETCHED_RETENTION_MILLIS))) {
        Files.deleteIfExists(file);
      }
    }
  }

  /** Deletes the copies that no task has needed for a day, and the folder if nothing is left. */
  synchronized void cleanUp(Set<Bytes> needed) throws IOException {
    dropUnneeded(needed, PUT_RETENTION_MILLIS);
    if (uploads.isEmpty() && FolderListing.orEmpty(folder).isEmpty()) {
      Files.deleteIfExists(folder);
    }
  }

  /** Restarts the retention period of a copy. */
  void touch(Bytes file) {
    boolean unused = copyPath(file).toFile().setLastModified(System.currentTimeMillis());
  }

  @GuardedBy("this")
  private void dropUnneeded(Set<Bytes> needed, long millis) throws IOException {
    for (Path file : FolderListing.orEmpty(folder)) {
      String name = file.getFileName().toString();
      if (COPY_FILE_NAME.matcher(name).matches()) {
        if (!needed.contains(Bytes.ofHex(name)) && isOlder(file, millis)) {
          Files.deleteIfExists(folder.resolve(name + HASHES_SUFFIX));
          Files.delete(file);
        }
      } else if (name.startsWith(UPLOAD_PREFIX) && isOlder(file, TimeUnit.MINUTES.toMillis(10))) {
        uploads.remove(name.substring(UPLOAD_PREFIX.length()));
        Files.delete(file);
      } else if (name.endsWith(HASHES_SUFFIX)
          && Files.notExists(folder.resolve(name.replace(HASHES_SUFFIX, "")))) {
        Files.deleteIfExists(file); // A crash left these hashes without their file.
      }
    }
  }

  boolean exists() {
    return Files.exists(folder);
  }

  /**
   * Whether a file's time differs from now by more than {@code millis} in either direction. A file
   * dated in the future would otherwise stay for years.
   */
  private static boolean isOlder(Path file, long millis) {
    return Math.abs(System.currentTimeMillis() - file.toFile().lastModified()) > millis;
  }
}
