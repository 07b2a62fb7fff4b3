package io.echofield.swarmkit.feature.transfer.answers;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/**
 * The answer of {@code file.read}: one piece of a fetched file.
 *
 * @param size the size of the whole file
 * @param bytes the piece, in Base64; empty if it is in {@code raw}
 * @param raw the piece as an ISO 8859-1 string, if the caller has asked for {@link #BINARY}
 */
public record FileRead(long size, String bytes, Optional<String> raw) {
  /** The flag that asks for the piece as the HTTP body. */
  public static final String BINARY = "binary";

  static FileRead of(long size, byte[] piece, boolean binary) {
    return binary
        ? new FileRead(size, "", Optional.of(new String(piece, StandardCharsets.ISO_8859_1)))
        : new FileRead(size, Base64.getEncoder().encodeToString(piece), Optional.empty());
  }

  public byte[] piece() {
    return raw.map(text -> text.getBytes(StandardCharsets.ISO_8859_1))
        .orElseGet(() -> Base64.getDecoder().decode(bytes));
  }
}
