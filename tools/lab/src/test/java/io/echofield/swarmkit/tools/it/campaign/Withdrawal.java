package io.echofield.swarmkit.tools.it.campaign;

/** The lines of the story between which an owner did not accept scripts or files. */
final class Withdrawal {
  final String word;
  final int from;

  /** Whether a script ran at its beginning, so that no other one can have been starting. */
  final boolean wasBusy;

  int until = Integer.MAX_VALUE;

  Withdrawal(String word, int from, boolean wasBusy) {
    this.word = word;
    this.from = from;
    this.wasBusy = wasBusy;
  }

  boolean isInForce() {
    return until == Integer.MAX_VALUE;
  }

  boolean covers(int line) {
    return from <= line && line < until;
  }
}
