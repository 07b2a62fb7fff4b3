package io.echofield.swarmkit.feature.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Released nodes write and parse these exact words. Never change the expected values. */
class ReleasedUpgradeTextsTest {
  @Test
  void theHelpNamesTheInstalledPackages() {
    List<String> both = List.of("echofield", "echofield-broker");
    String help = "installs the signed packages echofield, echofield-broker";

    assertThat(UpgradeTexts.help(both)).isEqualTo(help);
    assertThat(UpgradeTexts.packages(help)).isEqualTo(both);
    assertThat(UpgradeTexts.packages("")).isEmpty();
    assertThat(List.of(help, "")).noneMatch(UpgradeTexts::isOwnersScript);
    assertThat(UpgradeTexts.isOwnersScript("runs a script")).isTrue();
  }

  @Test
  void aNoteBeginsTheTrial() {
    String note = "0.2.0 has started and is on trial";

    assertThat(UpgradeTexts.trialNote("0.2.0")).isEqualTo(note);
  }

  @Test
  void theResultSaysWhetherTheMachineCheckedItsBuild() {
    assertThat(UpgradeTexts.uncheckedVersion("done\nEchoField 0.2.0 is installed\n"))
        .contains("0.2.0");
    assertThat(UpgradeTexts.uncheckedVersion("EchoField 0.2.0 is installed and runs")).isEmpty();
  }
}
