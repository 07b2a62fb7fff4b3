package io.echofield.swarmkit.tools.it.campaign;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/** The faults of one seed. The first of each kind goes into the story, and the trial continues. */
final class TrialFindings {
  private final Story story;
  private final Patience patience;
  private final Set<FaultKind> faults = new HashSet<>();

  TrialFindings(Story story, Patience patience) {
    this.story = story;
    this.patience = patience;
  }

  void add(FaultKind fault, String detail) {
    if (faults.add(fault)) {
      story.tell("!! " + fault + ": " + detail);
    }
  }

  /** Waits until nothing is listed as wrong; what remains is a fault. */
  void await(FaultKind fault, Callable<List<?>> wrong) throws Exception {
    if (!faults.contains(fault) && !patience.until(() -> wrong.call().isEmpty())) {
      add(fault, wrong.call().toString());
    }
  }

  Set<FaultKind> faults() {
    return Set.copyOf(faults);
  }
}
