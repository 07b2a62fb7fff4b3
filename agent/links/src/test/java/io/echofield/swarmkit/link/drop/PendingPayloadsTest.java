package io.echofield.swarmkit.link.drop;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.link.drop.FileNames.RetainedSlot;
import io.echofield.swarmkit.link.drop.FrameFile.Frame;
import io.echofield.swarmkit.testing.Shows;
import java.util.List;
import org.junit.jupiter.api.Test;

class PendingPayloadsTest {
  private static final RetainedSlot BEACON = new RetainedSlot(Channel.BEACON, 0);
  private static final Bytes ONE = Bytes.ofHex("01");
  private static final Bytes TWO = Bytes.ofHex("02");
  private final PendingPayloads pending = new PendingPayloads();

  @Test
  void onlyTheNewestFrameOfARetainedSlotIsQueued() {
    assertThat(pending.offer(BEACON, ONE)).isTrue();
    assertThat(pending.offer(BEACON, TWO)).isTrue();
    assertThat(pending.retainedPayloads()).containsOnly(java.util.Map.entry(BEACON, TWO));
    pending.markWritten(BEACON, ONE);
    assertThat(isEmpty()).as("the newer one still waits").isFalse();
    pending.markWritten(BEACON, TWO);
    assertThat(isEmpty()).isTrue();
  }

  @Test
  @Shows("W-1")
  void framesLeaveInOrderInBatchesThatFitOneFile() {
    Bytes large = Bytes.copyOf(new byte[48 * 1024]);
    for (int i = 0; i < 30; i++) {
      assertThat(pending.offer(new Frame(Channel.DELTA, large))).isTrue();
    }
    List<Frame> batch = pending.nextBatch();
    assertThat(FrameFile.encode(batch).length)
        .isBetween(FrameFile.FILE_BYTES_MAX - 50 * 1024, FrameFile.FILE_BYTES_MAX);
    pending.markWritten(batch);
    assertThat(pending.nextBatch()).hasSize(30 - batch.size());
  }

  @Test
  @Shows("X-31")
  void aBurstIsAQuarterOfTheQueueLimit() {
    assertThat(DropLink.BURST_BYTES)
        .isEqualTo(512 * 1_024)
        .isEqualTo(PendingPayloads.BYTES_MAX / 4);
  }

  @Test
  void aFrameThatDoesNotFitIsRefused() {
    Bytes large = Bytes.copyOf(new byte[48 * 1024]);
    int taken = 0;
    while (pending.offer(new Frame(Channel.DELTA, large))) {
      taken++;
    }
    assertThat(taken).isEqualTo(PendingPayloads.BYTES_MAX / large.size());
    assertThat(pending.dropFrames()).isEqualTo(taken);
    assertThat(isEmpty()).isTrue();
    for (int i = 0; i < PendingPayloads.FRAMES_MAX; i++) {
      assertThat(pending.offer(new Frame(Channel.SYNC, Bytes.EMPTY))).isTrue();
    }
    assertThat(pending.offer(new Frame(Channel.SYNC, Bytes.EMPTY))).isFalse();
  }

  private boolean isEmpty() {
    return pending.retainedPayloads().isEmpty() && pending.nextBatch().isEmpty();
  }
}
