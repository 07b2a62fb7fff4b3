package io.echofield.swarmkit.link.drop;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.ledger.SwarmHash;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.FrameCodec;
import io.echofield.swarmkit.core.sync.TailFilter;
import io.echofield.swarmkit.link.Incoming;
import io.echofield.swarmkit.link.drop.FileNames.Batch;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * Reads a peer's folder and tracks the progress in each file. Not thread-safe.
 *
 * <p>The contents are untrusted. Unknown names, links and files above their size limits are
 * refused, each once, and do not keep the other files from being read.
 */
final class PeerFolder {
  /**
   * Maximum number of entries read per folder. A folder normally has 19 retained files and up to
   * 256 batch files. If there are too many batches, the newest are read.
   */
  static final int LIST_FILES_MAX = 1_024;

  /**
   * Age at which a file is considered stable. A younger one may still grow, or change unnoticed on
   * a drive with 2 s timestamp resolution.
   */
  static final long SETTLE_MILLIS = 3_000;

  /** The name under which an error of the folder itself is recorded. */
  private static final String FOLDER_ITSELF = "";

  /** Receives payloads and refused files. */
  interface Sink {
    /** Delivers a payload. Returns false if the node's inbox is full. */
    boolean deliver(Incoming incoming);

    void refuse(String file, String reason);

    /** Reports that a file system call has returned, so the folder is not hung. */
    default void onProgress() {}
  }

  /** The attributes by which a change to a file is detected. */
  private record Stamp(long modifiedMillis, long size, Optional<Object> key) {
    /**
     * Returns the stamp of a retained file. The file key reveals a replacement with the same time
     * and size.
     */
    static Stamp ofRetained(BasicFileAttributes attributes) {
      return new Stamp(
          attributes.lastModifiedTime().toMillis(),
          attributes.size(),
          Optional.ofNullable(attributes.fileKey()));
    }

    /**
     * Returns the stamp of a batch file, which is written once. Omits the file key, which is
     * unstable on some USB drives.
     */
    static Stamp ofBatch(BasicFileAttributes attributes) {
      return new Stamp(
          attributes.lastModifiedTime().toMillis(), attributes.size(), Optional.empty());
    }

    boolean mayChangeUnseen(long nowWallMillis) {
      return Math.abs(nowWallMillis - modifiedMillis) < SETTLE_MILLIS;
    }
  }

  /**
   * How far a file was read.
   *
   * @param acceptedFrames number of its frames that the node accepted
   * @param done whether the file needs no further reading until it changes
   */
  private record Progress(Stamp stamp, int acceptedFrames, boolean done, Optional<String> error) {}

  private static final Stamp NO_STAMP = new Stamp(0, 0, Optional.empty());

  private final Path folder;
  private final NodeId writer;
  private final Sink sink;
  private final LongSupplier wallMillis;

  // In-memory state, only for files that are currently in the folder.
  private final Map<String, Progress> progressByName = new HashMap<>();
  private final Map<RetainedSlot, Bytes> payloadHashBySlot =
      new HashMap<>(); // Hash of the last payload that the node accepted.

  PeerFolder(Path folder, NodeId writer, Sink sink, LongSupplier wallMillis) {
    this.folder = folder;
    this.writer = writer;
    this.sink = sink;
    this.wallMillis = wallMillis;
  }

  /** Marks the beacon and HEAD files as unread, so that they are delivered again. */
  void forgetRetained() {
    forget(slot -> slot.channel() != Channel.TAIL);
  }

  /** Marks the matching tail segments as unread, so that they are delivered again. */
  void forgetTails(TailFilter filter) {
    forget(slot -> slot.channel() == Channel.TAIL && filter.matches(writer, slot.slot()));
  }

  private void forget(Predicate<RetainedSlot> slots) {
    payloadHashBySlot.keySet().removeIf(slots);
    progressByName
        .keySet()
        .removeIf(name -> FileNames.parseRetainedSlot(name).filter(slots).isPresent());
  }

  /**
   * Reads new files.
   *
   * @param retained whether the files existed before the link came up, so they may be stale
   * @return false if the node's inbox is full; call again soon
   */
  boolean read(boolean retained) {
    Set<String> presentNames = new HashSet<>();
    boolean room = true;
    try {
      room = readRetained(presentNames, retained) && readBatches(presentNames, retained);
    } catch (NoSuchFileException e) {
      // The peer has just removed its folder; the next listing will show that.
    } catch (DirectoryIteratorException e) {
      refuse(FOLDER_ITSELF, presentNames, "cannot be listed: " + e.getCause().getMessage());
    } catch (IOException e) {
      refuse(FOLDER_ITSELF, presentNames, "cannot be listed: " + e.getMessage());
    }
    if (room) {
      progressByName.keySet().retainAll(presentNames);
    }
    return room;
  }

