package io.echofield.swarmkit.tools.it.campaign;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** The faults of one seed. The first of each kind goes into the story, and the trial continues. */
final class Findings {
  private final Story story;
  private final Patience patience;
  private final Set<Fault> faults = new HashSet<>();

  Findings(Story story, Patience patience) {
    this.story = story;
    this.patience = patience;
  }

  void add(Fault fault, String detail) {
    if (fault.isChecked() && faults.add(fault)) {
      story.tell("!! " + fault + ": " + detail);
    }
  }

  /** Waits until nothing is listed as wrong; what remains is a fault. */
  void await(Fault fault, Callable<List<?>> wrong) throws Exception {
    if (fault.isChecked()
        && !faults.contains(fault)
        && !patience.until(() -> wrong.call().isEmpty())) {
      add(fault, wrong.call().toString());
    }
  }

  Set<Fault> faults() {
    return Set.copyOf(faults);
  }
}
