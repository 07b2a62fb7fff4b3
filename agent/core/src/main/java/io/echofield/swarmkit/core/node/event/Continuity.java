package io.echofield.swarmkit.core.node.event;

import io.echofield.swarmkit.core.id.Author;
import java.util.Optional;

/**
 * The record that a node keeps outside its store, to notice when the store or its folder was
 * restored, copied or damaged.
 *
 * @param author the author of the log; the key may be replaced while the store stays
 * @param nonce random, never 0; equal to the store's own unless a crash came between the two writes
 * @param session highest session so far; the next one must be higher
 * @param epoch the current log epoch, as an unsigned 32-bit number
 * @param ownSeq the sequence number in that epoch that the store is known to have reached
 * @param lastBreak the newest break of continuity
 */
public record Continuity(
    Author author,
    long nonce,
    long session,
    long epoch,
    long ownSeq,
    Optional<ContinuityBreak> lastBreak) {}
