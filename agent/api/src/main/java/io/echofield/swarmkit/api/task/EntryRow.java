package io.echofield.swarmkit.api.task;

import io.echofield.swarmkit.api.JsonRecords.Inlined;
import java.util.Optional;

/**
 * An entry of the ledger, in a task's history or in an outbox.
 *
 * @param entry a prefix of the entry's ID
 * @param proven whether the entry's signature is verified
 * @param sentence a description of what happened; present only in a history
 */
public record EntryRow(
    Remark remark, long seq, String entry, boolean proven, Optional<String> sentence)
    implements Inlined {}
