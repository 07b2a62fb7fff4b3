package io.echofield.swarmkit.tools.it.storage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.FolderListing;
import io.echofield.swarmkit.store.AtomicFile;
import io.echofield.swarmkit.store.SpareFiles;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import io.echofield.swarmkit.tools.it.harness.OrderedFleet;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An ext4 without free blocks or inodes, on which another program takes whatever is freed. */
@Needs.Root
@Needs.Tools
class StartOnFullDiskIT {
  @TempDir private Path folder;
  private Lab lab;
  private MountedDisk disk;
  private Path card;

  enum Lack {
    BLOCKS,
    INODES
  }

  @BeforeEach
  void mount() throws Exception {
    lab = new Lab(folder);
    card = folder.resolve("card");
    disk = MountedDisk.ofBlocks(card, 96, "mkfs.ext4", "-q", "-b", "4096", "-N", "400");
  }

  @AfterEach
  void unmount() throws Exception {
    lab.close();
    disk.unmount();
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(Lack.class)
  void smallFilesAreReplacedMoreOftenThanThereAreSpares(Lack lack) throws Exception {
    new SpareFiles(card).refill(SpareFiles.BYTES_MAX);
    Path file = card.resolve("alerts/queue");
    for (int i = 0; i < 150; i++) {
      fill(lack);
      String text = "x".repeat(1 + i % 5 * 3_000);
      AtomicFile.createFolders(file.getParent());
      AtomicFile.writePrivate(file, draft -> text.getBytes(UTF_8));
      assertThat(file).hasContent(text);
    }
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(Lack.class)
  void theAgentStartsAfterAKillAndAfterAStopWithoutUsingUpSpares(Lack lack) throws Exception {
    start().kill9();
    fill(lack);
    start().stop();
    Path spares = card.resolve("van").resolve(SpareFiles.FOLDER);
    int count = FolderListing.of(spares).size();
    fill(lack);
    Lab.Node van = start();
    assertThat(van.ask("status", Map.of()).doc("continuity").text("state")).isEqualTo("whole");
    van.stop();
    assertThat(FolderListing.of(spares)).hasSize(count);
  }

  @Test
  void aCommandRunsAndShowsTheEndOfALongOutput() throws Exception {
    try (OrderedFleet fleet = new OrderedFleet(card, 2, "")) {
      fleet.join("van", "accept: {scripts: true}\n");
      fleet.awaitAll();
      fill(Lack.BLOCKS);
      fleet.stop("van");
      fill(Lack.BLOCKS);
      fleet.start("van");
      Lab.Result run = fleet.type("run --on van -- seq 3000");
      assertThat(run.out()).as(run.toString()).endsWith("3000\n");
    }
  }

  private Lab.Node start() throws IOException {
    return lab.agentIn(card.resolve("van"), "van");
  }

  private void fill(Lack lack) throws Exception {
    String script =
        lack == Lack.BLOCKS
            ? "sync -f .; cat /dev/zero >>log; sync -f .; dd if=/dev/zero bs=4k >>log"
            : "i=0; while true >$$-$i; do i=$((i+1)); done";
    assertThat(
            lab.runProgram(List.of("env", "-C", card.toString(), "LC_ALL=C", "sh", "-c", script))
                .err())
        .contains("No space left");
  }
}
