package io.echofield.swarmkit.tools.it.storage;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A card that becomes read-only: the node stays, and all nodes hear of it. On a real ext4. */
@Needs.Root
@Needs.Tools
class FailingDiskIT {
  private static final Duration SECONDS = Duration.ofSeconds(20);

  @TempDir private Path folder;
  private Lab lab;
  private MountedDisk disk;

  @BeforeEach
  void mount() throws Exception {
    lab = new Lab(folder);
    disk = MountedDisk.ofBlocks(lab.data("card"), 32, "mkfs.ext4", "-q", "-F");
  }

  @AfterEach
  void unmount() throws Exception {
    lab.close();
    disk.unmount();
  }

  @Test
  void anIdleNodeReportsAReadOnlyDiskAndResumesWhenItIsWritable() throws Exception {
    Lab.Node card = agent("card");
    Lab.Node peer = agent("peer");
    String before = card.addNotify("before");
    await("the peer has it", SECONDS).until(() -> peer.taskIds().contains(before));

    disk.coverReadOnly();
    await("the peer sees it", SECONDS).until(() -> peer.sees("card").equals("critical"));
    // The check of the disk may be the first to notice.
    await("and why", SECONDS)
        .until(() -> lab.run("node", "list", "-n", "peer").out().contains("the disk is failing"));
    Lab.Result status = lab.run("status", "-n", "card");
    assertThat(status.exit()).as(status.toString()).isEqualTo(2);
    assertThat(status.out()).contains("card is critical", "the disk is not writable");
    Lab.Result refused = add();
    assertThat(refused.exit()).as(refused.toString()).isEqualTo(73);
    assertThat(refused.err()).contains("the disk is not writable", "check the disk");
    assertThat(card.taskIds()).containsExactly(before);

    disk.uncover();
    await("it takes tasks again", SECONDS).until(() -> add().exit() == 0);
    await("its fault is over", SECONDS).until(() -> !peer.sees("card").equals("critical"));

    disk.fail();
    assertThat(add().exit()).isEqualTo(73);
    await("the peer sees that", SECONDS).until(() -> peer.sees("card").equals("critical"));
    assertThat(card.taskIds()).hasSize(2).contains(before);
    card.stop();
  }

  @Test
  void aStoppedNodeCanBeReadWhereItsDiskBecameReadOnly() throws Exception {
    Lab.Node card = agent("card");
    String task = card.addNotify("before");
    disk.fail();
    card.stop();

    assertThat(stopped("task", "list", "-o", "jsonl").out()).contains(task);
    assertThat(stopped("why", "task", task).exit()).isZero();
    assertThat(stopped("ledger", "hash").out()).isNotEmpty();
    assertThat(stopped("status").out()).contains("card is stopped", "the disk is not writable");
    Lab.Result refused = stopped("task", "add", "notify", "--param", "text=more");
    assertThat(refused.exit()).as(refused.toString()).isEqualTo(73);
    assertThat(refused.err()).contains("the disk is not writable");
    Lab.Result run = stopped("agent", "run");
    assertThat(run.exit()).as(run.toString()).isEqualTo(73);
    assertThat(run.err()).contains("make that disk writable").doesNotContain("another");
  }

  private Lab.Result stopped(String... command) throws Exception {
    List<String> words = new ArrayList<>(List.of(command));
    words.addAll(List.of("-n", "card", "--data-dir", lab.data("card").toString()));
    return lab.run(words.toArray(String[]::new));
  }

  private Lab.Node agent(String name) throws Exception {
    String drop = folder.resolve("swarm_sync").toString();
    return lab.agent(name, "--sync-path", drop, "--health-interval", "2", "--sync-interval", "1");
  }

  private Lab.Result add() throws Exception {
    return lab.run("task", "add", "notify", "-n", "card", "--param", "text=more");
  }
}
