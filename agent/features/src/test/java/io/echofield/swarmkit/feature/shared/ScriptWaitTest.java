package io.echofield.swarmkit.feature.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.host.SharedScript;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** When an order may run although shared settings could still change its script. */
class ScriptWaitTest {
  private static final LogId LOG = new LogId(new Author(Bytes.copyOf(new byte[Author.BYTES])), 1);
  private static final Optional<Action> UNKNOWN = Optional.empty();
  private static final Optional<Action> SHARED =
      SharedScript.order(new ActionName("maps"), "true").fold(Optional::of, why -> UNKNOWN);
  private static final Optional<Action> LOCAL =
      Optional.of(Action.of("reboot", "reboot", RiskClass.R2, Map.of(), List.of()));

  private long nowMillis;
  private SeqRanges held = SeqRanges.upTo(9);
  private final ScriptWait wait = new ScriptWait(() -> nowMillis);

  @Test
  void anOrderNeedsALookThatBeganAfterItAndFoundTheSettingsCurrent() {
    List<ScriptWait.Order> earlier = wait.begin(false);
    assertThat(waits(5, SHARED)).isTrue();
    wait.end(earlier, true, log -> held, key -> true);
    assertThat(waits(5, SHARED)).isTrue();
    look(false);
    assertThat(waits(5, SHARED)).isTrue();

    look(true);
    assertThat(waits(5, SHARED)).isFalse();

    List<ScriptWait.Order> unused = wait.begin(true);
    assertThat(waits(5, SHARED)).as("newer settings are being applied").isTrue();
  }

  @Test
  void otherOrdersWaitOnlyBehindAnEarlierOneThatIsStillOpen() {
    assertThat(waits(6, LOCAL)).isFalse();
    assertThat(waits(5, UNKNOWN)).isTrue();
    assertThat(waits(4, LOCAL)).isFalse();
    assertThat(waits(6, LOCAL)).isTrue();

    wait.end(wait.begin(false), false, log -> held, key -> false);

    assertThat(waits(6, LOCAL)).isFalse();
    assertThat(wait.hasWaiting()).isFalse();
  }

  @Test
  void anOrderThatOvertookEntriesWaitsForThemButOnlyOnceAndNotForEver() {
    held = SeqRanges.ofAscending(List.of(1L, 5L, 6L, 7L));
    assertThat(waits(5, UNKNOWN)).isTrue();
    nowMillis += ScriptWait.KNOWN_MILLIS_MAX;
    look(true);
    assertThat(waits(5, UNKNOWN)).isTrue();

    nowMillis = ScriptWait.UNKNOWN_MILLIS_MAX;
    look(true);
    assertThat(waits(5, UNKNOWN)).isFalse();

    assertThat(waits(7, SHARED)).isTrue();
    look(true);
    assertThat(waits(7, SHARED)).isFalse();
  }

  private void look(boolean current) {
    wait.end(wait.begin(false), current, log -> held, key -> true);
  }

  private boolean waits(int seq, Optional<Action> order) {
    byte[] id = new byte[32];
    id[0] = (byte) seq;
    Bytes bytes = Bytes.copyOf(id);
    HybridTime time = HybridTime.ofWall(HybridTime.BASE_MILLIS + seq * 1_000L);
    Entry create = new Entry(new EntryId(bytes), LOG, seq, 0, bytes, time, null, bytes, true);
    TaskView task =
        new TaskView(
            create,
            true,
            false,
            Spec.of(Map.of()),
            create,
            0,
            0,
            TaskStatus.OPEN,
            Optional.empty(),
            0,
            List.of(),
            false,
            false,
            "",
            List.of(),
            time);
    return wait.scriptAwaited(task, order).isPresent();
  }
}
