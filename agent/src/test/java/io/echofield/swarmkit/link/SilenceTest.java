package io.echofield.swarmkit.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SilenceTest {
  private final Silence silence = new Silence();

  @Test
  void onlyAnUnansweredCallCountsAsSilence() {
    silence.look();
    assertThat(silence.look()).as("nothing was asked").isZero();
    silence.begin();
    assertThat(silence.look()).isZero();
    assertThat(silence.look()).isEqualTo(Silence.LOOK_MILLIS);
    assertThat(silence.look()).isEqualTo(2 * Silence.LOOK_MILLIS);
    silence.answered();
    assertThat(silence.look()).isZero();
    assertThat(silence.look()).as("the next question").isEqualTo(Silence.LOOK_MILLIS);
    silence.end();
    assertThat(silence.look()).isZero();
    assertThat(silence.look()).isZero();
  }

  /** Linux counts the time that a thread waits for a processor too. */
  @Test
  void aBusyThreadIsNotSilent() {
    silence.begin();
    silence.look();
    silence.look();
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(200);
    while (System.nanoTime() < end) {
      Thread.onSpinWait();
    }
    assertThat(silence.look()).isZero();
    assertThat(silence.look()).isEqualTo(Silence.LOOK_MILLIS);
  }
}
