package io.echofield.swarmkit.feature.carry.bundle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Where a carried medium is found. */
final class MediumFinderTest {
  @TempDir private Path folder;
  private Path user;

  @BeforeEach
  void desktop() throws IOException {
    user = Files.createDirectories(folder.toRealPath().resolve("media/user"));
    Files.createDirectories(user.resolve("BLUE"));
    Files.createDirectories(user.resolve("RED/inner"));
    Files.createDirectories(user.resolve("plain"));
    Files.createDirectories(folder.resolve("self"));
  }

  @Test
  void sticksMountedByLabelBelowTheConfiguredPathAreFound() throws IOException {
    assertThat(found(user)).isEmpty();
    assertThat(found(user, user.resolve("RED"), user.resolve("BLUE"), user.resolve("RED/inner")))
        .containsExactly(user.resolve("BLUE"), user.resolve("RED"));
  }

  @Test
  void aStickMountedAtTheConfiguredPathIsTheOnlyOne() throws IOException {
    assertThat(found(user, user, user.resolve("RED"))).containsExactly(user);
  }

  /** Root may enter any folder, so for root this shows only that the drive is found. */
  @Test
  @AlsoAsRoot
  void aDriveInAClosedFolderIsFoundAndReportedAsUnusable() throws IOException {
    Path drive = user.resolve("RED");
    Path link = Files.createSymbolicLink(folder.resolve("link"), drive);
    Files.setPosixFilePermissions(user, Set.of());
    try {
      assertThat(found(user)).isEmpty();
      assertThat(found(drive)).isEmpty();
      for (Path place : List.of(user, drive, link)) {
        assertThat(found(place, drive)).as("%s", place).containsExactly(drive);
      }
      MediumFinder.Medium medium = new MediumFinder(user, folder).findMedia().get(0);
      assertThat(medium.identity()).isNotNull();
      assertThat(catchThrowable(medium::requireAccess) instanceof AccessDeniedException)
          .isEqualTo(!ThisUser.isRoot());
    } finally {
      Files.setPosixFilePermissions(user, PosixFilePermissions.fromString("rwx------"));
    }
  }

  private List<Path> found(Path place, Path... mounted) throws IOException {
    StringBuilder table = new StringBuilder("21 1 8:1 / / rw - ext4 /dev/sda1 rw\n");
    for (Path point : mounted) {
      table.append("36 21 8:2 / %s rw - vfat /dev/sdb1 rw\n".formatted(point));
    }
    Files.writeString(folder.resolve("self/mountinfo"), table);
    return new MediumFinder(place, folder)
        .findMedia().stream().map(MediumFinder.Medium::mountPoint).toList();
  }
}
