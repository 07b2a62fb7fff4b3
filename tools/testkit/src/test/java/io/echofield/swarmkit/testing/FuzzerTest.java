package io.echofield.swarmkit.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.testing.Fuzzer.NoRefusal;
import io.echofield.swarmkit.testing.Fuzzer.Target;
import io.echofield.swarmkit.testing.Fuzzer.TextParser;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** The fuzzer finds parsers that do too much work, and only those. */
class FuzzerTest {
  /** A small limit keeps these tests short. */
  private static final int WORK_MAX = 2;

  private static final String WORD = "a".repeat(5_000);

  /** Reads to the end of {@link #WORD} from each of its letters. */
  private static final Pattern QUADRATIC = Pattern.compile("[a-z]+=");

  @Test
  @Needs.Time
  @Gate
  void aQuadraticParserFails() {
    assertThatThrownBy(() -> readWord(text -> QUADRATIC.matcher(text).find()))
        .hasMessageFindingMatch("times the reference work|does not end");
  }

  @Test
  @Needs.Time
  @Gate
  void anEndlessLoopFails() {
    AtomicBoolean isOver = new AtomicBoolean();
    TextParser loops =
        text -> {
          while (!isOver.get()) {
            Thread.onSpinWait();
          }
        };
    try {
      assertThatThrownBy(() -> readWord(loops)).hasMessageContaining("does not end");
    } finally {
      isOver.set(true);
    }
  }

  @Test
  void theCostOfAFirstCallIsIgnored() {
    AtomicInteger calls = new AtomicInteger();
    readWord(text -> {
      if (calls.incrementAndGet() == 1) {
        assertThat(ReferenceWork.measureNanos()).isPositive();
      }
    });
    assertThat(calls).hasValueGreaterThan(1);
  }

  @Test
  void waitingCostsNothing() {
    readWord(text -> Thread.sleep(500));
  }

  @Test
  void anUndeclaredExceptionFailsAndNamesItsSeed() {
    Target target = Target.ofText("a number", List.of("12"), IOException.class, Integer::parseInt);
    assertThatThrownBy(() -> Fuzzer.test(target))
        .hasMessageStartingWith("a number, -Dechofield.fuzz.seed=")
        .hasMessageContaining("NumberFormatException");
  }

  private static void readWord(TextParser parser) {
    Fuzzer.test(Target.ofText("a word", List.of(WORD), NoRefusal.class, parser), 0, WORK_MAX);
  }
}
