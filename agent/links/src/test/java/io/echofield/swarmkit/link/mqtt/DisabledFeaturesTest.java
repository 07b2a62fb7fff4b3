package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DisabledFeaturesTest {
  private final DisabledFeatures made = new DisabledFeatures();

  @Test
  void aLastWillIsLeftOutOnlyIfThatHelps() {
    assertThat(made.refused(DisabledFeatures.RULE_OF_ITS_OWN)).isTrue();
    assertThat(made.wills()).isFalse();
    assertThat(made.refused(DisabledFeatures.RULE_OF_ITS_OWN)).as("for another reason").isFalse();
    assertThat(made.wills()).isTrue();
  }

  @Test
  void aWrongPasswordDisablesNoFeature() {
    assertThat(made.refused(MqttFault.NOT_AUTHORIZED)).isFalse();
    assertThat(made.wills()).isTrue();
  }

  @Test
  void aGuessedPacketLimitEndsAfterADayAndAReportedOneStays() {
    DisabledFeatures link = new DisabledFeatures();
    link.tooLarge(40_000);
    link.closed(8_000);
    link.closed(8_000);
    link.reconnects(5);
    link.reconnects(DisabledFeatures.GUESS_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(2_000);
    link.reconnects(5 + DisabledFeatures.GUESS_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(10_000);
  }
}
