package io.echofield.swarmkit.core.ledger;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.time.HybridTime;

/** An entry without its canonical bytes and ID. Fields as in {@link Entry}. */
public record Draft(LogId log, long seq, int group, Bytes task, HybridTime hlc, Body body) {}
