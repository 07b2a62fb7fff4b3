package io.echofield.swarmkit.feature.collect.files.base;

import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.HOME;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.part;
import static io.echofield.swarmkit.feature.collect.files.base.TestInbox.whole;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.wire.collect.PieceFailure;
import io.echofield.swarmkit.wire.collect.PieceReceipt;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PieceUnpackerTest {
  private final TestInbox base = new TestInbox();

  @Test
  void aLongerVersionIsAppendedAndAnyOtherSetsTheOldOneAside() throws IOException {
    base.unpack(whole("day/a.txt", "one"));
    base.unpack(part("day/a.txt", "one two", 3, 3, 7));
    base.unpack(whole("day/a.txt", "one"));
    base.unpack(whole("day/a.txt", "new"));

    assertThat(base.stored())
        .containsExactlyInAnyOrder(
            "day/a.txt=new",
            "day/a~19700101-000000.txt=one two",
            "day/a~19700101-000000-2.txt=one");
  }

  @Test
  void aSplitFileAppearsOnlyWhenItIsComplete() throws IOException {
    base.unpack(part("a", "abcdef", 0, 0, 2));
    assertThat(base.unpack(part("a", "abcdef", 0, 4, 6)).getDiscard()).as("after a gap").isTrue();
    assertThat(base.disk.files()).isEmpty();

    base.unpack(part("a", "abcdef", 0, 2, 6));
    assertThat(base.stored()).containsExactly("a=abcdef");
  }

  @Test
  void newBytesAreRejectedIfTheStoredBeginningDiffers() throws IOException {
    base.unpack(whole("a", "six"));

    assertThat(base.unpack(part("a", "one two", 3, 3, 7)).getRejected().toByteArray())
        .containsExactly(0b1);
    assertThat(base.stored()).containsExactly("a=six");
  }

  @Test
  void oneWrongHashDiscardsAPieceFromALink() throws IOException {
    PieceReceipt receipt = base.unpack(whole("a", "one"), whole("b", "two").damaged());

    assertThat(receipt.getDiscard()).isTrue();
    assertThat(receipt.getRejected().toByteArray()).containsExactly(0b10);
    assertThat(base.disk.files()).isEmpty();
  }

  @Test
  void aFixedPieceStoresItsGoodFilesAndListsTheOthers() throws IOException {
    base.fixed = true;
    base.disk.denied.add(HOME + "c");

    PieceReceipt receipt =
        base.unpack(whole("a", "one").damaged(), whole("b", "two"), whole("c", "six"));

    assertThat(receipt.getDiscard()).isFalse();
    assertThat(receipt.getFailures(0).getSegments().toByteArray()).containsExactly(0b101);
    assertThat(base.stored()).containsExactly("b=two");
  }

  @ParameterizedTest(name = "power cut: {0}")
  @ValueSource(booleans = {false, true})
  void unpackingCanBeRepeatedAfterACrashAtAnyPoint(boolean powerCut) throws IOException {
    TestInbox.crashAtEachStep(
        powerCut,
        first -> first.unpack(whole("a", "old")),
        next -> next.unpack(whole("a", "new"), whole("day/b", "two")),
        last ->
            assertThat(last.stored())
                .containsExactly("a=new", "a~19700101-000000=old", "day/b=two"));
  }

  @Test
  void aFileOfAFixedPieceThatDoesNotFitIsRefusedAlone() throws IOException {
    base.fixed = true;
    base.quotaBytes = 200_000;
    TestInbox.Part large = whole("large", "x".repeat(300_000));

    PieceFailure failure = base.unpack(large, whole("small", "one")).getFailures(0);

    assertThat(failure.getSegments().toByteArray()).containsExactly(0b1);
    assertThat(failure.getRefusal()).contains("quota");
    assertThat(base.stored()).containsExactly("small=one");
    assertThat(base.unpack(large.range(0, 10)).getFailures(0).getRefused()).isTrue();
    assertThat(base.unpack(large.range(299_000, 300_000)).getFailures(0).getRefused()).isTrue();
    base.quotaBytes = 100_000;
    assertThatThrownBy(() -> base.unpack(large)).isInstanceOf(NoRoomException.class);
  }
}
