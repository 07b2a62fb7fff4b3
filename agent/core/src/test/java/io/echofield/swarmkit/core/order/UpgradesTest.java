package io.echofield.swarmkit.core.order;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpgradesTest {
  @ParameterizedTest
  @CsvSource({
    "0.2.0-dev+1a2b3c4d, 0.2.0~20270101000000.1a2b3c4d5e6f, false",
    "0.2.0-dev+1a2b3c4d.9f3e, 0.2.0~20270101000000.1a2b3c4d5e6f.changed, false",
    "0.2.0+unknown.9f3e, 0.2.0+20270101000000.unknown, false",
    "0.2.0-dev+bbbbbbbb, 0.2.0~20270101000000.1a2b3c4d5e6f, true",
    "0.1.0, 0.2.0~20270101000000.1a2b3c4d5e6f, true",
    "0.1.0, 0.1.0+20270101000000.1a2b3c4d5e6f, false",
    "'', 0.2.0~20270101000000.1a2b3c4d5e6f, false",
    "0.2.0+1a2b3c4d, 99, false"
  })
  void aBuildIsKnownByItsCommit(String program, String ofPackage, boolean isOther) {
    assertThat(Upgrades.isOtherBuild(program, ofPackage)).isEqualTo(isOther);
  }

  @Test
  void releasesAreOrderedByTheirNumbers() {
    assertThat(Upgrades.isOlder("0.9.0+20270101000000.1a2b3c4d", "0.10.0+1a2b3c4d")).isTrue();
    assertThat(Upgrades.isOlder("0.10.0+20270101000000.1a2b3c4d", "0.9.0")).isFalse();
    assertThat(Upgrades.isOlder("0.2.0~20270101000000.1a2b3c4d", "0.2.0-dev+bbbbbbbb")).isFalse();
    assertThat(Upgrades.isOlder("0.1.0", "unknown")).isFalse();
  }

  @Test
  void aPackageNamesTheVersionOfItsProgram() {
    assertThat(Upgrades.programVersion("0.2.0~20270101000000.1a2b3c4d5e6f"))
        .hasValue("0.2.0-dev+1a2b3c4d");
    assertThat(Upgrades.programVersion("0.2.0+20270101000000.1a2b3c4d5e6f"))
        .hasValue("0.2.0+1a2b3c4d");
    assertThat(Upgrades.programVersion("0.2.0~20270101000000.1a2b3c4d5e6f.changed")).isEmpty();
    assertThat(Upgrades.programVersion("99")).isEmpty();
  }

  @Test
  void theHelpAndTheResultAreReadAsTheyAreWritten() {
    List<String> both = List.of("echofield", "echofield-broker");

    assertThat(Upgrades.help(both))
        .isEqualTo("installs the signed packages echofield, echofield-broker");
    assertThat(Upgrades.packages(Upgrades.help(both))).isEqualTo(both);
    assertThat(Upgrades.packages("installs the signed packages in " + Upgrades.FOLDER)).isEmpty();
    assertThat(Upgrades.uncheckedVersion("done\nEchoField 0.2.0 is installed\n")).contains("0.2.0");
    assertThat(Upgrades.uncheckedVersion("EchoField 0.2.0 is installed and runs")).isEmpty();
  }
}
