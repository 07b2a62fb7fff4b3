package io.echofield.swarmkit.api.record;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.time.HybridTime;

/**
 * A record in the ledger.
 *
 * @param by the name of its author
 * @param number 0 if its type has no numbers
 * @param subject empty for the released types
 */
public record StoredRecord<T>(
    TaskKey key, Author author, String by, HybridTime time, long number, String subject, T value)
    implements RecordVersion {}
