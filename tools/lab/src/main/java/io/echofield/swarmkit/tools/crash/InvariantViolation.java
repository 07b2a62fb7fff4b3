package io.echofield.swarmkit.tools.crash;

import java.nio.file.Path;

/** The store violated an invariant; the message describes how. */
final class InvariantViolation extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Path folder;

  /** Creates a violation; {@code folder} holds the store that shows it. */
  InvariantViolation(String message, Path folder) {
    super(message);
    this.folder = folder;
  }

  Path folder() {
    return folder;
  }
}
