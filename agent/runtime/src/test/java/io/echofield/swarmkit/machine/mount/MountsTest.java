package io.echofield.swarmkit.machine.mount;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MountsTest {
  private static final String ROOT = "21 1 8:1 / / rw shared:1 - ext4 /dev/sda1 rw\n";
  private static final String CARD = "36 21 8:2 / /mnt/my\\040card rw - ext4 /dev/sdb1 rw\n";
  private static final String PLAN = "/dev/sdb1 /mnt/my\\040card ext4 rw 0 0\n";
  private static final Path SPOOL = Path.of("/mnt/my card/spool");

  @TempDir Path proc;
  private Path fstab;
  private Mounts mounts;

  @BeforeEach
  void machine() throws Exception {
    Files.createDirectory(proc.resolve("self"));
    fstab = proc.resolve("fstab");
    mounts = new Mounts(proc, fstab);
  }

  private void mounted(String table) throws Exception {
    Files.writeString(proc.resolve("self/mountinfo"), table);
  }

  @Test
  void aDiskThatWasMountedIsReportedMissing() throws Exception {
    mounted(ROOT + CARD);
    mounts.remember(SPOOL);
    assertThat(mounts.findMissingMount(SPOOL)).isEmpty();
    mounted(ROOT);
    mounts.remember(SPOOL);
    assertThat(mounts.findMissingMount(SPOOL)).contains(Path.of("/mnt/my card"));
    mounted(ROOT + CARD);
    assertThat(mounts.findMissingMount(SPOOL)).isEmpty();
  }

  @Test
  void anExpectedDiskIsReportedMissingFromTheStart() throws Exception {
    mounted(ROOT);
    Files.writeString(fstab, "# /dev/x /srv ext4 rw 0 0\n" + PLAN);
    assertThat(mounts.findMissingMount(SPOOL)).contains(Path.of("/mnt/my card"));
    assertThat(mounts.findMissingMount(Path.of("/srv/x"))).isEmpty();
    Files.writeString(fstab, PLAN.replace("rw", "rw,noauto"));
    assertThat(mounts.findMissingMount(SPOOL)).isEmpty();
  }
}
