package io.echofield.swarmkit.link.mqtt;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class EchoFilterTest {
  private final EchoFilter echoes = new EchoFilter();

  @Test
  void recentlySentPayloadsAreRecognised() {
    for (int i = 0; i <= EchoFilter.PAYLOADS_MAX; i++) {
      echoes.add(payload(i));
    }
    assertThat(echoes.contains(payload(0))).as("the oldest of one too many").isFalse();
    assertThat(echoes.contains(payload(1))).isTrue();
    assertThat(echoes.contains(payload(EchoFilter.PAYLOADS_MAX))).isTrue();
    assertThat(echoes.contains(payload(EchoFilter.PAYLOADS_MAX + 1))).isFalse();
  }

  private static Bytes payload(int number) {
    return Bytes.copyOf(("frame " + number).getBytes(StandardCharsets.UTF_8));
  }
}
