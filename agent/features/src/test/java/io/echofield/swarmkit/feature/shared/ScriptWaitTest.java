package io.echofield.swarmkit.feature.shared;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.ledger.Phase;
import io.echofield.swarmkit.core.ledger.SeqRanges;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskStatus;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.time.HybridTime;
import io.echofield.swarmkit.remedy.Action;
import io.echofield.swarmkit.remedy.RiskClass;
import io.echofield.swarmkit.remedy.host.SharedScript;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** When an order may run although shared settings could still change its script. */
class ScriptWaitTest {
  private static final LogId LOG = new LogId(new Author(Bytes.copyOf(new byte[Author.BYTES])), 1);
  private static final Optional<Action> UNKNOWN = Optional.empty();
  private static final Optional<Action> SHARED =
      SharedScript.toAction(new ActionName("maps"), "true").fold(Optional::of, why -> UNKNOWN);
  private static final Optional<Action> LOCAL =
      Optional.of(Action.of("reboot", "reboot", RiskClass.R2, Map.of(), List.of()));

  private final Map<TaskKey, List<Entry>> requests = new HashMap<>();
  private long nowMillis;
  private SeqRanges held = SeqRanges.upTo(9);
  private final ScriptWait wait = new ScriptWait(() -> nowMillis);

  @Test
  void anOrderNeedsALookThatBeganAfterItAndFoundTheSettingsCurrent() {
    List<ScriptWait.Order> earlier = wait.beginPoll(false);
    assertThat(waits(5, SHARED)).isTrue();
    wait.endPoll(earlier, true, log -> held, requests::get);
    assertThat(waits(5, SHARED)).isTrue();
    look(false);
    assertThat(waits(5, SHARED)).isTrue();

    look(true);
    assertThat(waits(5, SHARED)).isFalse();

    var _ = wait.beginPoll(true);
    assertThat(waits(5, SHARED)).as("newer settings are being applied").isTrue();
  }

  @Test
  void otherOrdersWaitOnlyBehindAnEarlierOneThatIsStillOpen() {
    assertThat(waits(6, LOCAL)).isFalse();
    assertThat(waits(5, UNKNOWN)).isTrue();
    assertThat(waits(4, LOCAL)).isFalse();
    assertThat(waits(6, LOCAL)).isTrue();

    wait.endPoll(wait.beginPoll(false), false, log -> held, key -> List.of());

    assertThat(waits(6, LOCAL)).isFalse();
    assertThat(wait.hasWaiting()).isFalse();
  }

  @Test
  void anOrderThatOvertookEntriesWaitsForThemButOnlyOnceAndNotForEver() {
    held = SeqRanges.ofAscending(List.of(1L, 5L, 6L, 7L));
    assertThat(waits(5, UNKNOWN)).isTrue();
    nowMillis += ScriptWait.KNOWN_ACTION_WAIT_MILLIS;
    look(true);
    assertThat(waits(5, UNKNOWN)).isTrue();

    nowMillis = ScriptWait.UNKNOWN_ACTION_WAIT_MILLIS;
    look(true);
    assertThat(waits(5, UNKNOWN)).isFalse();

    assertThat(waits(7, SHARED)).isTrue();
    look(true);
    assertThat(waits(7, SHARED)).isFalse();
  }

  @Test
  void aRetryWaitsForWhatWasWrittenBeforeTheRetry() {
    assertThat(waits(5, SHARED)).isTrue();
    look(true);
    assertThat(waits(5, SHARED)).isFalse();

    assertThat(waits(SHARED, List.of(entry(5), entry(12)))).isTrue();
    look(true);
    assertThat(waits(SHARED, List.of(entry(5), entry(12)))).isTrue();
    held = SeqRanges.upTo(12);
    look(true);
    assertThat(waits(SHARED, List.of(entry(5), entry(12)))).isFalse();
  }

  @Test
  void aReleasedOrderDoesNotOvertakeAnEarlierOneThatWaits() {
    assertThat(waits(6, UNKNOWN)).isTrue();
    look(true);
    assertThat(waits(5, SHARED)).isTrue();
    assertThat(waits(6, SHARED)).isTrue();
    look(true);
    assertThat(waits(5, SHARED)).isFalse();
    assertThat(waits(6, SHARED)).isFalse();
  }

  private void look(boolean current) {
    wait.endPoll(wait.beginPoll(false), current, log -> held, requests::get);
  }

  private static Entry entry(int seq) {
    byte[] id = new byte[32];
    id[0] = (byte) seq;
    Bytes bytes = Bytes.copyOf(id);
    HybridTime time = HybridTime.ofWall(HybridTime.BASE_MILLIS + seq * 1_000L);
    return new Entry(new EntryId(bytes), LOG, seq, 0, bytes, time, null, bytes, true);
  }

  private boolean waits(int seq, Optional<Action> order) {
    return waits(order, List.of(entry(seq)));
  }

  private boolean waits(Optional<Action> order, List<Entry> createAndRetries) {
    Entry create = createAndRetries.get(0);
    requests.put(TaskKey.of(create.id()), createAndRetries);
    TaskView task =
        new TaskView(
            create,
            true,
            false,
            new Spec(createAndRetries.size(), 4, 0, 1, new TreeMap<>()),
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
            create.hlc(),
            Phase.OPEN);
    return wait.scriptWaitReason(task, order).isPresent();
  }
}
