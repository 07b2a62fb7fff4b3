package io.echofield.swarmkit.check.host;

import java.io.IOException;

/** A probe got no answer before its deadline. */
final class NoAnswerException extends IOException {
  private static final long serialVersionUID = 1L;

  NoAnswerException() {
    super(NamedFindings.NO_ANSWER);
  }

  NoAnswerException(boolean connected, Throwable cause) {
    super((connected ? "connected, " : "") + NamedFindings.NO_ANSWER, cause);
  }
}
