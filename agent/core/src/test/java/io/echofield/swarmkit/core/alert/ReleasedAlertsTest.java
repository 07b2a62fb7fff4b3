package io.echofield.swarmkit.core.alert;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.TaskKey;
import io.echofield.swarmkit.core.node.event.Command;
import io.echofield.swarmkit.core.time.HybridTime;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The expected values were written by release 3775dedd. */
class ReleasedAlertsTest {
  private static final Author VAN = new Author(Bytes.ofHex("0a0b0c0d0e00"));
  private static final List<Author> BOTH = List.of(VAN, new Author(Bytes.ofHex("0a0b0c0d0e01")));
  private static final long MILLIS = 1_800_000_000_000L;
  private static final TaskKey KEY = new TaskKey(Bytes.ofHex("1122334455667788"));

  @Test
  void recordsKeepTheirBytes() {
    assertThat(
            Stream.of(
                    AlertTasks.senderDeclaration(true),
                    AlertTasks.presence(VAN, Announcement.State.OFF, MILLIS, 7),
                    AlertTasks.pause(VAN, Announcement.State.PAUSED, 0, "at work"),
                    AlertTasks.incident(
                        "12", Kind.SILENT, "lan", "", MILLIS, BOTH, true, "van is silent"))
                .map(Command.RecordTask.class::cast)
                .map(task -> task.action() + " " + task.parameters()))
        .containsExactly(
            "swarm-notices {sends=yes}",
            "swarm-presence {is=off, machine=0a0b0c0d0e00, session=7, until=1800000000}",
            "swarm-presence {is=paused, machine=0a0b0c0d0e00, reason=at work}",
            "swarm-alarm {alarm=van is silent, incident=12, kind=silent, link=lan,"
                + " machines=0a0b0c0d0e00 0a0b0c0d0e01, over=yes, since=1800000000}");
  }

  @Test
  void notesKeepTheirBytes() {
    assertThat(
            Stream.of(
                    AlertTasks.joinNote(KEY, List.of(VAN)),
                    AlertTasks.allClearNote(KEY, BOTH, List.of(VAN), "back"),
                    AlertTasks.reminderNote(KEY, "still"))
                .map(note -> ((Command.AddNote) note).text()))
        .containsExactly(
            "joined 0a0b0c0d0e00",
            "back 0a0b0c0d0e00 0a0b0c0d0e01; shut down 0a0b0c0d0e00; back",
            "lasts; still");
  }

  @Test
  void aSentAlertIsRecordedAsBefore() {
    RuleAlert alert =
        new RuleAlert(RuleAlert.Cause.NOTIFY, KEY, VAN, "hot", "", HybridTime.ofWall(MILLIS));

    assertThat(UnsentAlerts.records(List.of(alert)))
        .containsExactly(new Command.AddNote(KEY, "alert sent"));
    assertThat(UnsentAlerts.records(List.of(alert, alert)))
        .containsExactly(new Command.AddNote(KEY, "alert sent, with all earlier ones"));
  }
}
