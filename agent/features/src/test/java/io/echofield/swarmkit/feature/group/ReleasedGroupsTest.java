package io.echofield.swarmkit.feature.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.ActionName;
import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskId;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.ledger.Spec;
import io.echofield.swarmkit.core.ledger.TaskView;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.order.GroupTasks;
import io.echofield.swarmkit.core.order.RollStop;
import io.echofield.swarmkit.feature.RecordTasks;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expected values were written by releases 3775dedd and 0.2.0. Never change them. */
class ReleasedGroupsTest {
  private static final List<Author> MACHINES =
      IntStream.range(0, 70)
          .mapToObj(
              i -> new Author(Bytes.ofHex("0a0b0c0d0e" + HexFormat.of().toHexDigits((byte) i))))
          .toList();
  private static final TaskKey KEY = new TaskKey(Bytes.ofHex("1122334455667788"));

  private static final GroupPlan PLAN =
      new GroupPlan(
          new ActionName("restart"),
          new Spec(1, 7, 1000, 2, new TreeMap<>(Map.of("service", "web & ä"))),
          Optional.empty(),
          true,
          2,
          MACHINES,
          3);
  private static final TaskView HEAD =
      RecordTasks.of(
          new ActionName("swarm-group"),
          Map.of(
              "action",
              "restart",
              "more",
              "1122334455667788",
              "request",
              "r1",
              "plan",
              "attempts=2&batch=2&exclusive=true&machines=CgsMDQ4ACgsMDQ4BCgsMDQ4CCgsMDQ4DCgsMD"
                  + "Q4ECgsMDQ4FCgsMDQ4GCgsMDQ4HCgsMDQ4ICgsMDQ4JCgsMDQ4KCgsMDQ4LCgsMDQ4MCgsMDQ4NCgsMD"
                  + "Q4OCgsMDQ4PCgsMDQ4QCgsMDQ4RCgsMDQ4SCgsMDQ4TCgsMDQ4UCgsMDQ4VCgsMDQ4WCgsMDQ4XCgsMD"
                  + "Q4YCgsMDQ4ZCgsMDQ4aCgsMDQ4bCgsMDQ4cCgsMDQ4dCgsMDQ4eCgsMDQ4fCgsMDQ4gCgsMDQ4hCgsMD"
                  + "Q4iCgsMDQ4jCgsMDQ4kCgsMDQ4lCgsMDQ4mCgsMDQ4nCgsMDQ4oCgsMDQ4pCgsMDQ4qCgsMDQ4rCgsMD"
                  + "Q4sCgsMDQ4tCgsMDQ4uCgsMDQ4vCgsMDQ4wCgsMDQ4xCgsMDQ4yCgsMDQ4zCgsMDQ40CgsMDQ41CgsMD"
                  + "Q42CgsMDQ43CgsMDQ44CgsMDQ45CgsMD"));
  private static final TaskView PART =
      RecordTasks.of(
          new ActionName("swarm-group-part"),
          Map.of(
              "plan",
              "Q46CgsMDQ47CgsMDQ48CgsMDQ49CgsMDQ4-CgsMDQ4_CgsMDQ5ACgsMDQ5BCgsMDQ5CCgsMDQ5DCgsMD"
                  + "Q5ECgsMDQ5F&not_after=1000&param.service=web+%26+%C3%A4&present=3&priority=7"));

  @Test
  void aPlanIsWrittenAsBeforeAndItsHeadLast() {
    List<Command.RecordTask> written = new ArrayList<>();

    var _ =
        PLAN.write(
            Optional.of("r1"),
            task -> {
              written.add(task);
              return new TaskId(KEY.bytes().concat(KEY.bytes()));
            });

    assertThat(written)
        .isEqualTo(
            Stream.of(PART, HEAD)
                .map(task -> new Command.RecordTask(task.body().action(), task.spec().parameters()))
                .toList());
  }

  @Test
  void aPlanIsReadOnlyWithAllItsParts() {
    assertThat(GroupPlan.of(HEAD, key -> Optional.of(PART).filter(any -> key.equals(KEY))))
        .contains(PLAN);
    assertThat(GroupPlan.of(HEAD, key -> Optional.empty())).isEmpty();
    assertThat(GroupPlan.tasks(HEAD, key -> Optional.empty()))
        .containsExactly(HEAD.id().key(), KEY);
  }

  @Test
  void saltsAndNotesKeepTheirBytes() {
    GroupNotes notes = new GroupNotes(HEAD, MACHINES.size());

    assertThat(GroupTasks.salt(KEY, 3).hex()).isEqualTo("11223344556677886772757000000003");
    assertThat(new GroupNote.Added(List.of(0, 2), List.of(KEY, KEY), false).text())
        .isEqualTo("added 0:1122334455667788 2:1122334455667788");
    assertThat(RollStop.of("stopped 2: van fell silent"))
        .contains(new RollStop(2, "van fell silent"));
    assertThat(RollStop.Cause.EXPIRED.matches("it expired before the turn of van")).isTrue();
    assertThat(RollStop.Cause.UNTRIED.matches("van fell silent")).isFalse();
    assertThat(new GroupNote.Cancelled("late").text()).isEqualTo("cancelled: late");
    assertThat(notes.stopNote(RollStop.Cause.FAILED.of("van")))
        .isEqualTo("stopped 1: it failed on van");
    assertThat(notes.resumeNotes(List.of(3, 7)))
        .extracting(GroupNote::text)
        .containsExactly("continued 0 without 3 7", "continued 0");
  }

  @Test
  void eachNoteIsReadAsItIsWritten() {
    Map<String, GroupNote> notes =
        Map.of(
            "approved",
            GroupNote.Mark.APPROVED,
            "ended",
            GroupNote.Mark.ENDED,
            "added 2:1122334455667788",
            new GroupNote.Added(List.of(2), List.of(KEY), false),
            "runs 4",
            new GroupNote.Checked(4),
            "continued 2",
            new GroupNote.Continued(2, List.of()),
            "continued 0 without 3 7",
            new GroupNote.Continued(0, List.of(3, 7)),
            "cancelled",
            new GroupNote.Cancelled(""),
            "cancelled: late",
            new GroupNote.Cancelled("late"),
            "texts",
            GroupNote.Scripts.of(Stream.empty()),
            "texts ba7816bf",
            GroupNote.Scripts.of(Stream.of("abc")));

    notes.forEach((text, note) -> {
      assertThat(note.text()).isEqualTo(text);
      assertThat(GroupNote.read(text)).contains(note);
    });
    assertThat(GroupNote.read("approved by me")).isEmpty();
  }

  @Test
  void stopsAndRebootsKeepTheirWords() {
    assertThat(Stream.of(RollStop.Cause.values()).map(cause -> cause.of("van")))
        .containsExactly(
            "it failed on van",
            "it expired before the turn of van",
            "van fell silent",
            "van would run an untried text of the script");
    assertThat(
            RebootReport.confirmation(
                RecordTasks.of(
                    new ActionName("reboot"), Map.of(), "back after the reboot, attempt 1")))
        .isPresent();
  }
}
