package io.echofield.swarmkit.feature.collect.files.base;

import io.echofield.swarmkit.wire.collect.CollectHold;
import java.io.IOException;

/** Thrown when the receiver has no quota or disk space left for a station's data. */
final class NoRoomException extends IOException {
  private static final long serialVersionUID = 1L;

  private final CollectHold hold;

  NoRoomException(CollectHold hold, String message) {
    super(message);
    this.hold = hold;
  }

  CollectHold hold() {
    return hold;
  }
}
