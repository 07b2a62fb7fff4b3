package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.AgentCalls;
import io.echofield.swarmkit.api.ApiAnswer;
import io.echofield.swarmkit.api.Documents;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** What depends on one machine is a note, and never fails {@code doctor}. */
class SoleDiagnosesTest {
  private static final AnswerFields STATUS =
      new AnswerFields(Map.of("only_here", List.of("orders", "alerts", "meeting", "of-tomorrow")));

  @Test
  void eachDutyHasANoteWithItsCommand() {
    assertThat(SoleDiagnoses.of(STATUS, sharing(List.of())))
        .allMatch(note -> note.verdict() == Diagnosis.Verdict.NOTE)
        .extracting(Diagnosis::command)
        .containsExactly(
            "echofield swarm operator NODE",
            "echofield help notices.alive",
            "echofield link share --help");
  }

  @Test
  void aSharedAddressIsASecondMeetingPlace() {
    assertThat(SoleDiagnoses.of(STATUS, sharing(List.of("mqtts://standby"))))
        .extracting(Diagnosis::what)
        .containsExactly("orders", "alerts");
  }

  private static AgentCalls sharing(List<String> urls) {
    return new AgentCalls() {
      @Override
      public ApiAnswer call(String call, Map<String, Object> arguments) {
        return Documents.of(call).with("urls", urls).ok();
      }

      @Override
      public void close() {}
    };
  }
}
