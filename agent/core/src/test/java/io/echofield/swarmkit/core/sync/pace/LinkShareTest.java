package io.echofield.swarmkit.core.sync.pace;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.AirShare;
import io.echofield.swarmkit.core.sync.LinkLimits;
import io.echofield.swarmkit.testing.Shows;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** On the air a whole frame takes 2 s here, and one of 100 bytes 1.5 s. */
@Shows({"R-2", "R-6"})
class LinkShareTest {
  private final LinkShare share = new LinkShare(air(25_000), 0);

  private static LinkLimits air(int microsPerSecond) {
    return LinkLimits.radio(
        200, new AirShare(bytes -> 1_000_000 + 5_000 * bytes, microsPerSecond, 100_000));
  }

  /** Sends whole frames as early as possible; returns when the last one went. */
  private long send(int frames, long fromMono) {
    long now = fromMono;
    for (int i = 0; i < frames; i++) {
      now = share.whenAllowed(now);
      share.consume(200, now);
    }
    return now;
  }

  @Test
  void aPauseFollowsEachFrameByItsTimeOnTheAir() {
    share.consume(100, 0);
    assertThat(share.whenAllowed(0)).isEqualTo(15_000);
    share.consume(200, 0);
    assertThat(share.whenAllowed(0)).isEqualTo(35_000);
  }

  @Test
  void aBurstGoesAtThePeakAndTheRestAtTheShare() {
    assertThat(send(12, 0)).isEqualTo(11 * 20_000);
    assertThat(send(88, 220_000)).isEqualTo(88 * 80_000);
    assertThat(share.millisFor(2)).isEqualTo(160_000);
  }

  @Test
  void aNewPaceBringsNoNewBurst() {
    long now = send(30, 0);
    share.updateLimits(air(12_500), now);
    assertThat(share.whenAllowed(now)).isEqualTo(now + 160_000);
  }

  @Test
  void framesOfPeersHoldANodeBackForFiveMinutesAtMost() {
    share.onPeerFrame(200, 0);
    assertThat(share.whenAllowed(0)).isEqualTo(20_000);
    LongStream.range(1, 100).forEach(i -> share.onPeerFrame(200, i * 2_000));
    assertThat(share.whenAllowed(200_000)).isEqualTo(LinkShare.YIELD_MILLIS_MAX);
  }

  @Test
  void theRandomPartOfAPauseGrowsWithTheGroup() {
    SplittableRandom random = new SplittableRandom(1);
    long latest = 0;
    for (int i = 0; i < 1_000; i++) {
      share.addJitter(random, 9, 0);
      latest = Math.max(latest, share.whenAllowed(0));
    }
    assertThat(latest).isBetween(39_000L, 40_000L);
  }

  @Test
  void aFrameThatCannotWaitSkipsThePause() {
    share.onPeerFrame(200, 0);
    share.endPause();
    assertThat(share.whenAllowed(1)).isEqualTo(1);
  }

  @Test
  void aShareInBytesHasNoPauses() {
    LinkShare bytes = new LinkShare(LinkLimits.radio(200, 100), 0);
    bytes.onPeerFrame(200, 0);
    bytes.consume(800, 0);
    assertThat(bytes.whenAllowed(0)).isZero();
    bytes.consume(200, 0);
    assertThat(bytes.whenAllowed(0)).isEqualTo(2_000);
  }
}
