package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ConcessionsTest {
  private final Concessions made = new Concessions();

  @Test
  void aLastWillIsLeftOutOnlyIfThatHelps() {
    assertThat(made.refused(Concessions.RULE_OF_ITS_OWN)).isTrue();
    assertThat(made.wills()).isFalse();
    assertThat(made.refused(Concessions.RULE_OF_ITS_OWN)).as("for another reason").isFalse();
    assertThat(made.wills()).isTrue();
  }

  @Test
  void aWrongPasswordDisablesNoFeature() {
    assertThat(made.refused(MqttFault.NOT_AUTHORIZED)).isFalse();
    assertThat(made.wills()).isTrue();
  }

  @Test
  void aGuessedPacketLimitEndsAfterADayAndAReportedOneStays() {
    Concessions link = new Concessions();
    link.tooLarge(40_000);
    link.closed(8_000);
    link.closed(8_000);
    link.reconnects(5);
    link.reconnects(Concessions.GUESS_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(2_000);
    link.reconnects(5 + Concessions.GUESS_MILLIS);
    assertThat(link.packetBytesMax()).isEqualTo(10_000);
  }
}
