package io.echofield.swarmkit.store.mapdb.disk;

import java.io.IOException;

/** The disk has no blocks, inodes or quota left. */
public final class NoSpaceException extends IOException {
  private static final long serialVersionUID = 1L;

  public NoSpaceException(String message, Throwable cause) {
    super(message, cause);
  }
}
