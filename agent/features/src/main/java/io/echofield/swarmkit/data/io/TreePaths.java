package io.echofield.swarmkit.data.io;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.stream.Stream;

/** Operations on the relative paths of a {@link FileTree}. */
public final class TreePaths {
  public static final int BYTES_MAX = 1_024;
  public static final int DEPTH_MAX = 32;
  private static final int NAME_BYTES_MAX = 255;

  private TreePaths() {}

  public static String parent(String path) {
    return path.substring(0, Math.max(0, path.lastIndexOf('/')));
  }

  public static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  public static String child(String folder, String name) {
    return folder.isEmpty() ? name : folder + "/" + name;
  }

  /** Whether a piece may name this path: it is within the limits, and cannot leave its folder. */
  public static boolean isLegal(String path) {
    String[] names = path.split("/", -1);
    return path.getBytes(UTF_8).length <= BYTES_MAX
        && names.length <= DEPTH_MAX
        && Stream.of(names).allMatch(TreePaths::isLegalName);
  }

  /** Java replaces bytes that are not UTF-8 with U+FFFD, and cannot open such a name. */
  private static boolean isLegalName(String name) {
    return !name.isEmpty()
        && !name.startsWith(".")
        && name.getBytes(UTF_8).length <= NAME_BYTES_MAX
        && name.chars().noneMatch(c -> c == 0 || c == 0xfffd);
  }
}
