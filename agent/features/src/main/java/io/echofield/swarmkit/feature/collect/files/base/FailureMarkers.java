package io.echofield.swarmkit.feature.collect.files.base;

import com.google.protobuf.ByteString;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.ProtoBytes;
import io.echofield.swarmkit.data.io.TreePaths;
import io.echofield.swarmkit.feature.collect.files.KnownFailures;
import io.echofield.swarmkit.wire.collect.PieceFailure;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Records the fixed pieces that the receiver has moved past without storing them whole. Like the
 * position, each record is the name of an empty folder in the source's inbox: if it were lost, a
 * station would delete a file that has not arrived. Not thread-safe.
 */
final class FailureMarkers {
  private static final Pattern NAME =
      Pattern.compile(
          "(missed|refused)-([0-9]{1,18})-([0-9]{1,18})-((?:[\\w-]{4})*(?:[\\w-]{2,3})?)");

  private final FileTree tree;
  private final String folder;

  FailureMarkers(FileTree tree, String folder) {
    this.tree = tree;
    this.folder = folder;
  }

  /** Returns the failures by ascending first piece. */
  List<PieceFailure> all() throws IOException {
    List<PieceFailure> found = new ArrayList<>();
    if (tree.stat(folder).isPresent()) {
      tree.list(folder, path -> parse(TreePaths.name(path)).ifPresent(found::add));
    }
    found.sort(Comparator.comparingLong(PieceFailure::getFirst));
    return found;
  }

  private static Optional<PieceFailure> parse(String name) {
    return Optional.of(NAME.matcher(name))
        .filter(Matcher::matches)
        .map(parts ->
            PieceFailure.newBuilder()
                .setRefused(parts.group(1).equals("refused"))
                .setFirst(Long.parseLong(parts.group(2)))
                .setLast(Long.parseLong(parts.group(3)))
                .setSegments(ByteString.copyFrom(Base64.getUrlDecoder().decode(parts.group(4))))
                .build());
  }

  /** Durably adds a failure. */
  void add(PieceFailure failure) throws IOException {
    if (tree.stat(path(failure)).isEmpty()) {
      tree.createFolder(path(failure));
    }
    tree.syncFolder(folder);
  }

  /**
   * Joins the failures that the source has seen into one. They cannot be forgotten, because the
   * station may be restored from a backup.
   */
  void joinThrough(long number, KnownFailures known) throws IOException {
    List<PieceFailure> seen =
        all().stream()
            .filter(failure -> failure.getLast() <= number)
            .takeWhile(known::contains)
            .toList();
    if (seen.size() > 1) {
      PieceFailure joined =
          PieceFailure.newBuilder()
              .setFirst(seen.getFirst().getFirst())
              .setLast(seen.stream().mapToLong(PieceFailure::getLast).max().orElseThrow())
              .build();
      add(joined);
      for (PieceFailure failure : seen) {
        if (!failure.equals(joined)) {
          tree.delete(path(failure));
        }
      }
    }
  }

  private String path(PieceFailure failure) {
    return folder
        + (failure.getRefused() ? "/refused-" : "/missed-")
        + failure.getFirst()
        + "-"
        + failure.getLast()
        + "-"
        + ProtoBytes.bytes(failure.getSegments()).base64Url();
  }
}
