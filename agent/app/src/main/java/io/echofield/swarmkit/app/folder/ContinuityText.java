package io.echofield.swarmkit.app.folder;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.NodeId;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityBreak;
import io.echofield.swarmkit.security.PrivateText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * The text of the file {@code continuity}: one line per value, {@code name value}, and a CRC-32 of
 * all earlier lines at the end, which reveals damage. Has no side effects.
 *
 * <pre>
 * echofield continuity 1
 * author 4e7f00c2d1e4
 * nonce 5f0c3a9be1d20c44
 * session 17
 * epoch 5eed0001
 * seq 133
 * file 1310722
 * folder 1310721
 * written 1795420800000
 * path /var/lib/echofield/node-a
 * host node-a.local
 * node node-a
 * machine product 3a7f00c2d1e4b596
 * break restored 1795420800000 the store and ... were saved at different times
 * crc 0badcafe
 * </pre>
 *
 * <p>{@code file}, {@code folder} and {@code written} are omitted on file systems without stable
 * inode numbers or times. {@code machine} appears once for each machine identifier, and {@code
 * break} only after a continuity break.
 *
 * @param file the inode number of the continuity file; empty if it is not stable
 * @param folder the inode number of the data folder
 * @param writtenMillis when the file was written, in epoch milliseconds by this machine's clock
 * @param path the absolute path of the data folder, with control characters replaced
 * @param host the host name when the folder was created; empty if unknown
 * @param node the node's most recent name; empty if an earlier version wrote the file
 */
public record ContinuityText(
    Continuity record,
    Optional<String> file,
    Optional<String> folder,
    Optional<Long> writtenMillis,
    String path,
    Optional<String> host,
    Optional<NodeId> node,
    MachineIdentity machine) {
  /** Maximum file size. A larger file is treated as damaged. */
  public static final int BYTES_MAX = 16_384;

  private static final String HEADER = "echofield continuity 1";
  private static final String CRC_PREFIX = "crc ";
  private static final Pattern NUMBER = Pattern.compile("0|[1-9][0-9]{0,18}");

  public String render() {
    StringBuilder text = new StringBuilder(HEADER).append('\n');
    appendLine(text, "author", record.author().toString());
    appendLine(text, "nonce", HexFormat.of().toHexDigits(record.nonce()));
    appendLine(text, "session", Long.toString(record.session()));
    appendLine(text, "epoch", HexFormat.of().toHexDigits((int) record.epoch()));
    appendLine(text, "seq", Long.toString(record.ownSeq()));
    file.ifPresent(number -> appendLine(text, "file", number));
    folder.ifPresent(number -> appendLine(text, "folder", number));
    writtenMillis.ifPresent(at -> appendLine(text, "written", Long.toString(at)));
    appendLine(text, "path", path);
    host.ifPresent(name -> appendLine(text, "host", name));
    node.ifPresent(name -> appendLine(text, "node", name.text()));
    machine.hashes().forEach((name, hash) -> appendLine(text, "machine", name + " " + hash));
    record
        .lastBreak()
        .ifPresent(b ->
            appendLine(
                text, "break", b.kind().word() + " " + b.sinceWallMillis() + " " + b.detail()));
    return text + CRC_PREFIX + crc(text.toString()) + "\n";
  }

  /**
   * Parses the file's text. Returns empty if the text is damaged, or in a form that this version
   * does not know.
   */
  public static Optional<ContinuityText> parse(String text) {
    int end = text.lastIndexOf(CRC_PREFIX);
    if (end < 0
        || !text.startsWith(HEADER + "\n")
        || !text.substring(end).equals(CRC_PREFIX + crc(text.substring(0, end)) + "\n")) {
      return Optional.empty();
    }
    try {
      return Optional.of(parseLines(text.substring(HEADER.length() + 1, end).lines().toList()));
    } catch (IllegalArgumentException e) {
      return Optional.empty(); // The text is intact, but was written by a later release.
    }
  }

  /** Reads the file of a data folder; empty if it is missing, damaged or cannot be read. */
  public static Optional<ContinuityText> readFrom(Path dataDir) {
    try {
      return parse(PrivateText.read(new NodeFolders(dataDir).continuity(), BYTES_MAX));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static ContinuityText parseLines(List<String> lines) {
    SortedMap<String, String> values = new TreeMap<>();
    SortedMap<String, String> machineHashes = new TreeMap<>();
    for (String line : lines) {
      List<String> pair = splitWords(line, 2);
      String name = pair.get(0);
      String value = pair.get(1);
      if (name.equals("machine")) {
        List<String> words = splitWords(value, 2);
        machineHashes.put(words.get(0), words.get(1));
      } else {
        values.put(name, value);
      }
    }
    Continuity record =
        new Continuity(
            new Author(Bytes.ofHex(requireValue(values, "author"))),
            HexFormat.fromHexDigitsToLong(requireValue(values, "nonce")),
            parseNumber(requireValue(values, "session")),
            HexFormat.fromHexDigitsToLong(requireValue(values, "epoch")),
            parseNumber(requireValue(values, "seq")),
            Optional.ofNullable(values.get("break")).map(ContinuityText::parseBreak));
    return new ContinuityText(
        record,
        Optional.ofNullable(values.get("file")),
        Optional.ofNullable(values.get("folder")),
        Optional.ofNullable(values.get("written")).map(ContinuityText::parseNumber),
        requireValue(values, "path"),
        Optional.ofNullable(values.get("host")),
        Optional.ofNullable(values.get("node")).map(NodeId::new),
        new MachineIdentity(machineHashes));
  }

  private static ContinuityBreak parseBreak(String value) {
    List<String> words = splitWords(value, 3);
    for (ContinuityBreak.Kind kind : ContinuityBreak.Kind.values()) {
      if (kind.word().equals(words.get(0))) {
        return new ContinuityBreak(kind, parseNumber(words.get(1)), words.get(2));
      }
    }
    throw new IllegalArgumentException("unknown kind of break");
  }

  /**
   * Splits text at spaces into exactly {@code count} parts; the last one contains the remainder.
   */
  private static List<String> splitWords(String text, int count) {
    List<String> words = List.of(text.split(" ", count));
    if (words.size() < count) {
      throw new IllegalArgumentException("too few words");
    }
    return words;
  }

  private static String requireValue(Map<String, String> values, String name) {
    return Optional.ofNullable(values.get(name))
        .orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
  }

  private static long parseNumber(String digits) {
    if (!NUMBER.matcher(digits).matches()) {
      throw new IllegalArgumentException("not a number");
    }
    return Long.parseLong(digits);
  }

  private static void appendLine(StringBuilder text, String name, String value) {
    text.append(name).append(' ').append(value).append('\n');
  }

  private static String crc(String text) {
    CRC32 crc = new CRC32();
    crc.update(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((int) crc.getValue());
  }
}
