package io.echofield.swarmkit.app.membership.keys;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoding;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.EntryCodec;
import io.echofield.swarmkit.security.KeyException;
import io.echofield.swarmkit.security.PrivateFiles;
import io.echofield.swarmkit.store.Crc;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/**
 * The roster with which a node starts: {@code roster.bin} in the keys folder, entries signed by the
 * authority.
 *
 * <p>Format, big-endian: 8 bytes {@code EFROSTR1}, a 32-bit count, for each entry a 32-bit length
 * and its canonical bytes, and the CRC-32C of everything before. Later rosters arrive as entries of
 * the ledger, and so does one that is too long for this file. The base adds them to the file. The
 * head of a retention floor may follow.
 */
public final class RosterFile {
  public static final String NAME = "roster.bin";

  /** Maximum number of entries in the file, enforced when writing and reading. */
  public static final int ENTRIES_MAX = 4_096;

  private static final byte[] MAGIC = "EFROSTR1".getBytes(StandardCharsets.US_ASCII);
  private static final int OVERHEAD_BYTES = MAGIC.length + Integer.BYTES + Integer.BYTES;
  private static final int FILE_BYTES_MAX =
      OVERHEAD_BYTES + ENTRIES_MAX * (Integer.BYTES + Entry.BYTES_MAX);

  private RosterFile() {}

  /**
   * Returns the entries in order; none if there is no file. Does not check signatures.
   *
   * @throws KeyException if the file is accessible to other users, damaged or unreadable
   */
  public static List<Entry> load(Path keysFolder, EntryCodec codec) throws KeyException {
    Path file = keysFolder.resolve(NAME);
    Optional<Bytes> content = PrivateFiles.read(file, FILE_BYTES_MAX);
    if (content.isEmpty()) {
      return List.of();
    }
    return decode(file, content.get(), codec);
  }

  /** Like {@link #load}, but checks only the file's format and checksum. */
  public static List<Bytes> readUndecoded(Path keysFolder) throws KeyException {
    Path file = keysFolder.resolve(NAME);
    Optional<Bytes> content = PrivateFiles.read(file, FILE_BYTES_MAX);
    return content.isEmpty() ? List.of() : split(file, content.get().toArray());
  }

  /** Encodes entries as one line of text: the file format in base64. */
  public static String text(List<Entry> entries) throws KeyException {
    return Base64.getEncoder().encodeToString(encode(entries).toArray());
  }

  /**
   * Parses the result of {@link #text}; {@code file} names the source in error messages.
   *
   * @throws KeyException if the text is damaged
   */
  public static List<Entry> parse(Path file, String text, EntryCodec codec) throws KeyException {
    try {
      return decode(file, Bytes.copyOf(Base64.getDecoder().decode(text)), codec);
    } catch (IllegalArgumentException e) {
      throw new KeyException(file + ": damaged: copy it again", e);
    }
  }

  /** Decodes the content of a roster file; {@code file} names the source in error messages. */
  static List<Entry> decode(Path file, Bytes content, EntryCodec codec) throws KeyException {
    List<Entry> entries = new ArrayList<>();
    for (Bytes canonical : split(file, content.toArray())) {
      String which = "entry " + (entries.size() + 1) + ": ";
      entries.add(
          Decoding.orThrow(codec.decode(canonical), why -> damagedFileError(file, which + why)));
    }
    return entries;
  }

  public static void write(Path keysFolder, List<Entry> entries) throws KeyException {
    PrivateFiles.write(keysFolder.resolve(NAME), encode(entries));
  }

  /** Encodes the content of a file. */
  static Bytes encode(List<Entry> entries) throws KeyException {
    if (entries.size() > ENTRIES_MAX) {
      throw new KeyException(
          "a roster can have at most " + ENTRIES_MAX + " items but this one has " + entries.size());
    }
    int bytes = OVERHEAD_BYTES;
    for (Entry entry : entries) {
      bytes += Integer.BYTES + entry.canonical().size();
    }
    ByteBuffer buffer = ByteBuffer.allocate(bytes).put(MAGIC).putInt(entries.size());
    for (Entry entry : entries) {
      buffer.putInt(entry.canonical().size()).put(entry.canonical().toArray());
    }
    buffer.putInt(Crc.of(buffer.array(), 0, buffer.position()));
    return Bytes.copyOf(buffer.array());
  }

  private static List<Bytes> split(Path file, byte[] content) throws KeyException {
    int end = content.length - Integer.BYTES;
    if (content.length < OVERHEAD_BYTES) {
      throw damagedFileError(file, "too short");
    }
    if (ByteBuffer.wrap(content).getInt(end) != Crc.of(content, 0, end)) {
      throw damagedFileError(file, "its checksum is wrong");
    }
    ByteBuffer buffer = ByteBuffer.wrap(content, 0, end);
    byte[] magic = new byte[MAGIC.length];
    buffer.get(magic);
    if (!Bytes.copyOf(magic).equals(Bytes.copyOf(MAGIC))) {
      throw damagedFileError(file, "not a roster of this version");
    }
    int count = buffer.getInt();
    List<Bytes> parts = new ArrayList<>();
    while (buffer.remaining() >= Integer.BYTES) {
      int length = buffer.getInt();
      if (length < 0 || length > buffer.remaining()) {
        throw damagedFileError(file, "invalid entry length");
      }
      int from = buffer.position();
      parts.add(Bytes.copyOf(content, from, from + length));
      buffer.position(from + length);
    }
    if (buffer.hasRemaining() || parts.size() != count) {
      throw damagedFileError(file, "expected " + count + " entries but found " + parts.size());
    }
    return parts;
  }

  private static KeyException damagedFileError(Path file, String reason) {
    return new KeyException(file + " is damaged (" + reason + "): copy it again from another node");
  }
}
