package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AgentDiagnosesTest {
  private static Diagnosis peers(String state, List<String> heard) {
    Map<String, Object> link = Map.of("name", "local", "state", "up", "listeners", heard);
    Map<String, Object> van = Map.of("node", "van", "state", state);
    Map<String, AnswerFields> answers =
        Map.of(
            "link.list", new AnswerFields(Map.of("links", List.of(link))),
            "node.list", new AnswerFields(Map.of("nodes", List.of(van))));
    return AgentDiagnoses.of(answers, 0).stream()
        .filter(one -> one.what().equals("peers"))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void aStoredReportAloneDoesNotMakeAPeerReachable() {
    assertThat(peers("ok", List.of("van")).verdict()).isEqualTo(Diagnosis.Verdict.OK);
    assertThat(peers("ok", List.of()).verdict()).isEqualTo(Diagnosis.Verdict.NOTE);
  }

  @Test
  void aBrokerThatIsNotInstalledNamesItsPackage() {
    AnswerFields status = new AnswerFields(Map.of("broker", "failed: not installed here"));

    assertThat(AgentDiagnoses.of(Map.of("status", status), 0).get(0).next())
        .contains("echofield-broker");
  }

  @ParameterizedTest
  @ValueSource(strings = {"up", "connecting"})
  void aSlowLineIsNamedWithItsRoundTrip(String state) {
    Map<String, Object> link =
        Map.of(
            "name",
            "base",
            "state",
            state,
            "since",
            "2027-01-01T00:00:00Z",
            "round_trip_ms",
            5_200,
            "slow",
            true);
    AnswerFields links = new AnswerFields(Map.of("links", List.of(link)));
    assertThat(AgentDiagnoses.of(Map.of("link.list", links), 0))
        .extracting(Diagnosis::found)
        .anyMatch(found -> found.startsWith(state + " on a slow link (round trip 5.2 s)"));
  }

  @ParameterizedTest
  @CsvSource({"applied, echofield link share", "waiting_for, echofield swarm invite van"})
  void afterAMoveOnlyAMemberWithoutASharedAddressNeedsAnInvitation(String answer, String command) {
    List<Object> van = List.of(Map.of("node", "van", "state", "silent"));
    Map<String, AnswerFields> answers =
        Map.of(
            "link.list",
                new AnswerFields(
                    Map.of("address_changed", Map.of("before", "10.0.0.1", "now", "10.0.0.2"))),
            "node.list", new AnswerFields(Map.of("nodes", van)),
            "link.shared", new AnswerFields(Map.of("urls", List.of("mqtts://base"), answer, van)));

    assertThat(AgentDiagnoses.of(answers, 0))
        .filteredOn(one -> one.what().equals("address"))
        .extracting(Diagnosis::command)
        .containsExactly(command);
  }

  @Test
  void aSuspectPeerIsNotCalledReachable() {
    assertThat(peers("suspect", List.of("base")).verdict()).isEqualTo(Diagnosis.Verdict.NOTE);
  }
}
