package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.machine.FileText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Compresses a text and cuts it into the parameters of tasks, and puts it together again. */
final class TextParts {
  /** Some 10 kB of compressed text. */
  static final int PARTS_MAX = 16;

  /** A value may have 512 bytes. Two of this length and the rest of a task fit into an entry. */
  private static final int VALUE_CHARACTERS = 416;

  /** Some 30 kB of a compressed text whose parts name each other. */
  static final int CHAINED_PARTS_MAX = 50;

  /** The parameter of a chained part with the key of the next one. */
  static final String NEXT = "next";

  /** Leaves room for {@link #NEXT}. */
  private static final int CHAINED_VALUE_CHARACTERS = 400;

  /** The scripts and their names. */
  private static final int CHAINED_BYTES_MAX = 65_536;

  private static final List<String> VALUES = List.of("a", "b");

  private TextParts() {}

  /** Returns the parameters of each part. There may be more than {@link #PARTS_MAX}. */
  static List<SortedMap<String, String>> cut(String text) {
    return cut(text, VALUE_CHARACTERS);
  }

  private static List<SortedMap<String, String>> cut(String text, int valueCharacters) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException("no file is written", e);
    }
    String letters = Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
    List<SortedMap<String, String>> parts = new ArrayList<>();
    for (int i = 0; i * valueCharacters < letters.length(); i++) {
      if (i % VALUES.size() == 0) {
        parts.add(new TreeMap<>());
      }
      int end = Math.min(letters.length(), (i + 1) * valueCharacters);
      parts
          .get(parts.size() - 1)
          .put(VALUES.get(i % VALUES.size()), letters.substring(i * valueCharacters, end));
    }
    return parts;
  }

  /** Like {@link #cut(String)}, for parts that get {@link #NEXT}; none for an empty text. */
  static List<SortedMap<String, String>> cutChained(String text) {
    return text.isEmpty() ? List.of() : cut(text, CHAINED_VALUE_CHARACTERS);
  }

  /** Returns the text. Never unpacks more than {@link SharedText#BYTES_MAX}. */
  static Decoded<String> join(List<SortedMap<String, String>> parts) {
    try {
      return new Decoded.Accepted<>(FileText.decode(unpack(parts, SharedText.BYTES_MAX)));
    } catch (IOException e) {
      return rejected(e);
    }
  }

  /** Returns the text of {@link #cutChained}. */
  static Decoded<String> joinChained(List<SortedMap<String, String>> parts) {
    try {
      return new Decoded.Accepted<>(
          parts.isEmpty()
              ? ""
              : new String(unpack(parts, CHAINED_BYTES_MAX), StandardCharsets.UTF_8));
    } catch (IOException e) {
      return rejected(e);
    }
  }

  private static Decoded<String> rejected(IOException e) {
    return new Decoded.Rejected<>(e instanceof TooLong ? e.getMessage() : "the text is damaged");
  }

  private static byte[] unpack(List<SortedMap<String, String>> parts, int bytesMax)
      throws IOException {
    StringBuilder letters = new StringBuilder();
    parts.forEach(part -> VALUES.forEach(name -> letters.append(part.getOrDefault(name, ""))));
    try (InflaterInputStream in =
        new InflaterInputStream(
            new ByteArrayInputStream(Base64.getUrlDecoder().decode(letters.toString())))) {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        throw new TooLong(bytesMax);
      }
      return bytes;
    } catch (IllegalArgumentException e) {
      throw new IOException(e);
    }
  }

  private static final class TooLong extends IOException {
    private static final long serialVersionUID = 1L;

    TooLong(int bytesMax) {
      super("the text has more than " + bytesMax + " bytes");
    }
  }
}
