package io.echofield.swarmkit.core.node.context;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.HealingState;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.ledger.LiveDigest;
import io.echofield.swarmkit.core.ledger.StoredFloor;
import io.echofield.swarmkit.core.node.event.Continuity;
import io.echofield.swarmkit.core.node.event.ContinuityFound;
import io.echofield.swarmkit.core.node.event.Restored;
import io.echofield.swarmkit.core.node.event.Write;
import io.echofield.swarmkit.testing.Shows;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which differences between a store and the record beside it matter. */
class ContinuityCheckTest {
  private static final Author SELF = new Author(Bytes.ofHex("a1a2a3a4a5a6"));
  private static final Author OTHER = new Author(Bytes.ofHex("b1b2b3b4b5b6"));
  private static final long NOW_MILLIS = 1_790_000_000_000L;

  /** Store: nonce, the one before, epoch, own seq; record: nonce, epoch, own seq. */
  @ParameterizedTest(name = "{7}")
  @CsvSource({
    "5, 4, 9, 20,  5, 9, 20, whole",
    "5, 4, 9, 20,  4, 9, 20, whole",
    "5, 4, 9, 33,  5, 9, 20, whole",
    "5, 4, 9, 20,  6, 9, 20, restored",
    "5, 4, 9, 20,  3, 9, 20, restored",
    "5, 4, 9, 19,  5, 9, 20, lost-parts",
    "5, 4, 9,  1,  4, 8, 20, whole",
    "5, 4, 0, 20,  5, 9, 20, lost-parts",
    "0, 0, 0,  0,  5, 9, 20, lost-parts",
    "0, 0, 9, 20,  5, 9, 20, restored"
  })
  @Shows("I-4")
  void storeAndRecordMustAgree(
      long nonce,
      long before,
      long epoch,
      long seq,
      long keptNonce,
      long kept,
      long end,
      String is) {
    Restored restored = store(nonce, before, epoch, seq);
    assertThat(judge(restored, SELF, keptNonce, kept, end)).isEqualTo(is);
    assertThat(judge(restored, OTHER, keptNonce, kept, end))
        .as("another's record")
        .isEqualTo("whole");
  }

  private static String judge(
      Restored restored, Author author, long nonce, long epoch, long ownSeq) {
    Continuity kept = new Continuity(author, nonce, 1, epoch, ownSeq, Optional.empty());
    ContinuityFound found =
        new ContinuityFound(false, Optional.of(kept), ContinuityFound.Place.SAME, "");
    return new ContinuityCheck(SELF, restored, found, NOW_MILLIS)
        .findBreak()
        .map(broken -> broken.kind().word())
        .orElse("whole");
  }

  private static Restored store(long nonce, long before, long epoch, long seq) {
    Map<Write.Counter.Name, Long> counters = new EnumMap<>(Write.Counter.Name.class);
    counters.put(Write.Counter.Name.NONCE, nonce);
    counters.put(Write.Counter.Name.NONCE_BEFORE, before);
    counters.put(Write.Counter.Name.EPOCH, epoch);
    counters.put(Write.Counter.Name.OWN_SEQ, seq);
    return new Restored(
        List.of(),
        LiveDigest.EMPTY,
        List.of(),
        new TreeMap<>(),
        List.of(),
        counters,
        0,
        HealingState.EMPTY,
        StoredFloor.NONE);
  }
}
