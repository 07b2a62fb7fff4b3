package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * A record in the ledger.
 *
 * @param authorName the name of its author
 * @param number the version number; 0 if the type is not versioned
 * @param subject what the record is about; empty for types declared with {@link
 *     RecordType#released}
 */
public record StoredRecord<T>(
    TaskKey key,
    Author author,
    String authorName,
    HybridTime time,
    long number,
    String subject,
    T value)
    implements RecordVersion {}
