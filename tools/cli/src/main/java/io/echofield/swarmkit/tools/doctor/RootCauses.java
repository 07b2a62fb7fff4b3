package io.echofield.swarmkit.tools.doctor;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Separates causes from their consequences, so that each thing to fix counts once. */
public final class RootCauses {
  private static final Set<String> PLACES = Set.of("data folder", "disk");
  private static final String BROKER = "broker";

  /** The link to the node's own broker. */
  private static final String OWN_LINK = "link local";

  private RootCauses() {}

  /**
   * Returns the same diagnoses, with each consequence of an earlier failure reduced to a note
   * without advice.
   */
  public static List<Diagnosis> first(List<Diagnosis> exams) {
    List<Diagnosis> judged = new ArrayList<>();
    Set<String> fixes = new HashSet<>();
    Set<String> links = new HashSet<>();
    for (Diagnosis exam : exams) {
      boolean follows =
          switch (exam.what()) {
            case "disk" -> fixes.contains("data folder");

            case BROKER -> fixes.stream().anyMatch(PLACES::contains) && !exam.independent();
            case OWN_LINK -> isBad(exams, BROKER);
            case "health" -> !fixes.isEmpty() && !exam.independent();
            // Several links may be down because of the same broker or network.
            default -> exam.what().startsWith("link ") && links.contains(exam.found());
          };
      boolean fix = exam.verdict() == Diagnosis.Verdict.FIX;
      if (fix && follows) {
        judged.add(new Diagnosis(exam.what(), Diagnosis.Verdict.NOTE, exam.found(), "", ""));
        continue;
      }
      if (fix) {
        fixes.add(exam.what());
        links.add(exam.found());
      }
      judged.add(exam);
    }
    return judged;
  }

  private static boolean isBad(List<Diagnosis> exams, String what) {
    return exams.stream()
        .anyMatch(exam -> exam.what().equals(what) && exam.verdict() == Diagnosis.Verdict.FIX);
  }
}
