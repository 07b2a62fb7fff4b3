package io.echofield.swarmkit.tools.doctor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Separates root causes from their consequences, so that each problem is reported only once. */
public final class RootCauses {
  private static final Set<String> STORAGE_CHECKS = Set.of("data folder", "disk");
  private static final String BROKER = "broker";

  /** The link to the node's own broker. */
  private static final String OWN_LINK = "link local";

  private RootCauses() {}

  /**
   * Returns the same diagnoses, with each consequence of an earlier failure reduced to a note
   * without advice.
   */
  public static List<Diagnosis> demoteConsequences(List<Diagnosis> diagnoses) {
    List<Diagnosis> result = new ArrayList<>();
    Set<String> fixes = new HashSet<>();
    Set<String> links = new HashSet<>();
    for (Diagnosis diagnosis : diagnoses) {
      boolean isConsequence =
          switch (diagnosis.what()) {
            case "disk" -> fixes.contains("data folder");

            case BROKER ->
                fixes.stream().anyMatch(STORAGE_CHECKS::contains) && !diagnosis.independent();
            case OWN_LINK -> needsFix(diagnoses, BROKER);
            case "health" -> !fixes.isEmpty() && !diagnosis.independent();
            // Several links may be down because of the same broker or network.
            default -> diagnosis.what().startsWith("link ") && links.contains(diagnosis.found());
          };
      boolean fix = diagnosis.verdict() == Diagnosis.Verdict.FIX;
      if (fix && isConsequence) {
        result.add(
            new Diagnosis(diagnosis.what(), Diagnosis.Verdict.NOTE, diagnosis.found(), "", ""));
        continue;
      }
      if (fix) {
        fixes.add(diagnosis.what());
        links.add(diagnosis.found());
      }
      result.add(diagnosis);
    }
    return result;
  }

  private static boolean needsFix(List<Diagnosis> diagnoses, String what) {
    return diagnoses.stream()
        .anyMatch(diagnosis ->
            diagnosis.what().equals(what) && diagnosis.verdict() == Diagnosis.Verdict.FIX);
  }
}
