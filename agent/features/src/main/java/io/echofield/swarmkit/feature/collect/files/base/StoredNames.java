package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Maps a station's paths to the receiver's. A name that the disk refuses gets a substitute with a
 * hash of the original, as in {@code 08_15_00_1a2b3c4d.wav}. Used for one piece; not thread-safe.
 *
 * <p>Neither the type of a file system nor its error codes show what it refuses, so an unusual name
 * is tried out in the inbox.
 */
final class StoredNames {
  /** Names that every disk takes, unless they are devices. eCryptfs has the limit of 143 bytes. */
  private static final Pattern PORTABLE = Pattern.compile("[ -~&&[^\"*:<>?\\\\|]]{1,143}(?<![. ])");

  private static final Pattern DEVICE =
      Pattern.compile("(?is)(con|prn|aux|nul|com\\d|lpt\\d)(\\..*)?");
  private static final Pattern NOT_ON_WINDOWS = Pattern.compile("[\"*:<>?\\\\|\\p{Cc}]");
  private static final Pattern NOT_PLAIN = Pattern.compile("[^\\w-]");
  private static final Pattern LETTER_OR_DIGIT = Pattern.compile("\\p{Alnum}");
  private static final Pattern TRAILING = Pattern.compile("[. ]+\\z");

  /** Leaves room for the hash, the extension and a version's suffix within 143 bytes. */
  private static final int STEM_BYTES_MAX = 90;

  private final FileTree tree;
  private final SourceInbox inbox;
  private final Map<String, Boolean> acceptedBySample = new HashMap<>();

  StoredNames(FileTree tree, SourceInbox inbox) {
    this.tree = tree;
    this.inbox = inbox;
  }

  /** Returns where a file of the source is stored. */
  String destination(String sourcePath) throws IOException {
    if (sourcePath.isEmpty()) {
      return inbox.destinationFolder();
    }
    String folder = destination(TreePaths.parent(sourcePath));
    return TreePaths.child(folder, choose(folder, TreePaths.name(sourcePath)));
  }

  private String choose(String folder, String name) throws IOException {
    if (PORTABLE.matcher(name).matches() && !DEVICE.matcher(name).matches()) {
      return name;
    }
    List<String> choices =
        List.of(name, substitute(name, NOT_ON_WINDOWS), substitute(name, NOT_PLAIN));
    for (String choice : choices) {
      // FAT ignores trailing dots, and would find another file.
      if (!TRAILING.matcher(choice).find() && exists(tree, TreePaths.child(folder, choice))) {
        return choice;
      }
    }
    for (String choice : choices) {
      if (isAccepted(choice)) {
        return choice;
      }
    }
    // The name is not the cause, and storing the file will show what is.
    return name;
  }

  /** Returns a short name that stands for a long one. */
  static String shorten(String name) {
    return substitute(name, NOT_ON_WINDOWS);
  }

  private static String substitute(String name, Pattern refused) {
    String stem = refused.matcher(VersionNames.withoutExtension(name)).replaceAll("_");
    return Utf8.clip(stem, STEM_BYTES_MAX)
        + "_"
        + HexFormat.of().toHexDigits((int) HintLog.keyOf(name))
        + VersionNames.extension(name);
  }

  private boolean isAccepted(String name) throws IOException {
    // One sample stands for a whole series of names, and is never a file of the inbox.
    String sample =
        inbox.path(
            DEVICE.matcher(name).matches() ? name : LETTER_OR_DIGIT.matcher(name).replaceAll("x"));
    if (!acceptedBySample.containsKey(sample)) {
      boolean created = create(sample);
      String trimmed = TRAILING.matcher(sample).replaceFirst("");
      boolean aliased = !trimmed.equals(sample) && !trimmed.endsWith("/") && exists(tree, trimmed);
      if (created) {
        tree.delete(sample);
      }
      acceptedBySample.put(sample, created && (!aliased || exists(tree, trimmed)));
    }
    return acceptedBySample.get(sample);
  }

  private boolean create(String path) {
    try {
      if (tree.stat(path).isEmpty()) {
        tree.openToWrite(path, FileTree.PRIVATE).close();
      }
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  /** Whether a path exists. Some disks answer with an error for a name that they refuse. */
  static boolean exists(FileTree tree, String path) {
    try {
      return tree.stat(path).isPresent();
    } catch (IOException e) {
      return false;
    }
  }
}
