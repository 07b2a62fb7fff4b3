package io.echofield.swarmkit.feature.collect.files;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.data.delivery.station.RetiredSources;
import io.echofield.swarmkit.data.io.RealFileTree;
import io.echofield.swarmkit.machine.mount.FolderDisk;
import io.echofield.swarmkit.wire.collect.SourceReport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RememberedDiskTest {
  @TempDir Path root;
  private Path card;

  @BeforeEach
  void mountCard() throws IOException {
    card = root.toRealPath().resolve("card");
    Files.createDirectory(root.resolve("self"));
    mount("2 1 8:17 / " + card + " rw - vfat /dev/sdb1 rw");
  }

  private void mount(String line) throws IOException {
    Files.writeString(
        root.resolve("self/mountinfo"), "1 0 8:1 / / rw - ext4 /dev/sda1 rw\n" + line);
  }

  private RememberedDisk start(Path folder) {
    return new RememberedDisk(
        new FolderDisk(folder, root, root.resolve("fstab"), false),
        RealFileTree.creating(root),
        RetiredSources.DISK_FILE);
  }

  @Test
  void aDiskIsMissedAfterARestartUntilItsFileIsDeleted() throws IOException {
    assertThat(start(card.resolve("a")).check()).isEmpty();
    mount("");
    RememberedDisk disk = start(card.resolve("a"));
    assertThat(disk.check()).contains(new FolderDisk.MissingDisk(card, false));
    assertThat(start(card.resolve("b")).check()).as("another folder").isEmpty();
    Files.delete(root.resolve("disk"));
    assertThat(disk.check()).isEmpty();
  }

  @Test
  void aLinkMayBeTurnedToAnotherDisk() throws IOException {
    Path link = Files.createSymbolicLink(root.resolve("link"), card);
    assertThat(start(link).check()).isEmpty();
    mount("");
    assertThat(start(link).check()).isPresent();
    Files.delete(link);
    assertThat(start(Files.createSymbolicLink(link, root)).check()).isEmpty();
  }

  @Test
  void aDiskThatCannotBeSavedIsStillMissedInThisRun() throws IOException {
    Files.createDirectories(root.resolve("disk.new/obstacle"));
    RememberedDisk disk = start(card);
    assertThat(disk.check()).isEmpty();
    mount("");
    assertThat(disk.check()).isPresent();
  }

  @Test
  void removingTheSourceGivesItsDiskUpWithoutAReceipt() throws IOException {
    RetiredSources retired =
        new RetiredSources(name -> RealFileTree.creating(root), (to, note) -> {}, () -> 0);
    RetiredSources.Reader reader = state -> SourceReport.newBuilder();
    assertThat(start(card).check()).isEmpty();
    mount("");
    retired.setInactive(List.of(), reader);
    assertThat(start(card).check()).isPresent();
    assertThat(start(card).check()).isPresent();
    retired.setInactive(List.of("camera"), reader);
    assertThat(start(card).check()).isEmpty();
  }
}
