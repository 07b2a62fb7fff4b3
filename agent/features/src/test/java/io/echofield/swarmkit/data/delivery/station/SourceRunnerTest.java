package io.echofield.swarmkit.data.delivery.station;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.feature.collect.setting.FolderSetting;
import io.echofield.swarmkit.testing.Waits;
import io.echofield.swarmkit.wire.collect.SourceSummary;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SourceRunnerTest {
  @TempDir Path folder;
  private final CountDownLatch isReading = new CountDownLatch(1);
  private final CountDownLatch isClosed = new CountDownLatch(1);

  private final class SlowDisk implements SourceInput {
    @Override
    public Source refresh(Optional<BaseContact> base) throws IOException {
      isReading.countDown();
      try {
        new CountDownLatch(1).await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      throw new InterruptedIOException();
    }

    @Override
    public long pauseMillisMax(SourceSummary summary) {
      return 1_000;
    }

    @Override
    public RealFileTree folder() {
      return RealFileTree.creating(folder);
    }

    @Override
    public void close(boolean failed) {
      isClosed.countDown();
    }
  }

  @Test
  void aStopDuringWorkIsNoFaultOfTheDisk() throws InterruptedException {
    FolderSetting source =
        new FolderSetting(
            "camera",
            "/camera",
            List.of(),
            List.of(),
            30_000,
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            false,
            false);
    SourceRunner runner =
        new SourceRunner(
            source, RealFileTree.creating(folder), Optional::empty, worker -> new SlowDisk());
    runner.worker().schedule(0);
    assertThat(Waits.awaitLatch(isReading, Duration.ofSeconds(30))).isTrue();
    runner.worker().close();
    assertThat(Waits.awaitLatch(isClosed, Duration.ofSeconds(30))).isTrue();
    assertThat(runner.status().getSummary().getFaultsList()).isEmpty();
  }
}
