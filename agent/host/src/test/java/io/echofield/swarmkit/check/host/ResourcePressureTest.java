package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.machine.service.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a machine with two processors is short of while a service is silent. */
class ResourcePressureTest {
  private static final String MINUTE = "60000000";

  @TempDir Path proc;
  private ResourcePressure shortage;

  @BeforeEach
  void make() throws IOException {
    write("sys/devices/system/cpu/online", "0-1\n");
    write("meminfo", "MemTotal:       900000000 kB\nMemFree:           10000 kB\n");
    shortage = new ResourcePressure(proc, proc.resolve("sys"));
    calm();
  }

  /** As counted by the kernel of a quiet machine. */
  private void calm() throws IOException {
    running(1);
    pressure("cpu", "0");
    pressure("memory", "0");
    write("vmstat", "pgfault 900\npgmajfault 0\n");
  }

  @Test
  void anIdleMachineHasNoShortage() throws IOException {
    assertThat(shortage.shortageSince(secondAgo(), service())).isEmpty();
  }

  @Test
  void manyProgramsOnFewProcessorsAreAShortage() throws IOException {
    running(9);
    ResourcePressure.Snapshot before = secondAgo();
    pressure("cpu", MINUTE);
    running(11);
    assertThat(shortage.shortageSince(before, service())).contains("8 programs share 2 processors");
  }

  /** They count for a moment only, or wait for a disk. */
  @Test
  void programsThatNeedNoProcessorAreNoShortage() throws IOException {
    running(9);
    ResourcePressure.Snapshot before = secondAgo();
    assertThat(shortage.shortageSince(before, service())).as("no pressure").isEmpty();
    pressure("cpu", MINUTE);
    running(2);
    assertThat(shortage.shortageSince(before, service())).as("few programs").isEmpty();
  }

  @Test
  void memoryThrashingIsAShortage() throws IOException {
    ResourcePressure.Snapshot before = secondAgo();
    pressure("memory", MINUTE);
    assertThat(shortage.shortageSince(before, service()))
        .contains("processes are waiting for memory");
  }

  @Test
  void aKernelWithoutPressureCountsProgramsAndPageFaults() throws IOException {
    Files.delete(proc.resolve("pressure/cpu"));
    Files.delete(proc.resolve("pressure/memory"));
    ResourcePressure.Snapshot before = secondAgo();
    assertThat(shortage.shortageSince(before, service())).isEmpty();
    write("vmstat", "pgfault 900\npgmajfault 900000\n");
    assertThat(shortage.shortageSince(before, service()))
        .contains("processes are waiting for memory");
    running(9);
    assertThat(shortage.shortageSince(secondAgo(), service()))
        .contains("8 programs share 2 processors");
  }

  /** A restart of that service ends the shortage. */
  @Test
  void aServiceThatCausesTheShortageIsNotExcused() throws IOException {
    running(9);
    ResourcePressure.Snapshot now = shortage.snapshot(service());
    assertThat(now.serviceCpuMillis()).isPositive();
    ResourcePressure.Snapshot before =
        new ResourcePressure.Snapshot(
            now.nanos(), now.cpuMicros(), now.memoryMicros(), 0, 8, -1_000_000);
    pressure("cpu", MINUTE);
    assertThat(shortage.shortageSince(before, service())).isEmpty();
    pressure("memory", MINUTE);
    write("meminfo", "MemTotal:       90000 kB\n");
    assertThat(shortage.shortageSince(before, service())).isEmpty();
  }

  @Test
  void theFilesOfThisMachineCanBeRead() {
    ResourcePressure here = new ResourcePressure(Path.of("/proc"), Path.of("/sys"));
    ResourcePressure.Snapshot mark = here.snapshot(service());
    assertThat(mark.faults()).isPositive();
    assertThat(mark.running()).isNotNegative();
    assertThat(mark.cpuMicros().isPresent())
        .isEqualTo(Files.isReadable(Path.of("/proc/pressure/cpu")));
  }

  /**
   * Returns the counts of now as those of a second ago: the kernel counts processor time in steps,
   * and a single one fills a shorter time.
   */
  private ResourcePressure.Snapshot secondAgo() {
    ResourcePressure.Snapshot now = shortage.snapshot(service());
    return new ResourcePressure.Snapshot(
        now.nanos() - 1_000_000_000,
        now.cpuMicros(),
        now.memoryMicros(),
        now.faults(),
        now.running(),
        now.serviceCpuMillis());
  }

  /** The process of this test. */
  private static Service service() {
    return new Service(
        "web",
        Service.Kind.UNIT,
        Service.State.RUNS,
        List.of(ProcessHandle.current().pid()),
        90_000,
        "runs");
  }

  /** {@code programs}: with the one that reads the file. */
  private void running(int programs) throws IOException {
    write("loadavg", "0.20 0.18 0.12 " + programs + "/80 11206\n");
  }

  private void pressure(String of, String micros) throws IOException {
    write(
        "pressure/" + of,
        "some avg10=0.00 avg60=0.00 avg300=0.00 total="
            + micros
            + "\nfull avg10=0.00 avg60=0.00 avg300=0.00 total=0\n");
  }

  private void write(String name, String text) throws IOException {
    Path file = proc.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }
}
