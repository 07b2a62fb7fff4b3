package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * A short description of a ledger entry, with its author and time.
 *
 * @param plain the text without protocol numbers, if that differs from {@code text}
 */
public record Remark(String time, String author, String kind, String text, Optional<String> plain)
    implements Inlined {
  /** Returns the human-readable text. */
  public String plainText() {
    return plain.orElse(text);
  }
}
