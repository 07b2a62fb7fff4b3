package io.echofield.swarmkit.feature.transfer.model;

import io.echofield.swarmkit.core.id.Bytes;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/** A text as it travels between nodes: UTF-8, compressed by gzip. */
public final class PackedText {
  private PackedText() {}

  public static Bytes of(String text) throws IOException {
    ByteArrayOutputStream packed = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(packed)) {
      out.write(text.getBytes(StandardCharsets.UTF_8));
    }
    return Bytes.copyOf(packed.toByteArray());
  }

  /** Returns the text, cut after {@code bytesMax} bytes. */
  public static String read(InputStream packed, int bytesMax) throws IOException {
    try (InputStream in = new GZIPInputStream(packed)) {
      return new String(in.readNBytes(bytesMax), StandardCharsets.UTF_8);
    }
  }

  public static String read(Bytes packed, int bytesMax) throws IOException {
    return read(new ByteArrayInputStream(packed.toArray()), bytesMax);
  }
}
