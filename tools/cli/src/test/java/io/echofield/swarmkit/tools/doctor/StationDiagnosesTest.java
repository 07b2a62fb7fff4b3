package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.node.NodeRow;
import io.echofield.swarmkit.tools.show.AnswerFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StationDiagnosesTest {
  private static final List<String> MANAGE =
      List.of(
          "orders", "scripts", "nearby", "drives", "carry", "repairs=*", "files=/srv/echofield");
  private static final Map<String, Object> STATION = Map.of("self", true, "authority", false);

  @Test
  void manageAloneLeavesUpgradesToALogin() {
    assertThat(StationDiagnoses.of(accepting(MANAGE), true))
        .extracting(Diagnosis::command)
        .containsExactly("sudo echofield config accept upgrades=KEY");
  }

  @Test
  void aMachineThatIsAlwaysOnlineGetsNoNote() {
    assertThat(StationDiagnoses.of(accepting(List.of()), false)).isEmpty();
  }

  @Test
  void theSettingMakesAStationBeforeItIsAnnounced() {
    AnswerFields linked = members(STATION, Map.of("authority", true, "heard_ms", 5));

    assertThat(StationDiagnoses.isStation(presence("14d"), linked)).isTrue();
    assertThat(StationDiagnoses.isStation(presence("always"), linked)).isFalse();
  }

  @Test
  void aMemberThatHasHeardNobodyIsAStationButItsBaseIsNot() {
    AnswerFields onStation = members(STATION, Map.of("authority", true));
    AnswerFields onBase = members(Map.of("self", true, "authority", true), Map.of("self", false));

    assertThat(StationDiagnoses.isStation(presence("always"), onStation)).isTrue();
    assertThat(StationDiagnoses.isStation(presence("always"), onBase)).isFalse();
    assertThat(StationDiagnoses.isStation(presence("always"), new AnswerFields(Map.of())))
        .as("an open swarm has no members")
        .isFalse();
  }

  private static AnswerFields presence(String value) {
    return new AnswerFields(
        Map.of("settings", List.of(Map.of("setting", "presence", "value", value))));
  }

  private static AnswerFields members(Map<String, Object> self, Map<String, Object> other) {
    return new AnswerFields(Map.of("members", List.of(self, other)));
  }

  private static NodeRow.Profile accepting(List<String> words) {
    return new NodeRow.Profile(
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.of(words),
        Optional.empty(),
        Optional.empty(),
        Optional.empty());
  }
}
