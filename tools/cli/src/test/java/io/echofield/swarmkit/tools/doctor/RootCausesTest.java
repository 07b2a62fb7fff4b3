package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class RootCausesTest {
  @Test
  void aFullDiskIsReportedOnce() {
    assertThat(
            fixes(
                Diagnosis.fix("data folder", "/d has 2 MB left", "make space", "du"),
                Diagnosis.fix("disk", "takes no writes", "look", "dmesg"),
                Diagnosis.fix(
                    "health", "critical: the disk has 0.1 % free, the disk is full", "", "why")))
        .containsExactly("data folder");
  }

  @Test
  void aStoppedBrokerIsReportedOnce() {
    assertThat(
            fixes(
                Diagnosis.fix("link local", "down: connection refused", "", "show"),
                Diagnosis.fix("broker", "failed", "see", "status"),
                Diagnosis.fix("health", "critical: the network has no link up", "", "why")))
        .containsExactly("broker");
  }

  @Test
  void independentFaultsStay() {
    assertThat(
            fixes(
                Diagnosis.fix("link mast", "down: connection refused", "", "show"),
                Diagnosis.fix("link ridge", "down: connection refused", "", "show"),
                Diagnosis.fix("link coast", "down: wrong password", "", "show"),
                Diagnosis.fix(
                        "health",
                        "critical: the network has no link up, the battery is at 2 %",
                        "",
                        "why")
                    .withIndependent(true)))
        .containsExactly("link mast", "link coast", "health");
  }

  private static List<String> fixes(Diagnosis... exams) {
    return RootCauses.demoteConsequences(List.of(exams)).stream()
        .filter(exam -> exam.verdict() == Diagnosis.Verdict.FIX)
        .map(Diagnosis::what)
        .toList();
  }
}
