package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class CleanableFolderTest {
  private static final Path DATA = Path.of("/var/lib/echofield");

  /** Among them are the folders of the examples in the documents. */
  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {
        "/srv/video",
        "/var/spool/rover",
        "/tmp",
        "/var/tmp/x",
        "/var/log/rover",
        "/var/cache/rover",
        "/home/me/Vidéos à trier",
        "/media/frigate/recordings",
        "/mnt/usb",
        "/data/rover",
        "/var/lib/echofield/tmp"
      })
  void aFolderForTemporaryDataNeedsNoConfirmation(String path) {
    assertThat(rehearsal(path, "false")).isEmpty();
    assertThat(CleanableFolder.banReason(Path.of(path), DATA, Path.of("/home/me"))).isEmpty();
  }

  @ParameterizedTest(name = "{0}")
  @ValueSource(
      strings = {"/opt/rover", "/var/lib/rover", "/var/spool", "/root/x", "/srvx/y", "/var/www/x"})
  void otherFoldersNeedTheSureParameter(String path) {
    assertThat(rehearsal(path, "false"))
        .contains(
            path
                + " is not a temporary or log folder; to let this action delete there,"
                + " write sure: true");
    assertThat(rehearsal(path, "true")).isEmpty();
  }

  @Test
  void aSymbolicLinkIsJudgedByItsTarget(@TempDir Path folder) throws IOException {
    Path link = Files.createSymbolicLink(folder.resolve("link"), Path.of("/var/lib"));
    Path misc = CleanableFolder.realOrNormalised(link.resolve("misc"));
    assertThat(CleanableFolder.dryRunReason(new TreeMap<>(), misc, DATA).orElseThrow())
        .startsWith("/var/lib/misc is");
    assertThat(rehearsal(folder.toString(), "no")).isEmpty();
  }

  /** As on systems by OSTree, and where somebody moved the homes to a larger disk. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "/var/srv/video, /srv/video",
    "/var/srv, /var/srv",
    "/var/home, /home",
    "/var/home/me/x, /home/me/x",
    "/var/srvx/video, /var/srvx/video",
    "/var/lib/misc, /var/lib/misc",
    "/data/homes/me, /data/homes/me",
    "/srv/video, /srv/video"
  })
  void aFolderBelowALinkedOneHasItsUsualName(Path real, Path usual) {
    Map<Path, Path> links =
        Map.of(
            Path.of("/srv"), Path.of("/var/srv"),
            Path.of("/home"), Path.of("/var/home"),
            Path.of("/mnt"), Path.of("/"));
    assertThat(CleanableFolder.conventionalPath(real, link -> links.getOrDefault(link, link)))
        .isEqualTo(usual);
  }

  @Test
  void homesOnAnotherDiskAreHomes() {
    assertThat(
            CleanableFolder.conventionalPath(
                Path.of("/data/homes/me"),
                link -> link.equals(Path.of("/home")) ? Path.of("/data/homes") : link))
        .isEqualTo(Path.of("/home/me"));
  }

  @Test
  void itNeverThrows() {
    assertThat(rehearsal("a\0b", "")).isEmpty();
    assertThat(CleanableFolder.dryRunReason(new TreeMap<>(), DATA)).isEmpty();
  }

  /** To be sure changes nothing for these, so nothing suggests it. */
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "/usr/share/x, belongs to the system",
    "/var/spool/cron/crontabs, belongs to the system",
    "/var/lib, holds the data of many programs",
    "/data, directly below it",
    "/home/me, home folder",
    "/var/lib/echofield/keys, own data"
  })
  void someFoldersAreNeverCleaned(String path, String why) {
    assertThat(CleanableFolder.banReason(Path.of(path), DATA, Path.of("/root")).orElseThrow())
        .contains(why);
    assertThat(rehearsal(path, "false")).isEmpty();
  }

  private static Optional<String> rehearsal(String path, String sure) {
    return CleanableFolder.dryRunReason(new TreeMap<>(Map.of("path", path, "sure", sure)), DATA);
  }
}
