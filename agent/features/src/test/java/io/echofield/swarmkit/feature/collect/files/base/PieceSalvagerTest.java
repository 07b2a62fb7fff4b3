package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.grown;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PieceSalvagerTest {
  private final TestInbox base = new TestInbox();

  @ParameterizedTest(name = "power cut: {0}")
  @ValueSource(booleans = {false, true})
  void aLateVersionDisplacesNothingAndIsStoredOnce(boolean powerCut) throws IOException {
    TestInbox.crashAtEachStep(
        powerCut,
        first -> {
          first.unpack(whole("a", "new"), whole("emptied", ""), whole("log", "one two"));
          first.inbox().deletePartialData();
        },
        next ->
            next.salvage(
                whole("a", "old"),
                whole("b", "only"),
                whole("c", "bad").damaged(),
                whole("emptied", "full"),
                whole("log", "one")),
        last ->
            assertThat(last.stored())
                .containsExactly(
                    "a=new",
                    "a~19700101-000000=old",
                    "b=only",
                    "emptied=",
                    "emptied~19700101-000000=full",
                    "log=one two"));
  }

  @Test
  void whatTheOwnerMovedAwayDoesNotReturn() throws IOException {
    assertThat(base.salvage(whole("a", "one")).stored()).hasSize(1);
    base.disk.remove(HOME + "a");

    assertThat(base.salvage(whole("a", "one")).complete()).isTrue();
    assertThat(base.disk.files()).isEmpty();
  }

  @Test
  void lateBytesExtendTheirOwnVersion() throws IOException {
    base.unpack(whole("log", "new"));
    base.salvage(whole("log", "old"));
    base.salvage(grown("log", "old", "er"));

    assertThat(base.stored()).containsExactly("log=new", "log~19700101-000000=older");
  }

  @Test
  void aLateVersionThatIsSentAgainIsNotKeptTwice() throws IOException {
    base.unpack(whole("a", "old"));
    base.salvage(whole("a", "new"));
    base.unpack(whole("a", "new"));

    assertThat(base.stored()).containsExactly("a=new", "a~19700101-000000-2=old");
  }

  @Test
  void aSplitFileIsJoinedBesideTheRunningOne() throws IOException {
    base.unpack(whole("now", "123456").range(0, 3));
    assertThat(base.salvage(whole("late", "abcdef").range(2, 4)).complete()).isFalse();
    for (int from : List.of(0, 2, 0, 4, 2)) {
      assertThat(base.salvage(whole("late", "abcdef").range(from, from + 2)).complete()).isTrue();
    }
    base.unpack(whole("now", "123456").range(3, 6));

    assertThat(base.stored()).containsExactly("late=abcdef", "now=123456");
    assertThat(base.disk.entries(".echofield/station/camera"))
        .noneMatch(path -> path.endsWith(".part"));
  }

  @Test
  void aLackOfRoomIsReported() throws IOException {
    base.quotaBytes = 50_000;

    assertThat(base.salvage(whole("a", "x".repeat(60_000)), whole("b", "one")).noRoom())
        .isPresent();
    assertThat(base.stored()).containsExactly("b=one");
  }
}
