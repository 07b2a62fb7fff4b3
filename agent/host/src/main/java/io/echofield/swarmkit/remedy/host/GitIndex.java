package io.echofield.swarmkit.remedy.host;

import java.io.BufferedInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;

/**
 * Reads which files git tracks in a working tree.
 *
 * <p>Source: gitformat-index(5). Versions 2 and 3 with SHA-1 hold plain paths; a compressed, split
 * or SHA-256 index is refused.
 */
final class GitIndex {
  static final String FOLDER = ".git";
  private static final String GITDIR_PREFIX = "gitdir: ";
  private static final int SIGNATURE = 0x44495243; // "DIRC" in ASCII.
  private static final int SPLIT_EXTENSION =
      0x6c696e6b; // "link" in ASCII: the split index extension.
  private static final int HEADER_BYTES = 12;
  private static final int HASH_BYTES = 20;
  private static final int STAT_BYTES = 40;
  private static final int EXTENDED_FLAG = 0x4000;
  private static final int NAME_MAX = 0xFFF;

  private final Path tree;
  private final Path index;
  private long position = HEADER_BYTES;

  private GitIndex(Path tree, Path index) {
    this.tree = tree;
    this.index = index;
  }

  /**
   * Maps each folder with tracked files, at or below {@code folder}, to its first tracked file.
   * Ignores placeholders such as {@code .gitkeep}.
   *
   * @param tree the root of the working tree; its {@code .git} is a folder, or a file that points
   *     to one
   * @throws IOException if the index cannot be read or understood
   */
  static Map<Path, String> firstTrackedFileByFolder(Path tree, Path folder) throws IOException {
    Path git = tree.resolve(FOLDER);
    if (Files.isRegularFile(git)) {
      String link = Files.readString(git).strip();
      if (!link.startsWith(GITDIR_PREFIX)) {
        throw new IOException(git + " names no folder");
      }
      git = tree.resolve(link.substring(GITDIR_PREFIX.length()));
    }
    Path index = git.resolve("index");
    return Files.notExists(index, LinkOption.NOFOLLOW_LINKS)
        ? Map.of()
        : new GitIndex(tree, index).read(tree.relativize(folder) + "/");
  }

  private Map<Path, String> read(String prefix) throws IOException {
    Map<Path, String> folders = new HashMap<>();
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(index)))) {
      int signature = in.readInt();
      int version = in.readInt();
      if (signature != SIGNATURE || version < 2 || version > 3) {
        throw new IOException(index + " has an unknown format");
      }
      for (int left = in.readInt(); left > 0; left--) {
        String name = readEntryName(in);
        int slash = name.lastIndexOf('/');
        if (name.startsWith(prefix) && !name.startsWith(FOLDER, slash + 1)) {
          folders.putIfAbsent(tree.resolve(name.substring(0, slash)), name.substring(slash + 1));
        }
      }
      refuseSplit(in);
    }
    return folders;
  }

  private String readEntryName(DataInputStream in) throws IOException {
    in.skipNBytes(STAT_BYTES + HASH_BYTES);
    int flags = in.readUnsignedShort();
    int bytes = STAT_BYTES + HASH_BYTES + Short.BYTES;
    if ((flags & EXTENDED_FLAG) != 0) {
      in.readShort();
      bytes += Short.BYTES;
    }
    ByteArrayOutputStream name = new ByteArrayOutputStream();
    for (int next = in.readUnsignedByte(); next != 0; next = in.readUnsignedByte()) {
      name.write(next);
    }
    if ((flags & NAME_MAX) != Math.min(name.size(), NAME_MAX)) {
      throw new IOException(index + " has longer hashes, or is damaged");
    }
    bytes += name.size();
    int padding = Long.BYTES - bytes % Long.BYTES;
    in.skipNBytes(padding - 1L); // The name's terminating NUL was the first padding byte.
    position += bytes + padding;
    return name.toString(StandardCharsets.UTF_8);
  }

  /** Fails if the index has the split index extension, which moves entries to another file. */
  private void refuseSplit(DataInputStream in) throws IOException {
    long end = Files.size(index) - HASH_BYTES;
    while (position < end) {
      int extension = in.readInt();
      long bytes = Integer.toUnsignedLong(in.readInt());
      if (extension == SPLIT_EXTENSION) {
        throw new IOException(index + " is split");
      }
      in.skipNBytes(bytes);
      position += 2 * Integer.BYTES + bytes;
    }
  }
}
