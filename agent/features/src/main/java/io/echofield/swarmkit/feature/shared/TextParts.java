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

  private static final List<String> VALUES = List.of("a", "b");

  private TextParts() {}

  /** Returns the parameters of each part. There may be more than {@link #PARTS_MAX}. */
  static List<SortedMap<String, String>> cut(String text) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException("no file is written", e);
    }
    String letters = Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
    List<SortedMap<String, String>> parts = new ArrayList<>();
    for (int i = 0; i * VALUE_CHARACTERS < letters.length(); i++) {
      if (i % VALUES.size() == 0) {
        parts.add(new TreeMap<>());
      }
      int end = Math.min(letters.length(), (i + 1) * VALUE_CHARACTERS);
      parts
          .get(parts.size() - 1)
          .put(VALUES.get(i % VALUES.size()), letters.substring(i * VALUE_CHARACTERS, end));
    }
    return parts;
  }

  /** Returns the text. Never unpacks more than {@link SharedText#BYTES_MAX}. */
  static Decoded<String> join(List<SortedMap<String, String>> parts) {
    StringBuilder letters = new StringBuilder();
    parts.forEach(part -> VALUES.forEach(name -> letters.append(part.getOrDefault(name, ""))));
    try (InflaterInputStream in =
        new InflaterInputStream(
            new ByteArrayInputStream(Base64.getUrlDecoder().decode(letters.toString())))) {
      byte[] bytes = in.readNBytes(SharedText.BYTES_MAX + 1);
      return bytes.length > SharedText.BYTES_MAX
          ? new Decoded.Rejected<>("the text has more than " + SharedText.BYTES_MAX + " bytes")
          : new Decoded.Accepted<>(FileText.decode(bytes));
    } catch (IOException | IllegalArgumentException e) {
      return new Decoded.Rejected<>("the text is damaged");
    }
  }
}
