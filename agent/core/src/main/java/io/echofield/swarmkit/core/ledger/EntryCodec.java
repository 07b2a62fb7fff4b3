package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.Decoded;

/**
 * Encodes entries as canonical bytes and decodes them. Implemented in {@code wire}. Thread-safe;
 * has no side effects.
 */
public interface EntryCodec {
  /**
   * Creates an entry with its canonical bytes and ID; signs it with {@code signer} if its kind
   * requires that.
   *
   * @throws IllegalArgumentException if the draft breaks a limit of the schema or would exceed
   *     {@link Entry#BYTES_MAX}; the message names the limit
   */
  Entry compose(Draft draft, Signer signer);

  /**
   * Decodes canonical bytes. The result depends only on their syntax, sizes and ranges, not on
   * clocks, rosters or signatures.
   */
  Decoded<Entry> decode(Bytes canonical);
}
