package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.bytes;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.grown;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.hash;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.feature.collect.files.PieceFormat;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

class ArrivalCatalogueTest {
  private final TestInbox base = new TestInbox();

  private boolean hasArrived(String content) {
    return !base.inbox()
        .catalogue()
        .arrived(List.of(PieceFormat.hashPrefix(hash(content))))
        .isEmpty();
  }

  @Test
  void onlyStoredVersionsAreKnownEvenAfterATornRecord() throws IOException {
    base.fixed = true;
    base.disk.put(
        base.inbox().path("catalogue.recent"), bytes("\u00ff".repeat(3_000) + "\0abc"), 0);
    base.unpack(whole("a", "one"), whole("b", "two").damaged());
    base.disk.remove(HOME + "a");
    base.disk.losePower();

    assertThat(hasArrived("one")).isTrue();
    assertThat(hasArrived("two")).isFalse();
  }

  @Test
  void aGrowingLogDisplacesNoOtherFile() throws IOException {
    base.unpack(whole("a", "one"));
    for (int i = 0; i < 1_000; i++) {
      base.inbox()
          .catalogue()
          .add(List.of(grown("l".repeat(250), "line", "-" + i).segment()), 1_000_000);
    }

    assertThat(hasArrived("one")).isTrue();
    assertThat(hasArrived("line-999")).isTrue();
    assertThat(base.disk.stat(base.inbox().path("catalogue")).orElseThrow().size())
        .isLessThan(2_000);
  }
}
