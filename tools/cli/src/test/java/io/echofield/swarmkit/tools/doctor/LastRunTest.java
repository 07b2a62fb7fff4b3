package io.echofield.swarmkit.tools.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.folder.NodeFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code doctor} names an exit for lack of memory, and no other. */
class LastRunTest {
  /** No process has this ID: Linux allows at most 2^22. */
  private static final String DEAD = "process 99999999 ";

  @TempDir private Path folder;
  @TempDir private Path root;

  private final long now = System.currentTimeMillis();
  private long kernelKills = 3;

  @Test
  void anOrderlyEndLeavesNothing() {
    try (LastRun run = lastRun()) {
      run.begin(now);
      kernelKills++;
      assertThat(lastRun().diagnosis(now)).isEmpty();
    }

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aKillIsNamedOnlyIfTheKernelHasKilledSinceTheStart() throws IOException {
    die("");
    assertThat(lastRun().diagnosis(now)).isEmpty();

    kernelKills++;

    Diagnosis found = lastRun().diagnosis(now).orElseThrow();
    assertThat(found.verdict()).isEqualTo(Diagnosis.Verdict.FIX);
    assertThat(found.found()).contains("killed by the kernel");
  }

  @ParameterizedTest
  @CsvSource({
    "0::/a b.service, a b.service/memory.events",
    "0::/, memory.events",
    "4:memory:/a.service, memory/a.service/memory.oom_control",
    "4:memory:/docker/1f, memory/memory.oom_control"
  })
  void aKillInAnotherControlGroupIsIgnored(String own, String name) throws IOException {
    Path counter = group(own, name);
    die("");
    kernelKills++;
    assertThat(lastRun().diagnosis(now)).isEmpty();

    Files.writeString(counter, "oom_kill_disable 0\noom_kill 2\n");

    assertThat(lastRun().diagnosis(now).orElseThrow().found()).contains("killed by the kernel");
  }

  @Test
  void theMachinesCountAppliesIfTheGroupOfAServiceWasReplaced() throws IOException {
    Path counter = group("0::/a.service", "a.service/memory.events");
    die("");
    Files.move(counter, counter.resolveSibling("earlier"));
    Files.writeString(counter, "oom_kill 0\n");
    assertThat(lastRun().diagnosis(now)).isEmpty();

    kernelKills++;

    assertThat(lastRun().diagnosis(now).orElseThrow().found()).contains("killed by the kernel");
  }

  @Test
  void theKillThatAContainerHasNotedIsNamed() throws IOException {
    die(LastRun.OUT_OF_RAM + "\n");

    assertThat(lastRun().diagnosis(now).orElseThrow().found()).contains("killed by the kernel");
  }

  @Test
  void theKillsAfterAnotherBootDoNotCount() throws IOException {
    Files.writeString(file(), DEAD + "another-boot:17\nheap_mb 64\nkernel_kills 0\n");

    assertThat(lastRun().diagnosis(now)).isEmpty();
  }

  @Test
  void theEndOfTheHeapIsNamedForAWeekAfterTheNextStart() throws IOException {
    die(LastRun.OUT_OF_HEAP + "\n");
    kernelKills++;
    assertThat(lastRun().diagnosis(now).orElseThrow().verdict()).isEqualTo(Diagnosis.Verdict.FIX);

    for (int start = 0; start < 2; start++) {
      try (LastRun run = lastRun()) {
        run.begin(now);
        Diagnosis found = lastRun().diagnosis(now).orElseThrow();
        assertThat(found.verdict()).isEqualTo(Diagnosis.Verdict.NOTE);
        assertThat(found.found()).contains("out of heap");
        assertThat(found.command()).contains("-Xmx");
      }
    }
    assertThat(lastRun().diagnosis(now + 2 * LastRun.REPORT_PERIOD_MILLIS)).isEmpty();
  }

  @Test
  void aSecondAgentLeavesTheFileOfTheRunningOne() {
    try (LastRun first = lastRun()) {
      first.begin(now);
      try (LastRun second = lastRun()) {
        second.begin(now);
      }

      assertThat(file()).exists();
    }
  }

  @Test
  void aDamagedFileOrAMissingFolderStopsNothing() throws IOException {
    Files.writeString(file(), "process \nexit \nheap_mb x\n");
    try (LastRun damaged = lastRun();
        LastRun missing = new LastRun(folder.resolve("missing"))) {
      assertThat(damaged.diagnosis(now)).isEmpty();
      damaged.begin(now);
      missing.begin(now);
    }

    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aLimitThatIsTooSmallIsThatOfTheAgentNotOfTheCommand() {
    assertThat(foundWith(new MemoryLimit(96, 31))).isEmpty();
    assertThat(foundWith(new MemoryLimit(0, 31))).isEmpty();
    assertThat(foundWith(new MemoryLimit(80, 23)))
        .endsWith("80 MB of RAM, but needs at least 96 MB");
    assertThat(foundWith(new MemoryLimit(128, 100))).endsWith("with a full heap it needs 155 MB");
    assertThat(lastRun().limitDiagnosis()).isEmpty();
  }

  private String foundWith(MemoryLimit limit) {
    try (LastRun agent = new LastRun(folder, () -> kernelKills, new GroupKills(root), limit)) {
      agent.begin(now);
      return lastRun().limitDiagnosis().map(Diagnosis::found).orElse("");
    }
  }

  /** Puts this process into a control group that has had one kill, and returns its counter. */
  private Path group(String own, String name) throws IOException {
    Files.writeString(
        Files.createDirectories(root.resolve("proc/self")).resolve("cgroup"), own + "\n");
    Path counter = root.resolve("sys/fs/cgroup").resolve(name);
    Files.createDirectories(counter.getParent());
    return Files.writeString(counter, "oom_kill_disable 0\noom_kill 1\n");
  }

  /** Leaves the file as a process does that ends abruptly. */
  private void die(String appended) throws IOException {
    String text;
    try (LastRun run = lastRun()) {
      run.begin(now);
      text = Files.readString(file());
    }
    Files.writeString(file(), text.replaceFirst("process [0-9]+ ", DEAD) + appended);
  }

  private Path file() {
    return new NodeFolders(folder).lastRun();
  }

  private LastRun lastRun() {
    return new LastRun(
        folder, () -> kernelKills, new GroupKills(root), new MemoryLimit(1_024, 512));
  }
}
