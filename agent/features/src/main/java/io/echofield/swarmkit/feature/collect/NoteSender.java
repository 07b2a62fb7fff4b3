package io.echofield.swarmkit.feature.collect;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.wire.collect.CollectNote;

/** Signs a note and sends it. It may be lost, repeated or reordered. */
interface NoteSender {
  void send(Author to, CollectNote note);
}
