package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The text format of key files: lines {@code name: value}; the first one names the kind and its
 * version.
 *
 * <p>Empty lines and lines that begin with {@code #} are skipped. Each expected name must occur
 * exactly once, unless it is optional, and no others may occur. Error messages name file and line
 * but never a value: it may be a secret.
 */
final class KeyText {
  /** Maximum size of a key file. A larger one is rejected without being read. */
  static final int FILE_BYTES_MAX = 4_096;

  /** The format version, which is the same for all kinds of key file. */
  private static final String VERSION = "1";

  private final Path file;
  private final Map<String, String> values;

  private KeyText(Path file, Map<String, String> values) {
    this.file = file;
    this.values = values;
  }

  /** Formats a file: its first line, then the given lines, each made by {@link #line}. */
  static String format(String kind, String... lines) {
    return line(kind, VERSION) + String.join("", lines);
  }

  static String line(String name, String value) {
    return name + ": " + value + "\n";
  }

  /** Writes a file that only this user can read, and replaces any earlier one. */
  static void write(Path file, String text) throws KeyException {
    PrivateFiles.write(file, Bytes.copyOf(text.getBytes(StandardCharsets.UTF_8)));
  }

  /**
   * Reads and parses a file, if it exists.
   *
   * @throws KeyException if the file is malformed, unreadable or accessible to other users
   */
  static Optional<KeyText> read(Path file, String kind, List<String> names, String... optional)
      throws KeyException {
    Optional<String> text = PrivateFiles.readText(file, FILE_BYTES_MAX);
    return text.isEmpty()
        ? Optional.empty()
        : Optional.of(parse(file, text.get(), kind, names, optional));
  }

  /**
   * Parses the text of a file.
   *
   * @param names the lines expected after the first one
   * @param optional names of lines that may be missing
   * @throws KeyException if the text is malformed; the message names the file and line
   */
  static KeyText parse(Path file, String text, String kind, List<String> names, String... optional)
      throws KeyException {
    String[] lines = text.split("\n", -1);
    String first = kind + ": " + VERSION;
    if (!lines[0].strip().equals(first)) {
      throw new KeyException(
          file + ":1: damaged or from another version: the first line must be \"" + first + "\"");
    }
    Map<String, String> values = new TreeMap<>();
    for (int i = 1; i < lines.length; i++) {
      String line = lines[i].strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int colon = line.indexOf(':');
      String name = colon < 0 ? "" : line.substring(0, colon).strip();
      if (!names.contains(name) && !List.of(optional).contains(name)) {
        throw new KeyException(
            file + ":" + (i + 1) + ": damaged: expected \"name: value\" with one of " + names);
      }
      if (values.put(name, line.substring(colon + 1).strip()) != null) {
        throw new KeyException(file + ":" + (i + 1) + ": " + name + " appears twice");
      }
    }
    for (String name : names) {
      if (!values.containsKey(name)) {
        throw new KeyException(file + ": damaged: " + name + " is missing");
      }
    }
    return new KeyText(file, values);
  }

  String text(String name) {
    return values.get(name);
  }

  /** Returns an optional value. */
  Optional<String> optional(String name) {
    return Optional.ofNullable(values.get(name));
  }

  /** Returns a value as bytes of exactly this length. */
  Bytes hex(String name, int bytes) throws KeyException {
    try {
      Bytes value = Bytes.ofHex(values.get(name));
      if (value.size() == bytes) {
        return value;
      }
    } catch (IllegalArgumentException e) {
      throw new KeyException(file + ": damaged: " + name + " is not hex", e);
    }
    throw new KeyException(file + ": damaged: " + name + " must have " + 2 * bytes + " hex digits");
  }
}
