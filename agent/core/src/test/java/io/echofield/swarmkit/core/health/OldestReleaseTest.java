package io.echofield.swarmkit.core.health;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OldestReleaseTest {
  @ParameterizedTest
  @ValueSource(strings = {"0.1.0-SNAPSHOT", "0.1.0", "0.2.0+f6852f63", "0.3.0+1a2b3c4d", "0.3.12"})
  void earlierReleasesAreBelow(String version) {
    assertThat(OldestRelease.isBelow(version)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"0.4.0", "0.4.0+27a97768", "0.5.0-SNAPSHOT+8bba6aa8", "0.10.0", "1.0.0"})
  void thatReleaseAndLaterOnesAreNot(String version) {
    assertThat(OldestRelease.isBelow(version)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "unknown", "0.3", "v0.3.0", "0.3.0x", "0.0.99999999999"})
  void anUnreadableVersionIsNotBelow(String version) {
    assertThat(OldestRelease.isBelow(version)).isFalse();
  }
}
