package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.delivery.SourceKey;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.data.transport.PieceTransport;
import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import io.echofield.swarmkit.wire.collect.FileSegment;
import io.echofield.swarmkit.wire.collect.StreamPosition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The receiver's hidden folder for one source, with its position and the data that is still
 * arriving. Not thread-safe.
 *
 * <p>The inbox is on the same disk as the collected files, so restoring or replacing that disk also
 * resets the position. The position is stored as the name of an empty folder, so it survives jobs
 * that move all files away.
 */
public final class SourceInbox {
  private static final String LATE = "late-";
  private static final String FOUND = "found-";
  private static final Pattern MARKER = Pattern.compile("stored-([0-9]{1,18})-([0-9a-f]{64})");

  private final FileTree tree;
  private final String station;
  private final String source;
  private final String folder;

  public SourceInbox(FileTree tree, String station, String source) {
    this.tree = tree;
    this.station = station;
    this.source = source;
    this.folder = workFolder(station) + "/" + source;
  }

  /** Returns the parent of all inboxes of a station. */
  static String workFolder(String station) {
    return SourceKey.INBOXES + "/" + station;
  }

  /** Whether a path is a downloaded piece. Only the unpacked files count towards the quota. */
  static boolean isDownload(String path) {
    return path.startsWith(SourceKey.INBOXES)
        && path.chars().filter(c -> c == '/').count() > 2
        && TreePaths.name(path).startsWith(PieceTransport.PIECE_FILE);
  }

  /** Returns the path of a file in this inbox. */
  String path(String name) {
    return folder + "/" + name;
  }

  /** Returns where the files of the source are finally stored. */
  String destinationFolder() {
    return station + "/" + source;
  }

  /** Durably creates the inbox if it is missing, and returns its absolute path. */
  public Path create(StationQuota quota) throws IOException {
    for (String path : List.of(SourceKey.INBOXES, workFolder(station), folder)) {
      if (tree.stat(path).isEmpty()) {
        quota.chargeFile(0);
        tree.createFolder(path);
        tree.syncFolder(TreePaths.parent(path));
      }
    }
    return tree.locate(folder);
  }

  /**
   * Returns the stream position. Restoring a backup over the folder can leave several position
   * markers, in which case the earliest applies.
   */
  public StreamPosition position() throws IOException {
    return markers().stream()
        .min(Comparator.comparingLong(StreamPosition::getNumber))
        .orElse(StreamPosition.getDefaultInstance());
  }

  void sync() throws IOException {
    if (tree.stat(folder).isPresent()) {
      tree.syncFolder(folder);
    }
  }

  FailureMarkers failures() {
    return new FailureMarkers(tree, folder);
  }

  ArrivalCatalogue catalogue() {
    return new ArrivalCatalogue(tree, folder);
  }

  /** Durably replaces the position. */
  public void advanceTo(StreamPosition next) throws IOException {
    List<StreamPosition> old = markers();
    for (int i = 1; i < old.size(); i++) {
      tree.delete(markerPath(old.get(i)));
    }
    if (old.isEmpty()) {
      // A killed process may have made the inbox without syncing it.
      tree.createFolders(folder);
      tree.createFolder(markerPath(next));
    } else {
      tree.rename(markerPath(old.getFirst()), markerPath(next));
    }
    tree.syncFolder(folder);
  }

  /** Whether this is the latest file that {@link LostFileFinder} has found. */
  boolean hasFoundMarker(long hash) throws IOException {
    return tree.stat(foundMarker(hash)).isPresent();
  }

  /** Like the position, the marker is an empty folder. */
  void setFoundMarker(long hash) throws IOException {
    deleteStartingWith(FOUND);
    tree.createFolder(foundMarker(hash));
    tree.syncFolder(folder);
  }

  private String foundMarker(long hash) {
    return path(FOUND + Long.toHexString(hash));
  }

  /** Deletes all data that has not arrived completely, and all hints. The position stays. */
  void deletePartialData() throws IOException {
    for (String path : tree.entries(folder)) {
      if (tree.stat(path).filter(FileTree.Stat::isFile).isPresent()) {
        tree.delete(path);
      }
    }
  }

  /** Deletes the piece whose download over a link was interrupted. No carrier continues that. */
  void deleteDownload() throws IOException {
    tree.delete(path(PieceTransport.PART_FILE));
  }

  /** Deletes the pieces and files that have arrived only in part. The hints stay. */
  void deleteIncompleteFiles() throws IOException {
    deleteDownload();
    tree.delete(partialPath());
    deleteLatePartials();
  }

  /** Returns where the segments of a file that needs several pieces are joined. */
  String partialPath() {
    return path("file.part");
  }

  /** Returns where the late segments of a version are joined. */
  String latePartialPath(FileSegment version) {
    return path(
        LATE
            + Long.toHexString(PieceFormat.hashPrefix(version.getHash()))
            + "-"
            + version.getBase()
            + ".part");
  }

  /** Frees the room of a file whose late segments have not all come. */
  void deleteLatePartials() throws IOException {
    deleteStartingWith(LATE);
  }

  private void deleteStartingWith(String prefix) throws IOException {
    for (String path : tree.entries(folder)) {
      if (TreePaths.name(path).startsWith(prefix)) {
        tree.delete(path);
      }
    }
  }

  /** Returns where a file is written before it gets its name. */
  String draftPath() {
    return path("draft.part");
  }

  /** Throws if no file at all can be stored for this source. */
  void requireWritable() throws IOException {
    tree.requireCreatable(destinationFolder());
  }

  private List<StreamPosition> markers() throws IOException {
    return tree.entries(folder).stream()
        .map(path -> MARKER.matcher(TreePaths.name(path)))
        .filter(Matcher::matches)
        .map(name ->
            StreamPosition.newBuilder()
                .setNumber(Long.parseLong(name.group(1)))
                .setPiece(ProtoBytes.proto(Bytes.ofHex(name.group(2))))
                .build())
        .toList();
  }

  private String markerPath(StreamPosition position) {
    return path(
        "stored-" + position.getNumber() + "-" + ProtoBytes.bytes(position.getPiece()).hex());
  }
}
