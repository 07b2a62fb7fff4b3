package io.echofield.swarmkit.link.meshtastic;

import java.io.IOException;

/** Why the link cannot use its radio, and what an operator can do. */
final class RadioFault extends IOException {
  private static final long serialVersionUID = 1;

  final String next;

  /** Whether no radio was found, so that frequent retries cannot disturb other programs. */
  final boolean absent;

  RadioFault(String reason, String next) {
    this(reason, next, false);
  }

  private RadioFault(String reason, String next, boolean absent) {
    super(reason);
    this.next = next;
    this.absent = absent;
  }

  static RadioFault absent(String reason, String next) {
    return new RadioFault(reason, next, true);
  }
}
