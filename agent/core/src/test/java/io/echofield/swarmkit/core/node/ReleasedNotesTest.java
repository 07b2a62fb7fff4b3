package io.echofield.swarmkit.core.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.heal.Hold;
import io.echofield.swarmkit.core.heal.Rule;
import io.echofield.swarmkit.core.heal.Term;
import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.EntryId;
import io.echofield.swarmkit.core.id.LogId;
import io.echofield.swarmkit.core.ledger.Body;
import io.echofield.swarmkit.core.ledger.Entry;
import io.echofield.swarmkit.core.text.CancelReason;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Released nodes store and parse these exact words. Never change the expected values. */
class ReleasedNotesTest {
  private static final ActionName RESTART = new ActionName("restart-web");
  private static final String NONCE = "0123456789abcdef";

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RULE_CHANGED | its rule was changed or removed | true
          WELL_AGAIN | well again without an action | true
          UNSEEN | nothing more was seen of it | true
          REPLACED | its outcome is unknown, so its rule starts again | true
          TARGET_REMOVED | its machine was removed before it reported a result | false
          AUTHOR_REMOVED | the machine that asked for it was removed; add it again | false
          HOLDER_REMOVED | the machine that took it was removed, outcome unknown | false
          EARLIER_LOST | the task before it cannot run: a machine was removed | false
          EXPIRED | cannot start: it has expired | false
          REMOVED | cannot start: its machine was removed | false
          BLOCKED | cannot start: the task before it did not succeed | false
          """)
  void aCancelKeepsItsReason(CancelReason reason, String stored, boolean ofOwnRepair) {
    assertThat(reason.text()).isEqualTo(stored);
    assertThat(CancelReason.read(stored)).isEqualTo(reason);
    assertThat(reason.isOfOwnRepair()).isEqualTo(ofOwnRepair);
  }

  @Test
  void aRunNamesItsSchedule() {
    assertThat(ScheduleNote.text("maps", "at 03:00", false)).isEqualTo("schedule maps: at 03:00");
    assertThat(ScheduleNote.text("maps", "at 03:00", true))
        .isEqualTo("schedule maps: at 03:00, parallel");
    assertThat(ScheduleNote.read("schedule maps: at 03:00"))
        .contains(new ScheduleNote("maps", false));
    assertThat(ScheduleNote.read("schedule maps: at 03:00, parallel"))
        .contains(new ScheduleNote("maps", true));
    assertThat(ScheduleNote.read("another note, parallel")).isEmpty();
  }

  @Test
  void aRepairKeepsItsNotes() {
    Rule rule =
        new Rule(
            "web",
            List.of(Term.down("web", Hold.cycles(3)), Term.up("lan", Hold.NOW)),
            List.of(RESTART, new ActionName("reboot")));

    assertThat(RepairNote.firedNote(rule, "web_up 0"))
        .isEqualTo("rule web down for 3 cycles and lan up -> restart-web, reboot: web_up 0")
        .matches(RepairNote::isFiredNote);
    assertThat(RepairNote.approvalRequestNote(RESTART))
        .isEqualTo("waits for approval of restart-web")
        .matches(RepairNote::isAsking);
    assertThat(RepairNote.of(RESTART, RepairNote.ineffectiveReason("web_up 0")))
        .isEqualTo("restart-web: it did not help: web_up 0");
    assertThat(RepairNote.alreadyRanNote(RESTART))
        .isEqualTo("already ran for this fault: restart-web");
    assertThat(RepairNote.unread("temp_c")).isEqualTo("temp_c was not read");
    assertThat(RepairNote.formatObservation("temp_c was not read")).doesNotContain("temp_c");
    assertThat(RepairNote.cureText("web_up 1")).isEqualTo("cured: web_up 1");
    assertThat(RepairNote.parseCure("cured: web_up 1")).contains("web_up 1");
    assertThat(RepairNote.recurrenceText("web_up 0")).isEqualTo("came back: web_up 0");
    assertThat(RepairNote.parseRecurrence("came back: web_up 0")).contains("web_up 0");
    assertThat(RepairNote.dryRunIn("dry run: would restart")).contains("would restart");
  }

  @Test
  void nodesAskForTheTimeAndAnswer() {
    Body.Note question = ClockNotes.request(NONCE, 0);
    Body.Note answer = ClockNotes.answer(NONCE, 17);

    assertThat(question.text())
        .isEqualTo("asks for the time (0123456789abcdef): its clock is not set");
    assertThat(answer.text()).isEqualTo("answers (0123456789abcdef): Unix time 17 ms");
    assertThat(ClockNotes.nonce(entry(question))).contains(NONCE);
    assertThat(ClockNotes.answerIn(entry(answer)))
        .contains(new ClockNotes.Answer(entry(answer), NONCE, 17));
    assertThat(ClockNotes.EXPORTED_LATE.text()).isEqualTo("expired before it was exported");
  }

  private static Entry entry(Body.Note note) {
    return new Entry(
        new EntryId(Bytes.copyOf(new byte[EntryId.BYTES])),
        new LogId(new Author(Bytes.ofHex("0a0b0c0d0e0f")), 1),
        1,
        0,
        Bytes.ofHex("1122334455667788"),
        HybridTime.ofWall(HybridTime.BASE_MILLIS),
        note,
        Bytes.EMPTY,
        true);
  }
}
