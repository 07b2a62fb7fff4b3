package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.health.Findings;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests a real folder with a changing table of mounts. */
class DiskCheckTest {
  private static final Reading DOWN = new Reading("video_up", 0, HealthState.CRITICAL);

  @TempDir Path root;
  private Path proc;
  private Path fstab;
  private Path video;

  @BeforeEach
  void folders() throws IOException {
    root = root.toRealPath();
    proc = Files.createDirectories(root.resolve("proc/self")).getParent();
    fstab = root.resolve("fstab");
    video = Files.createDirectories(root.resolve("srv/my video/new"));
  }

  @Test
  void aFolderOnItsDiskIsUpAndJudged() throws Exception {
    mounts("rw", video.getParent());
    Findings found = look(check(Optional.empty()));
    assertThat(found.readings())
        .extracting(Reading::name)
        .containsExactly("video_free_pct", "video_up");
    assertThat(found.details()).extracting(Reading::name).contains("video_pct", "video_free_mb");
  }

  @Test
  void theMountPointOfALostDiskIsNotRead() throws Exception {
    mounts("rw", video.getParent());
    DiskCheck check = check(Optional.empty());
    look(check);
    mounts("rw");
    Findings found = look(check);
    assertThat(found.readings()).containsExactly(DOWN);
    assertThat(found.details()).isEmpty();
    assertThat(found.reasons()).containsEntry("video_up", "not mounted");
    mounts("rw", video.getParent());
    assertThat(look(check).readings()).hasSize(2);
  }

  @Test
  void aDiskThatIsMissingFromTheStartIsKnownByFstabOrByItsSetting() throws Exception {
    mounts("rw");
    assertThat(look(check(Optional.empty())).readings()).hasSize(2);
    assertThat(look(check(Optional.of(true))).readings()).containsExactly(DOWN);
    String point = video.getParent().toString().replace(" ", "\\040");
    Files.writeString(fstab, "# x\nUUID=1 / ext4 defaults 0 1\nUUID=2 " + point + " ext4 nofail\n");
    assertThat(look(check(Optional.empty())).readings()).containsExactly(DOWN);
    assertThat(look(check(Optional.of(false))).readings()).hasSize(2);
    Files.writeString(fstab, "UUID=2 " + point + " ext4 noauto\n");
    assertThat(look(check(Optional.empty())).readings()).hasSize(2);
  }

  @Test
  void aReadOnlyDiskIsDownUnlessFstabMountsItReadOnly() throws Exception {
    mounts("ro", video);
    assertThat(look(check(Optional.empty())).reasons())
        .containsEntry("video_up", "mounted read-only");
    String point = video.toString().replace(" ", "\\040");
    Files.writeString(fstab, "UUID=2 " + point + " ext4 ro,nofail 0 0\n");
    assertThat(look(check(Optional.empty())).readings()).hasSize(2);
  }

  private DiskCheck check(Optional<Boolean> mount) {
    MountWatch watch = new MountWatch(proc, fstab, mount);
    return new DiskCheck("video", video, false, Limit.of(0, 0), watch);
  }

  /** As a hardened service sees the machine's system folders. */
  @Test
  void aDiskThatIsReadOnlyForThisProcessAloneIsHealthy() throws Exception {
    mounts("rw", video);
    Path table = proc.resolve("self/mountinfo");
    Files.writeString(table, Files.readString(table).replace(" rw - ", " ro,nodev - "));
    assertThat(look(check(Optional.empty())).readings()).hasSize(2);
  }

  /** The root and these are mounted; the last with these options of its file system. */
  private void mounts(String options, Path... points) throws IOException {
    StringBuilder table =
        new StringBuilder("21 1 8:1 / / rw,relatime shared:1 - ext4 /dev/sda1 rw\n");
    for (Path point : List.of(points)) {
      String escaped = point.toString().replace(" ", "\\040");
      table.append("36 21 8:2 / " + escaped + " rw - ext4 /dev/sdb1 " + options + ",x=1\n");
    }
    Files.writeString(proc.resolve("self/mountinfo"), table);
  }

  private static Findings look(DiskCheck check) throws Exception {
    return check.look(Waits.ampleDeadlineNanos());
  }
}