  /**
   * Reads this node's own retained files if they changed, to find its last published log position
   * and to detect a duplicate node.
   */
  void readOwn(List<Channel> channels, boolean retained) throws IOException {
    for (Channel channel : channels) {
      RetainedSlot slot = new RetainedSlot(channel, 0);
      Optional<BasicFileAttributes> attributes = attributes(folder.resolve(FileNames.nameOf(slot)));
      if (attributes.filter(BasicFileAttributes::isRegularFile).isPresent()) {
        readRetained(FileNames.nameOf(slot), slot, Stamp.ofRetained(attributes.get()), retained);
      }
    }
  }

  /** Returns the number of refused files that still exist. */
  long refusedFiles() {
    return progressByName.values().stream().filter(each -> each.error().isPresent()).count();
  }

  private boolean readRetained(Set<String> presentNames, boolean retained) throws IOException {
    int entries = 0;
    boolean room = true;
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (++entries > LIST_FILES_MAX) {
          refuse(FOLDER_ITSELF, presentNames, "more than " + LIST_FILES_MAX + " files");
          break;
        }
        if (name.startsWith(FileNames.HIDDEN_PREFIX) || name.equals(FileNames.OUT_FOLDER)) {
          continue;
        }
        Optional<RetainedSlot> slot = FileNames.parseRetainedSlot(name);
        Optional<Stamp> stamp =
            readableAttributes(file, name, presentNames, slot.isPresent()).map(Stamp::ofRetained);
        if (slot.isPresent() && stamp.isPresent() && slot.get().channel() != Channel.HEALTH) {
          room &= readRetained(name, slot.get(), stamp.get(), retained);
        }
      }
    }
    return room;
  }

  private boolean readRetained(String name, RetainedSlot slot, Stamp stamp, boolean retained) {
    Progress before = progressByName.get(name);
    if (before != null && before.done() && before.stamp().equals(stamp)) {
      return true;
    }
    Optional<Bytes> content = readContent(name, stamp, FrameCodec.FRAME_BYTES_MAX);
    if (content.isEmpty()) {
      return true;
    }
    Bytes hash = Bytes.copyOf(SwarmHash.sha256().digest(content.get().toArray()));
    boolean changed = !hash.equals(payloadHashBySlot.get(slot));
    if (changed
        && !sink.deliver(
            new Incoming(slot.channel(), Optional.of(writer), retained, content.get()))) {
      return false;
    }
    payloadHashBySlot.put(slot, hash);
    boolean done = !stamp.mayChangeUnseen(wallMillis.getAsLong());
    progressByName.put(name, new Progress(stamp, 0, done, Optional.empty()));
    return true;
  }

  private boolean readBatches(Set<String> presentNames, boolean retained) throws IOException {
    Path out = folder.resolve(FileNames.OUT_FOLDER);
    if (!Files.isDirectory(out, LinkOption.NOFOLLOW_LINKS)) {
      if (Files.exists(out, LinkOption.NOFOLLOW_LINKS)) {
        refuse(FileNames.OUT_FOLDER, presentNames, "is not a folder");
      }
      return true;
    }
    NavigableMap<Batch, Stamp> batches = new TreeMap<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(out)) {
      for (Path file : files) {
        String name = file.getFileName().toString();
        if (name.startsWith(FileNames.HIDDEN_PREFIX)) {
          continue;
        }
        Optional<Batch> batch = FileNames.parseBatch(name);
        readableAttributes(file, FileNames.OUT_FOLDER + "/" + name, presentNames, batch.isPresent())
            .map(Stamp::ofBatch)
            .ifPresent(stamp -> batches.put(batch.get(), stamp));
        if (batches.size() > LIST_FILES_MAX) {
          batches.pollFirstEntry();
        }
      }
    }
    for (Map.Entry<Batch, Stamp> batch : batches.entrySet()) {
      String name = FileNames.OUT_FOLDER + "/" + FileNames.nameOf(batch.getKey());
      if (!readBatch(name, batch.getValue(), retained)) {
        return false; // Batches are delivered in order, so later files wait too.
      }
    }
    return true;
  }

  private boolean readBatch(String name, Stamp stamp, boolean retained) {
    Progress before = progressByName.get(name);
    boolean same = before != null && before.stamp().equals(stamp);
    if (same && before.done()) {
      return true;
    }
    Optional<Bytes> file = readContent(name, stamp, FrameFile.FILE_BYTES_MAX);
    if (file.isEmpty()) {
      return true;
    }
    FrameFile.Content content = FrameFile.decode(file.get().toArray());
    int acceptedFrames = same ? Math.min(before.acceptedFrames(), content.frames().size()) : 0;
    for (FrameFile.Frame frame :
        content.frames().subList(acceptedFrames, content.frames().size())) {
      if (!sink.deliver(
          new Incoming(frame.channel(), writerOf(frame), retained, frame.payload()))) {
        progressByName.put(name, new Progress(stamp, acceptedFrames, false, Optional.empty()));
        return false;
      }
      acceptedFrames++;
    }
    if (content.error().isPresent() && stamp.mayChangeUnseen(wallMillis.getAsLong())) {
      // Another program may still be copying the file in place.
      progressByName.put(name, new Progress(stamp, acceptedFrames, false, Optional.empty()));
    } else {
      finish(name, stamp, acceptedFrames, content.error());
    }
    return true;
  }

  /**
   * Returns the frame's writer; empty for sync messages, as with MQTT, where the sync topic names
   * no writer.
   */
  private Optional<NodeId> writerOf(FrameFile.Frame frame) {
    return frame.channel() == Channel.SYNC ? Optional.empty() : Optional.of(writer);
  }

  /** Returns a file's attributes, or reports the file as refused if it may not be read. */
  private Optional<BasicFileAttributes> readableAttributes(
      Path file, String name, Set<String> presentNames, boolean legal) throws IOException {
    Optional<BasicFileAttributes> attributes = attributes(file);
    sink.onProgress();
    if (attributes.isEmpty()) {
      return Optional.empty(); // The peer has just removed the file.
    }
    if (legal && attributes.get().isRegularFile()) {
      presentNames.add(name);
      return attributes;
    }
    refuse(name, presentNames, legal ? "is not a regular file" : "has an unrecognised name");
    return Optional.empty();
  }

  /** Returns the content of a file; empty if it is gone, changing or refused. */
  private Optional<Bytes> readContent(String name, Stamp stamp, int bytesMax) {
    if (stamp.size() > bytesMax) {
      finish(name, stamp, 0, Optional.of("is larger than " + bytesMax + " bytes"));
      return Optional.empty();
    }
    byte[] bytes;
    // Do not follow a symbolic link that has replaced the file since the listing.
    try (InputStream in = Files.newInputStream(folder.resolve(name), LinkOption.NOFOLLOW_LINKS)) {
      // One extra byte reveals that the file has grown.
      bytes = in.readNBytes((int) stamp.size() + 1);
    } catch (NoSuchFileException e) {
      return Optional.empty(); // The peer has just removed or replaced the file.
    } catch (IOException e) {
      record(name, new Progress(stamp, 0, false, Optional.of("cannot be read: " + e.getMessage())));
      return Optional.empty();
    }
    if (bytes.length != stamp.size() || stamp.size() == 0) {
      return Optional.empty(); // The file is being written; the next scan will read it again.
    }
    return Optional.of(Bytes.copyOf(bytes));
  }

  private static Optional<BasicFileAttributes> attributes(Path file) throws IOException {
    try {
      return Optional.of(
          Files.readAttributes(file, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  /** Reports a directory entry as refused, only once for as long as it exists. */
  private void refuse(String name, Set<String> presentNames, String reason) {
    presentNames.add(name);
    finish(name, NO_STAMP, 0, Optional.of(reason));
  }

  private void finish(String name, Stamp stamp, int acceptedFrames, Optional<String> error) {
    record(name, new Progress(stamp, acceptedFrames, true, error));
  }

  /** Records the progress in a file, and reports its error unless already reported. */
  private void record(String name, Progress now) {
    Progress before = progressByName.put(name, now);
    boolean known =
        before != null && before.stamp().equals(now.stamp()) && before.error().equals(now.error());
    if (!known) {
      now.error()
          .ifPresent(
              reason -> sink.refuse(name.isEmpty() ? writer.text() : writer + "/" + name, reason));
    }
  }
}
