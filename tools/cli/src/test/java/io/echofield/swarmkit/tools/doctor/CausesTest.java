package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class CausesTest {
  @Test
  void aFullDiskIsReportedOnce() {
    assertThat(
            fixes(
                Exam.fix("data folder", "/d has 2 MB left", "make space", "du"),
                Exam.fix("disk", "takes no writes", "look", "dmesg"),
                Exam.fix(
                    "health", "critical: the disk has 0.1 % free, the disk is full", "", "why")))
        .containsExactly("data folder");
  }

  @Test
  void aStoppedBrokerIsReportedOnce() {
    assertThat(
            fixes(
                Exam.fix("link local", "down: connection refused", "", "show"),
                Exam.fix("broker", "failed", "see", "status"),
                Exam.fix("health", "critical: the network has no link up", "", "why")))
        .containsExactly("broker");
  }

  @Test
  void independentFaultsStay() {
    assertThat(
            fixes(
                Exam.fix("link mast", "down: connection refused", "", "show"),
                Exam.fix("link ridge", "down: connection refused", "", "show"),
                Exam.fix("link coast", "down: wrong password", "", "show"),
                Exam.fix(
                    "health",
                    "critical: the network has no link up, the battery is at 2 %",
                    "",
                    "why")))
        .containsExactly("link mast", "link coast", "health");
  }

  private static List<String> fixes(Exam... exams) {
    return Causes.first(List.of(exams)).stream()
        .filter(exam -> exam.verdict() == Exam.Verdict.FIX)
        .map(Exam::what)
        .toList();
  }
}
