package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DisabledFeaturesTest {
  private final DisabledFeatures made = new DisabledFeatures();

  @Test
  void aLastWillIsLeftOutOnlyIfThatHelps() {
    assertThat(made.onConnectRefused(DisabledFeatures.IMPLEMENTATION_SPECIFIC_ERROR)).isTrue();
    assertThat(made.isWillEnabled()).isFalse();
    assertThat(made.onConnectRefused(DisabledFeatures.IMPLEMENTATION_SPECIFIC_ERROR))
        .as("for another reason")
        .isFalse();
    assertThat(made.isWillEnabled()).isTrue();
  }

  @Test
  void aWrongPasswordDisablesNoFeature() {
    assertThat(made.onConnectRefused(MqttFault.NOT_AUTHORIZED)).isFalse();
    assertThat(made.isWillEnabled()).isTrue();
  }

  @Test
  void aGuessedPacketLimitEndsAfterADayAndAReportedOneStays() {
    DisabledFeatures link = new DisabledFeatures();
    link.onPacketTooLarge(40_000);
    link.onClosed(8_000);
    link.onClosed(8_000);
    link.onReconnect(5);
    link.onReconnect(DisabledFeatures.GUESS_LIFETIME_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(2_000);
    link.onReconnect(5 + DisabledFeatures.GUESS_LIFETIME_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(10_000);
  }
}
