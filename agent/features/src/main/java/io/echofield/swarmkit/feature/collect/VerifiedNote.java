package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.ledger.Member;
import io.echofield.swarmkit.wire.collect.CollectNote;

/** A note with a valid signature from a current member. */
record VerifiedNote(Member author, CollectNote note) {}
