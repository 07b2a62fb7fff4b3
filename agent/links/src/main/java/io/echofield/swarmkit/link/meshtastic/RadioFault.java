package io.echofield.swarmkit.link.meshtastic;

import java.io.IOException;

/** Why the link cannot use its radio, and what an operator can do. */
final class RadioFault extends IOException {
  private static final long serialVersionUID = 1;

  final String advice;

  /** Whether no radio was found, so that frequent retries cannot disturb other programs. */
  final boolean absent;

  RadioFault(String reason, String advice) {
    this(reason, advice, false);
  }

  private RadioFault(String reason, String advice, boolean absent) {
    super(reason);
    this.advice = advice;
    this.absent = absent;
  }

  static RadioFault absent(String reason, String advice) {
    return new RadioFault(reason, advice, true);
  }
}
