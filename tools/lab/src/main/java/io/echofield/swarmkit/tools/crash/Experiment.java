package io.echofield.swarmkit.tools.crash;

import java.util.Optional;

/** One kind of fault injection against a store. */
interface Experiment {
  /** Returns the experiment's name on the command line. */
  String name();

  /** Returns the default count, which gives a first result in a few seconds. */
  int defaultCount();

  /** Returns why the experiment cannot run on this machine, as a phrase; empty if it can. */
  default Optional<String> skipReason() {
    return Optional.empty();
  }

  /** Runs the requested number of trials. Failures are recorded, not thrown. */
  void run(Trials trials) throws InterruptedException;
}
