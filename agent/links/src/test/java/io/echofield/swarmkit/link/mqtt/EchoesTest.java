package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EchoesTest {
  private final Echoes echoes = new Echoes();

  @Test
  void recentlySentPayloadsAreRecognised() {
    for (int i = 0; i <= Echoes.PAYLOADS_MAX; i++) {
      echoes.sent(payload(i));
    }
    assertThat(echoes.contains(payload(0))).as("the oldest of one too many").isFalse();
    assertThat(echoes.contains(payload(1))).isTrue();
    assertThat(echoes.contains(payload(Echoes.PAYLOADS_MAX))).isTrue();
    assertThat(echoes.contains(payload(Echoes.PAYLOADS_MAX + 1))).isFalse();
  }

  private static Bytes payload(int number) {
    return Bytes.copyOf(("frame " + number).getBytes(StandardCharsets.UTF_8));
  }
}
