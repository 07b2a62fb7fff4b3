package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.grown;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.renamed;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class VersionLimitTest {
  private final TestInbox base = new TestInbox();

  /** Returns how many of 20 versions are stored before one is refused. */
  private int rewrite(int bytes) throws IOException {
    int count = 0;
    while (count < 20 && !base.unpack(whole("a.db", count + "x".repeat(bytes))).getDiscard()) {
      count++;
    }
    return count;
  }

  @Test
  void versionsStopAtAQuarterOfTheQuotaUntilSomeAreMovedAway() throws IOException {
    base.quotaBytes = 40L * PieceFormat.BLOCK_BYTES;
    assertThat(rewrite(1)).isEqualTo(10);
    assertThat(base.unpack(whole("a.db", "split").range(0, 2)).getRefusal())
        .contains("quarter", "except");
    assertThat(base.unpack(grown("a.db", "9x", "more")).getDiscard()).isFalse();
    base.fixed = true;
    assertThat(base.unpack(whole("a.db", "next"), whole("b", "one")).getFailures(0).getRefusal())
        .contains("quarter");

    base.disk.remove(HOME + "a~19700101-000000.db");
    base.unpack(whole("a.db", "next"));

    assertThat(base.stored()).hasSize(11).contains("a.db=next", "b=one");
  }

  @Test
  void aLargeFileMayBeReplacedTwice() throws IOException {
    base.quotaBytes = 400_000;

    assertThat(rewrite(100_000)).isEqualTo(3);
  }

  @Test
  void theFolderIsListedOnce() throws IOException {
    List<String> calls = new ArrayList<>();
    base.filterPaths((operation, path) -> {
      calls.add(operation + " " + path);
      return path;
    });

    assertThat(rewrite(1)).isEqualTo(20);
    assertThat(calls).containsOnlyOnce("list station/camera");
  }

  @Test
  void aRotatedLogIsNotARewrittenFile() throws IOException {
    base.quotaBytes = 50L * PieceFormat.BLOCK_BYTES;
    base.unpack(whole("log.1.gz", "zip9"));
    for (int day = 10; day < 26; day++) {
      base.unpack(whole("log", "day" + day));

      assertThat(
              base.unpack(
                      whole("log", ""),
                      whole("log.1.gz", "zip" + day),
                      renamed("log.2.gz", "zip" + (day - 1), ""))
                  .getRefusal())
          .isEmpty();
    }
  }
}
