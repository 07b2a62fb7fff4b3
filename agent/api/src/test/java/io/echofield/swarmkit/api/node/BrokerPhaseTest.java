package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BrokerPhaseTest {
  @Test
  void writesTheReleasedTexts() {
    assertThat(BrokerPhase.RUNNING.at("127.0.0.1:1883")).isEqualTo("127.0.0.1:1883 running");
    assertThat(BrokerPhase.STOPPED.at("")).isEqualTo("stopped");
    assertThat(BrokerPhase.FAILED.because("not installed")).isEqualTo("failed: not installed");
  }

  @Test
  void readsEachPhaseWhateverTheAddressOrReasonSays() {
    for (BrokerPhase phase : BrokerPhase.values()) {
      assertThat(
              List.of(
                  phase.word(),
                  phase.at("::1:1883"),
                  phase.because("port 1883: another broker is running")))
          .extracting(BrokerPhase::parse)
          .containsOnly(phase);
    }
    assertThat(BrokerPhase.parse("127.0.0.1:1883 draining")).isEqualTo(BrokerPhase.UNKNOWN);
  }
}
