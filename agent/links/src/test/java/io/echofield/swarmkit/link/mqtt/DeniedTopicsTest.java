package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DeniedTopicsTest {
  private static final String TOPIC = "swarm/beacon/node-a";
  private final DeniedTopics denials = new DeniedTopics();

  @Test
  void aTopicIsDisabledAfterSeveralDenialsAndRetriedLater() {
    assertThat(denials.recordDenial(TOPIC, 0)).isFalse();
    assertThat(denials.recordDenial(TOPIC, 1)).isFalse();
    assertThat(denials.isBlocked(TOPIC, 1)).isFalse();
    assertThat(denials.recordDenial(TOPIC, 2)).isTrue();
    assertThat(denials.isBlocked(TOPIC, 2)).isTrue();
    assertThat(denials.isBlocked(TOPIC, 1 + DeniedTopics.BLOCK_MILLIS)).isTrue();
    assertThat(denials.isBlocked(TOPIC, 2 + DeniedTopics.BLOCK_MILLIS)).isFalse();
    assertThat(denials.isBlocked("swarm/health/node-a", 2)).isFalse();
    assertThat(denials.lastDeniedTopic()).contains(TOPIC);
  }

  @Test
  void oneSuccessClearsAllDenials() {
    denials.recordDenial(TOPIC, 0);
    denials.recordDenial(TOPIC, 0);
    denials.recordSuccess(TOPIC);
    assertThat(denials.lastDeniedTopic()).isEmpty();
    assertThat(denials.recordDenial(TOPIC, 0)).isFalse();
  }

  @Test
  void suspectedDenialsHaveAHigherThresholdAndAreHiddenBelowIt() {
    for (int i = 1; i < DeniedTopics.SUSPICIONS_MAX; i++) {
      assertThat(denials.recordDisconnect(TOPIC, i)).isFalse();
    }
    assertThat(denials.lastDeniedTopic()).isEmpty();
    assertThat(denials.recordDisconnect(TOPIC, 9)).isTrue();
    assertThat(denials.isBlocked(TOPIC, 9)).isTrue();
    assertThat(denials.lastDeniedTopic()).contains(TOPIC);
  }
}
