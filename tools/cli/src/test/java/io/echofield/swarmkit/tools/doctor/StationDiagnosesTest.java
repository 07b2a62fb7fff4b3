package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.node.NodeRow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class StationDiagnosesTest {
  private static final List<String> MANAGE =
      List.of(
          "orders", "scripts", "nearby", "drives", "carry", "repairs=*", "files=/srv/echofield");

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
