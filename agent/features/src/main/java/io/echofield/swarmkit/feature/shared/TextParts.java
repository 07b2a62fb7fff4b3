package io.echofield.swarmkit.feature.shared;

import io.echofield.swarmkit.api.record.PartChain;
import io.echofield.swarmkit.core.id.Decoded;
import io.echofield.swarmkit.machine.FileText;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.SortedMap;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;

/** Compresses a text and cuts it into the parameters of tasks, and puts it together again. */
final class TextParts {
  /** Maximum number of listed parts: about 10 kB of compressed text. */
  static final int PARTS_MAX = 16;

  /**
   * Layout of parts that are listed in their head task. A parameter value is limited to 512 bytes;
   * the chosen length lets two values and the rest of the task fit into one entry.
   */
  static final PartChain LISTED = new PartChain(List.of("a", "b"), 416, "", PARTS_MAX);

  /** Layout of parts that each point to the next, for about 30 kB of compressed text. */
  static final PartChain CHAINED = new PartChain(List.of("a", "b"), 400, "next", 50);

  /** Maximum decompressed size of the scripts and their names. */
  private static final int CHAINED_BYTES_MAX = 65_536;

  private TextParts() {}

  /** Returns the parameters of each part. There may be more than {@link #PARTS_MAX}. */
  static List<SortedMap<String, String>> split(String text) {
    return LISTED.split(pack(text));
  }

  private static String pack(String text) {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (DeflaterOutputStream out = new DeflaterOutputStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw new IllegalStateException("in-memory compression failed", e);
    }
    return Base64.getUrlEncoder().withoutPadding().encodeToString(packed.toByteArray());
  }

  /** Like {@link #split(String)}, for {@link #CHAINED} parts. */
  static List<SortedMap<String, String>> splitChained(String text) {
    return CHAINED.split(pack(text));
  }

  /** Returns the text. Never unpacks more than {@link SharedText#BYTES_MAX}. */
  static Decoded<String> join(List<SortedMap<String, String>> parts) {
    return unpack(LISTED.join(parts), SharedText.BYTES_MAX, true);
  }

  /** Decodes the text that {@link #splitChained} encoded. */
  static Decoded<String> joinChained(String base64) {
    return unpack(base64, CHAINED_BYTES_MAX, false);
  }

  /**
   * Decodes and decompresses a text. With {@code isFile}, the bytes are decoded like a user-edited
   * file.
   */
  private static Decoded<String> unpack(String base64, int bytesMax, boolean isFile) {
    try (InflaterInputStream in =
        new InflaterInputStream(new ByteArrayInputStream(Base64.getUrlDecoder().decode(base64)))) {
      byte[] bytes = in.readNBytes(bytesMax + 1);
      if (bytes.length > bytesMax) {
        return new Decoded.Rejected<>("the text has more than " + bytesMax + " bytes");
      }
      return new Decoded.Accepted<>(
          isFile ? FileText.readVerbatim(bytes) : new String(bytes, StandardCharsets.UTF_8));
    } catch (IOException | IllegalArgumentException e) {
      return new Decoded.Rejected<>("the text is damaged");
    }
  }
}
