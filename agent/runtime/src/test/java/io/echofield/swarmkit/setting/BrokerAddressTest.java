package io.echofield.swarmkit.setting;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BrokerAddressTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "mqtt://127.0.0.1",
        "mqtt://[::1]:1884",
        "mqtts://hub:1883?ca_file=/ca.pem",
        "mqtts://me@hub?password_file=/pw&ca_file=/ca.pem",
        "mqtt://me@localhost?password_file=/etc/pw"
      })
  void anAddressIsPrintedAsItWasWritten(String text) {
    assertThat(BrokerAddress.parse(text).<String>fold(BrokerAddress::text, reason -> reason))
        .isEqualTo(text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "127.0.0.1",
        "mqtt://me:hunter2@localhost",
        "mqtt://localhost:0",
        "mqtt://localhost?ca_file=/ca.pem",
        "mqtt://localhost:65536",
        "mqtt://localhost?password_file=/etc/pw",
        "mqtt://me@localhost?password=hunter2",
        "mqtt://me@localhost?password_file=pw"
      })
  void aBadAddressIsRefusedWithoutShowingItsPassword(String text) {
    assertThat(BrokerAddress.parse(text).<String>fold(BrokerAddress::text, reason -> reason))
        .startsWith("must be")
        .doesNotContain("hunter2");
  }
}
