package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.tools.it.healing.HealedMachine.Patient;
import io.echofield.swarmkit.tools.it.healing.HealedMachine.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Stories of {@link HealingIT} about disks that fill up. */
final class DiskStories {
  private DiskStories() {}

  /** Old files go, and only they, and only from the disk that is meant. */
  static void oldFiles(HealedMachine machine) throws Exception {
    Path video = machine.disk("video", 64, Map.of("spool/old-a", 20, "spool/old-b", 20, "kept", 1));
    Path held = machine.disk("held", 64, Map.of("spool/old-a", 40));
    Path away = machine.disk("away", 64, Map.of("spool/old-a", 40));
    Files.createSymbolicLink(video.resolve("spool/link"), video.resolve("kept"));
    machine.service("ef-holder", machine.program("hold.py", holder(held)).toString());
    Patient node =
        machine.node(
            "keeper",
            "",
            "disk: {video: %s, held: %s, away: %s}".formatted(video, held, away),
            """
            mode: auto
            verify: 20s
            rules:
              - {when: video_free_pct < 10, do: {clean-directory: %s/spool, older_than: 3d}}
              - {when: held_free_pct < 10, do: {clean-directory: %s/spool, older_than: 3d}}
              - {when: away down, do: {clean-directory: %s/spool, older_than: 3d}}
            """
                .formatted(video, held, away));
    HealedMachine.until("it looks", () -> node.reads("video_free_pct") > 10);
    machine.unmount(away);
    Path canary = Files.createDirectories(away.resolve("spool")).resolve("canary");
    Files.writeString(canary, "here");
    machine.run("touch", "-d", "5 days ago", canary.toString());
    fill(video);
    fill(held);

    HealedMachine.until("there is space", () -> node.is("clean-spool", "done"));
    assertThat(node.story("clean-spool")).contains("deleted 2 files, 41.9 MB", "cured: video");
    assertThat(video.resolve("spool")).isDirectoryNotContaining("glob:**/old-*");
    assertThat(video.resolve("spool/young")).exists();
    assertThat(video.resolve("spool/link")).isSymbolicLink();
    assertThat(video.resolve("kept")).exists();

    HealedMachine.until(
        "the holder is named",
        () -> node.says("clean-spool-2", "held open by") && node.says("clean-spool-2", "python3"));
    assertThat(held.resolve("spool/young")).exists();
    HealedMachine.until("no disk", () -> node.says("clean-spool-3", "away is not mounted"));
    assertThat(canary).exists();
    assertThat(node.node().taskIds()).hasSize(3);
  }

  private static String holder(Path disk) {
    return "import time\nfile = open('%s/spool/old-a')\ntime.sleep(9999)".formatted(disk);
  }

  /** Leaves 3 MB. */
  private static void fill(Path disk) throws Exception {
    long bytes = disk.toFile().getUsableSpace() - (3 << 20);
    Files.write(disk.resolve("spool/young"), new byte[(int) bytes]);
  }

  /** The archives go; the live log stays, its writer is named, and the node outlives it. */
  static void growingLog(HealedMachine machine) throws Exception {
    Map<String, Integer> old = Map.of("log/a.gz", 5, "log/b.gz", 5, "log/c.gz", 5);
    Path disk = machine.disk("small", 64, old);
    Path log = disk.resolve("log/now.log");
    Files.createDirectories(disk.resolve("data"));
    Files.createDirectories(machine.path("data"));
    Files.createSymbolicLink(machine.path("data/clerk"), disk.resolve("data"));
    Patient node =
        machine.node(
            "clerk",
            "",
            "disk: {small: %s}".formatted(disk),
            """
            mode: auto
            verify: 20s
            rules:
              - {when: small_free_pct < 10, do: {clean-directory: %s/log, older_than: 3d}}
            """
                .formatted(disk));
    HealedMachine.until("it looks", () -> node.reads("small_free_pct") > 10);
    HealedMachine.write(log, (int) ((disk.toFile().getUsableSpace() >> 20) - 8));
    Path writer = machine.path("writer.py");
    Files.writeString(
        writer,
        """
        import sys, time
        log = open(sys.argv[1], "ab", buffering=0)
        while True:
            try:
                log.write(bytes(500_000))
            except OSError:
                pass
            time.sleep(0.5)
        """);
    Service service = machine.service("ef-writer", writer + " " + log);

    HealedMachine.until("archives are gone", () -> node.is("clean-log", "done"));
    assertThat(node.story("clean-log")).contains("deleted 3 files, 15.7 MB");
    long size = Files.size(log);
    HealedMachine.until("the writer is named", () -> node.says("clean-log", "nothing old enough"));
    assertThat(node.says("clean-log", "written by " + service.pid() + " python3")).isTrue();
    HealedMachine.until("the disk is full", () -> node.reads("disk_free_pct") < 1);
    assertThat(Files.size(log)).isGreaterThan(size);
    assertThat(node.tasks("clean-log")).hasSize(2);

    service.script("stop");
    Files.delete(log);
    HealedMachine.until("it goes on", () -> !node.node().addNotify("again").isEmpty());
    HealedMachine.until(
        "all is well",
        () ->
            node.tasks("clean-log").stream()
                .allMatch(task -> task.text("status").matches("done|cancelled")));
  }
}
