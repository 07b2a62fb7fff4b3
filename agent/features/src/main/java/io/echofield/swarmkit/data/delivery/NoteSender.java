package io.echofield.swarmkit.data.delivery;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.wire.collect.CollectNote;

/** Signs a note and sends it. It may be lost, repeated or reordered. */
public interface NoteSender {
  void send(Author to, CollectNote note);
}
