package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.core.id.Utf8;
import io.echofield.swarmkit.data.io.FileTree;
import io.echofield.swarmkit.data.io.TreePaths;
import java.io.IOException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The names of older versions: {@code a.jpg} becomes {@code a~20270115-093000.jpg}. */
final class VersionNames {
  private static final DateTimeFormatter SUFFIX =
      DateTimeFormatter.ofPattern("'~'uuuuMMdd-HHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Pattern EXTENSION = Pattern.compile("\\.\\w{1,8}\\z");
  private static final Pattern VERSION = Pattern.compile("(?s)(.+)~\\d{8}-\\d{6}(?:-\\d+)?");

  /** Length to which a name is cut, so that a suffix and the extension still fit into 255 bytes. */
  private static final int STEM_BYTES_MAX = 215;

  private VersionNames() {}

  /** Returns the extension with its dot, or an empty string. */
  static String extension(String path) {
    Matcher extension = EXTENSION.matcher(path);
    return extension.find() ? extension.group() : "";
  }

  static String withoutExtension(String path) {
    return path.substring(0, path.length() - extension(path).length());
  }

  /** Returns the path of a version. Those of the same second are numbered from 1. */
  static String of(String path, long modifiedNanos, int number) {
    return stem(path)
        + SUFFIX.format(Instant.ofEpochSecond(0, modifiedNanos))
        + (number == 1 ? "" : "-" + number)
        + extension(path);
  }

  /** Returns the first path for a version that is not taken. */
  static String free(FileTree tree, String path, long modifiedNanos) throws IOException {
    int number = 1;
    while (tree.stat(of(path, modifiedNanos, number)).isPresent()) {
      number++;
    }
    return of(path, modifiedNanos, number);
  }

  /** Returns what the paths of all older versions of a file have in common. */
  static String family(String path) {
    return stem(path) + extension(path);
  }

  /** Returns the family of an older version; empty for any other path. */
  static Optional<String> familyOfVersion(String path) {
    return Optional.of(VERSION.matcher(withoutExtension(path)))
        .filter(Matcher::matches)
        .map(version -> version.group(1) + extension(path));
  }

  private static String stem(String path) {
    return TreePaths.child(
        TreePaths.parent(path), Utf8.clip(withoutExtension(TreePaths.name(path)), STEM_BYTES_MAX));
  }
}
