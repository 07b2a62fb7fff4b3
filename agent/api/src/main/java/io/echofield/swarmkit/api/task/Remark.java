package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * Who wrote an entry of the ledger and when, and what it says in a few words.
 *
 * @param plain the text without numbers of the protocol, if that differs
 */
public record Remark(String time, String author, String kind, String text, Optional<String> plain)
    implements Inlined {
  /** Returns the text for people. */
  public String plainText() {
    return plain.orElse(text);
  }
}
