package io.echofield.swarmkit.tools.show;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.api.task.ReportedStatus;
import io.echofield.swarmkit.api.task.TaskShow;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class GroupFormatterTest {
  @Test
  void aLongDurationStandsApartFromTheStatus() {
    List<TaskShow.Machine> machines =
        List.of(
            new TaskShow.Machine(
                "hut",
                ReportedStatus.RUNNING,
                true,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.of(9_000L),
                "",
                Optional.empty()));
    TaskShow group = new TaskShow(null, Optional.of(machines), Optional.empty());
    assertThat(GroupFormatter.machines(group, machines, false, new Colours(false)))
        .containsExactly("hut   running 2 h 30 min");
  }
}
