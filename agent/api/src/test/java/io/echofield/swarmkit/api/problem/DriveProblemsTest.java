package io.echofield.swarmkit.api.problem;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A USB drive beside links that work. */
class DriveProblemsTest extends ProblemStory {
  @Test
  void anUnusableDriveNeedsAPersonButALongCopyIsNoProblem() {
    assertThat(rows(withDrive(LinkStatus.State.CONNECTING))).isEmpty();
    assertThat(rows(withDrive(LinkStatus.State.DOWN)))
        .singleElement()
        .satisfies(row -> {
          assertThat(row).containsEntry("code", "link-down").containsEntry("who", "you");
          assertThat(row.toString()).contains("uid=echofield");
        });
  }

  @Test
  void theBaseShowsThatAnotherMachineCouldNotFillADrive() {
    reads(van, new Reading("drive_not_filled", 1_000, HealthState.DEGRADED));
    run(2);

    assertThat(rows())
        .singleElement()
        .satisfies(row -> assertThat(row).containsEntry("code", "drive-not-filled"))
        .asString()
        .contains("van could not fill the last USB drive.", "FAT32");
  }

  private List<LinkStatus> withDrive(LinkStatus.State state) {
    List<LinkStatus> all = new ArrayList<>(links());
    all.add(
        new LinkStatus(
            new LinkName("usb"),
            "inbox",
            "/media/usb",
            state,
            "no permission",
            "mount it with uid=echofield",
            ridgeSince,
            0,
            0,
            0,
            0,
            0));
    return all;
  }
}
