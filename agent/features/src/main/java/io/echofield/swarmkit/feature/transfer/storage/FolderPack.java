package io.echofield.swarmkit.feature.transfer.storage;

import com.fasterxml.jackson.jr.ob.JSON;
import io.echofield.swarmkit.api.JsonRecords;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.data.io.Manifest;
import io.echofield.swarmkit.feature.transfer.model.PackedText;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.PatternSyntaxException;

/**
 * The index of a pack: the listings and files of a folder in one transfer, so that a carrier brings
 * them with its first return (Y-31). The reader requests what is missing one by one.
 *
 * @param patterns one glob pattern for each level below the folder; none for all files
 */
public record FolderPack(
    String folder,
    List<String> patterns,
    List<Listing> listings,
    List<Content> files,
    List<Unreadable> errors) {
  private static final int INDEX_BYTES_MAX = 16 << 20;

  public record Listing(String path, FolderContents contents) {}

  /** Where a file is in the pack, with the permission bits of its source. */
  public record Content(String path, long offset, long size, int mode) {}

  public record Unreadable(String path, String reason) {}

  /** The machine has ignored the parameter {@code pack}, as releases below 0.4.0 do. */
  public static final class NoPackException extends IOException {
    private static final long serialVersionUID = 1;
  }

  /** Returns the value of the parameter {@code pack}. */
  public static String parameter(List<String> patterns) {
    return patterns.equals(List.of("*")) ? "/" : "/" + String.join("/", patterns);
  }

  static List<String> patternsIn(String parameter) {
    return parameter.length() <= 1 ? List.of() : List.of(parameter.substring(1).split("/", -1));
  }

  /** Whether the first of these patterns, if there is any, selects a name. */
  public static boolean selects(List<String> patterns, String name) {
    try {
      return patterns.isEmpty()
          || name.equals(patterns.getFirst())
          || FileSystems.getDefault()
              .getPathMatcher("glob:" + patterns.getFirst())
              .matches(Path.of(name));
    } catch (PatternSyntaxException e) {
      return false; // As in a shell, an invalid pattern matches only itself.
    }
  }

  /** Returns the first bytes of a pack. No fetched file has the ID of its own task there. */
  static Bytes header(String task) {
    return Bytes.copyOf(("echofield pack " + task + "\n").getBytes(StandardCharsets.US_ASCII));
  }

  /** Returns the last bytes of a pack: this index, and its length. */
  Bytes trailer() throws IOException {
    Bytes index = PackedText.of(JSON.std.asString(JsonRecords.write(this)));
    return index.concat(
        Bytes.copyOf(ByteBuffer.allocate(Integer.BYTES).putInt(index.size()).array()));
  }

  /** Whether what a task has fetched is a pack. */
  public static boolean isPack(String task, long size, Manifest.Content content)
      throws IOException {
    Bytes header = header(task);
    return size >= header.size() + Integer.BYTES && content.read(0, header.size()).equals(header);
  }

  /**
   * Reads the answer to a task that has asked for a pack.
   *
   * @throws NoPackException if the machine has answered with something else
   */
  public static FolderPack read(String task, long size, Manifest.Content content)
      throws IOException {
    if (!isPack(task, size, content)) {
      throw new NoPackException();
    }
    long end = size - Integer.BYTES;
    int length = ByteBuffer.wrap(content.read(end, Integer.BYTES).toArray()).getInt();
    FolderPack pack = parse(content, end - length, length);
    if (pack.files.stream()
        .anyMatch(file -> file.offset < 0 || file.size < 0 || file.size > end - file.offset)) {
      throw new IOException("a file lies outside the pack");
    }
    return pack;
  }

  private static FolderPack parse(Manifest.Content content, long offset, long length)
      throws IOException {
    if (offset < 0 || length < 0 || length > INDEX_BYTES_MAX) {
      throw new IOException("its index has an invalid length");
    }
    return JsonRecords.read(
        FolderPack.class,
        JSON.std.mapFrom(PackedText.read(content.read(offset, (int) length), INDEX_BYTES_MAX)));
  }
}
