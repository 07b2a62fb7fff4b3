package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.bytes;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.renamed;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RenamedFilesTest {
  private final TestInbox base = new TestInbox();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "012", "021", "102", "120", "201", "210", "0 1 2", "0 2 1", "1 0 2", "1 2 0", "2 0 1",
        "2 1 0"
      })
  void aRotationInAnyOrderKeepsEachLogOnce(String pieces) throws IOException {
    base.unpack(whole("log", "day2"), whole("log.1", "day1+"), whole("log.2", "day0+"));
    for (int day = 3; day <= 4; day++) {
      List<TestInbox.Part> rotation =
          List.of(
              whole("log", "day" + day),
              renamed("log.1", "day" + (day - 1), "+"),
              renamed("log.2", "day" + (day - 2) + "+", ""));
      for (String piece : pieces.split(" ", -1)) {
        base.unpack(
            piece
                .chars()
                .mapToObj(digit -> rotation.get(digit - '0'))
                .toArray(TestInbox.Part[]::new));
      }
    }

    assertThat(base.stored())
        .containsExactlyInAnyOrder(
            "log=day4",
            "log.1=day3+",
            "log.2=day2+",
            "log~19700101-000000.2=day0+",
            "log~19700101-000000-2.2=day1+");
  }

  @ParameterizedTest(name = "power cut: {0}")
  @ValueSource(booleans = {false, true})
  void aSwapSurvivesACrashAtAnyPoint(boolean powerCut) throws IOException {
    TestInbox.crashAtEachStep(
        powerCut,
        first -> first.unpack(whole("a", "one"), whole("day/b", "two")),
        next ->
            assertThat(
                    next.unpack(renamed("a", "two", ""), renamed("day/b", "one", "")).getDiscard())
                .isFalse(),
        last -> assertThat(last.stored()).contains("a=two", "day/b=one").hasSizeLessThan(4));
  }

  @Test
  void theOldNameStaysAndIsSetAsideIfItsCopyIsGone() throws IOException {
    base.unpack(whole("old/a", "one"), whole("new/a", ""));
    base.unpack(renamed("new/a", "one", ""));
    assertThat(base.stored()).containsExactly("new/a=one", "old/a=one");

    base.disk.put(HOME + "new/a", bytes("edited"), 0);
    base.unpack(whole("old/a", "two"));

    assertThat(base.stored()).contains("old/a~19700101-000000=one");
  }

  @Test
  void withoutACatalogueTheFileIsFoundAmongManyOfItsSize() throws IOException {
    for (int i = 10; i < 60; i++) {
      base.disk.put(HOME + i, bytes("clip" + i), i * 60_000_000_000L);
    }

    base.unpack(
        renamed("owl", "clip40", "").with(segment -> segment.setModified(2_401_000_000_000L)));

    assertThat(base.stored()).contains("owl=clip40", "40=clip40");
  }

  @Test
  void aFileThatTheBaseNoLongerHasIsRejected() throws IOException {
    base.unpack(whole("a", "one"));
    base.disk.put(HOME + "a", bytes("six"), 0);

    assertThat(base.unpack(renamed("b", "one", "")).getRejected().toByteArray()).containsExactly(1);
    assertThat(base.unpack(renamed("b", "one", "more").range(3, 5)).getRejected().toByteArray())
        .containsExactly(1);
  }

  @Test
  void aCopyThatDoesNotFitBlocksNoOtherFile() throws IOException {
    String large = "x".repeat(200_000);
    base.quotaBytes = 400_000;
    base.unpack(whole("a", large));

    assertThat(base.unpack(renamed("b", large, ""), whole("c", "one")).getRefused().toByteArray())
        .containsExactly(1);
    assertThat(base.read("c")).isEqualTo("one");
  }
}
