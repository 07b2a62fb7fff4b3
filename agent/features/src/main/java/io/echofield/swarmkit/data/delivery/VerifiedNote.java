package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.wire.collect.CollectNote;

/** A note with a valid signature from a current member. */
public record VerifiedNote(Member author, CollectNote note) {}
