package io.echofield.swarmkit.tools.it.storage;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A node whose disk is full goes on without what it cannot do, says so, and needs no hand but the
 * one that makes space. The disk is a real small one, mounted for the test, and the machine's
 * messages are in German.
 */
@Needs.Root
@Needs.Tools
class FullDiskIT {
  private static final Duration SECONDS = Duration.ofSeconds(20);
  private static final int ADDS_MAX = 5_000;

  @TempDir private Path folder;
  private Lab lab;
  private MountedDisk disk;
  private Path drop;

  @BeforeEach
  void prepare() {
    lab = new Lab(folder);
    drop = folder.resolve("swarm_sync");
  }

  @AfterEach
  void unmount() throws Exception {
    lab.close();
    disk.unmount();
  }

  enum Kind {
    /** Keeps what it has allocated. */
    TMPFS,
    /** Copies on writing, so that even what is allocated needs space again. */
    BTRFS,

    /** Keeps metadata in the same blocks as data, so a full one refuses even to rename a file. */
    BTRFS_MIXED,

    EXT4
  }

  private void mount(Kind kind) throws Exception {
    Path data = lab.data("small");
    disk =
        switch (kind) {
          case TMPFS -> MountedDisk.inMemory(data, 16);
          case BTRFS -> MountedDisk.ofBlocks(data, 256, "mkfs.btrfs", "-q");
          case BTRFS_MIXED -> MountedDisk.ofBlocks(data, 48, "mkfs.btrfs", "-q", "--mixed");
          case EXT4 -> MountedDisk.ofBlocks(data, 48, "mkfs.ext4", "-q");
        };
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(Kind.class)
  void aFullDiskIsReportedAndTheNodeRecoversWithoutARestart(Kind kind) throws Exception {
    mount(kind);
    Lab.Node small = germanAgent("small");
    Lab.Node large = agent("large");
    String before = small.addNotify("before");
    await("the peer has it", SECONDS).until(() -> large.taskIds().contains(before));

    Path filler = disk.fill();
    Lab.Result refused = addUntilRefused(small);
    assertThat(refused.exit()).as(refused.toString()).isEqualTo(73);
    assertThat(refused.out()).isEmpty();
    assertThat(refused.err().strip().lines()).as(refused.err()).hasSize(1);
    assertThat(refused.err()).contains("no space left", "" + lab.data("small"), "free disk space");
    List<String> acknowledged = small.taskIds();

    assertAnswers(before);
    await("the peer sees it", SECONDS).until(() -> large.sees("small").equals("critical"));
    assertThat(lab.run("node", "list", "-n", "large").out()).contains("the disk is full");
    assertThat(healthFile()).contains("\"state\":\"critical\"", "store_full");
    String meanwhile = large.addNotify("meanwhile");
    await("it was heard of", SECONDS).until(() -> deferred(small) > 0);
    assertThat(small.taskIds()).isEqualTo(acknowledged);

    Files.delete(filler);
    if (kind == Kind.BTRFS) {
      // It frees the space with its next commit, which may be 30 s away.
      assertThat(lab.runProgram(List.of("sync", "-f", "" + filler.getParent())).exit()).isZero();
    }
    await("it takes tasks again", SECONDS)
        .pollInterval(Duration.ofMillis(200))
        .until(() -> add().exit() == 0);
    await("what was deferred came", SECONDS).until(() -> small.taskIds().contains(meanwhile));
    await("equal ledgers", SECONDS).until(() -> small.ledger().equals(large.ledger()));
    assertThat(large.taskIds()).containsAll(acknowledged);
    // Not that it is ok: this machine may be short of RAM.
    await("its fault is over", SECONDS).until(() -> !large.sees("small").equals("critical"));
    assertThat(healthFile()).doesNotContain("store_full");
    assertThat(small.process().isAlive()).isTrue();
  }

  @Test
  void withoutAReserveANodeOnAFullDiskCanBeInspectedButNotStarted() throws Exception {
    mount(Kind.TMPFS);
    Path data = lab.data("small");
    Lab.Node small = agent("small");
    String task = small.addNotify("before");
    small.stop();
    Files.delete(data.resolve("store/journal/.reserve"));
    disk.fill();
    Lab.Result run = lab.run("agent", "run", "-n", "small", "--data-dir", data.toString());
    assertThat(run.exit()).as(run.toString()).isEqualTo(73);
    assertThat(run.err().strip().lines().filter(line -> line.startsWith("echofield: "))).hasSize(1);
    assertThat(run.err()).contains("no space left", "" + data).doesNotContain("Exception");
    Lab.Result list =
        lab.run("task", "list", "-n", "small", "--data-dir", data.toString(), "-o", "jsonl");
    assertThat(list.exit()).as(list.toString()).isZero();
    assertThat(list.out()).contains(task);
    Lab.Result add =
        lab.run(
            "task",
            "add",
            "notify",
            "-n",
            "small",
            "--data-dir",
            data.toString(),
            "--param",
            "text=x");
    assertThat(add.exit()).as(add.toString()).isEqualTo(73);
    assertThat(add.err()).contains("no space left");
  }

  @ParameterizedTest(name = "{0}")
  @EnumSource(names = {"TMPFS", "EXT4", "BTRFS"})
  void onAFullDiskANodeStartsRepairsAndObeys(Kind kind) throws Exception {
    mount(kind);
    Path up = Files.createFile(folder.resolve("up"));
    Path check = script(folder.resolve("check"), "[ -e " + up + " ] || exit 2");
    Path data = Files.createDirectory(lab.data("small").resolve("data"));
    Files.setPosixFilePermissions(data.getParent(), PosixFilePermissions.fromString("rwxr-xr-x"));
    script(
        Files.createDirectory(data.resolve("actions.d")).resolve("make-room"),
        // Btrfs frees the space with its next commit, which may be 30 s away.
        "rm " + data.resolveSibling("filler") + " && sync -f " + data);
    Path config =
        Files.writeString(
            folder.resolve("small.yaml"),
            """
            node_id: small
            data_dir: %s
            health: {interval: 1s, checks: {plugin: {web: %s}}}
            remediation: {mode: auto, rules: [{when: web down, do: {command: /usr/bin/touch %s}}]}
            """
                .formatted(data, check, up));
    List<String> run =
        List.of(lab.home().resolve("bin/echofield").toString(), "agent", "run", "-c", "" + config);
    Path log = folder.resolve("small.log");
    lab.answering("small", data, lab.start(run, log, log), log).stop();
    disk.fill();
    Lab.Node small = lab.answering("small", data, lab.start(run, log, log), log);
    assertThat(addUntilRefused(small).exit()).isEqualTo(73);
    Files.delete(up);
    await("the rule has repaired it", Duration.ofMinutes(2)).until(() -> Files.exists(up));
    assertThat(small.calls().call("task.add", Map.of("action", "make-room")).exit()).isZero();
    await("it takes tasks again", SECONDS)
        .pollInterval(Duration.ofMillis(500))
        .until(() -> add().exit() == 0);
    assertThat(data.resolve("store/journal/.reserve")).isNotEmptyFile();
  }

  private static Path script(Path file, String line) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + line + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  private void assertAnswers(String task) throws Exception {
    assertThat(lab.run("task", "list", "-n", "small", "-o", "jsonl").out()).contains(task);
    Lab.Result status = lab.run("status", "-n", "small");
    assertThat(status.exit()).as(status.toString()).isEqualTo(2);
    assertThat(status.out()).contains("small is critical", "no space left");
    assertThat(lab.run("status", "-n", "small", "-o", "json").json().docs("problems"))
        .anySatisfy(problem -> {
          assertThat(problem.text("code")).isEqualTo("store-full");
          assertThat(problem.text("who")).isEqualTo("you");
          assertThat(problem.text("next")).isNotEmpty();
        });
    Lab.Result health = lab.run("health", "show", "-n", "small");
    assertThat(health.exit()).isEqualTo(2);
    assertThat(health.out()).contains("store_full", "critical", "no space left");
  }

  private static long deferred(Lab.Node node) {
    return node.ask("status", Map.of()).number("deferred");
  }

  /** What the drop folder keeps of the node's health, for every tool. */
  private String healthFile() throws IOException {
    return Files.readString(drop.resolve("swarm/small/health.json"));
  }

  private Lab.Node agent(String name) throws IOException {
    return lab.agent(name, flags().toArray(String[]::new));
  }

  private List<String> flags() {
    return List.of(
        "--sync-path", drop.toString(), "--health-interval", "2", "--sync-interval", "1");
  }

  /** An agent on a machine whose system speaks German. */
  private Lab.Node germanAgent(String name) throws Exception {
    Path locales = Files.createDirectory(folder.resolve("locales"));
    String german = "de_DE.UTF-8";
    List<String> define =
        List.of("localedef", "-i", "de_DE", "-f", "UTF-8", locales + "/" + german);
    assertThat(lab.runProgram(define).exit()).isZero();
    List<String> speaking = List.of("env", "LOCPATH=" + locales, "LC_ALL=" + german);
    List<String> ls = new ArrayList<>(speaking);
    ls.addAll(List.of("ls", "/nowhere"));
    assertThat(lab.runProgram(ls).err()).contains("Datei oder Verzeichnis nicht gefunden");
    List<String> run = new ArrayList<>(speaking);
    run.addAll(List.of(lab.home().resolve("bin/echofield").toString(), "agent", "run"));
    run.addAll(List.of("-n", name, "--data-dir", lab.data(name).toString()));
    run.addAll(flags());
    Path log = folder.resolve(name + ".log");
    return lab.answering(name, lab.data(name), lab.start(run, log, log), log);
  }

  private Lab.Result add() throws Exception {
    return lab.run("task", "add", "notify", "-n", "small", "--param", "text=more");
  }

  /** What the store has allocated ahead is still its own: it may take some tasks. */
  private Lab.Result addUntilRefused(Lab.Node node) throws Exception {
    Map<String, Object> task =
        Map.of("action", "notify", "params", Map.of("text", "x".repeat(100)));
    int adds = 0;
    while (node.calls().call("task.add", task).exit() == 0) {
      adds++;
      assertThat(adds).as("tasks on a full disk").isLessThan(ADDS_MAX);
    }
    return add();
  }
}
