package io.echofield.swarmkit.check.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.check.CheckException;
import io.echofield.swarmkit.check.HealthCheck;
import io.echofield.swarmkit.core.health.HealthState;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostChecksTest {
  private static final HostThresholds LIMITS = HostThresholds.DEFAULT;
  private static final CheckSettings USUAL = CheckSettings.DEFAULT;

  @TempDir Path root;
  private Path proc;
  private Path sys;

  @BeforeEach
  void folders() throws IOException {
    proc = Files.createDirectory(root.resolve("proc"));
    sys = Files.createDirectory(root.resolve("sys"));
  }

  @Test
  void thisMachineReportsDiskMemoryAndLoad() throws Exception {
    List<Reading> readings = new ArrayList<>();
    for (HealthCheck check : HostChecks.all(root, USUAL).values()) {
      readings.addAll(run(check));
    }
    assertThat(readings)
        .extracting(Reading::name)
        .contains("disk_pct", "disk_free_pct", "disk_free_mb", "mem_pct", "load1");
    assertThat(readings)
        .filteredOn(reading -> reading.name().endsWith("_pct"))
        .allSatisfy(reading -> assertThat(reading.milli()).isBetween(0L, 100_000L));
  }

  @Test
  void withoutProcTheJvmReportsMemoryAndLoad() throws Exception {
    var checks = HostChecks.all(proc, sys, root, USUAL);
    assertThat(run(checks.get("memory")).get(0).milli()).isBetween(1L, 100_000L);
    assertThat(run(checks.get("load")).get(0).milli()).isNotNegative();
    assertThat(run(checks.get("temperature"))).isEmpty();
    assertThat(run(checks.get("battery"))).isEmpty();
  }

  @Test
  void aWeakPowerSupplyIsReported() throws Exception {
    HealthCheck check = HostChecks.all(proc, sys, root, USUAL).get("voltage");
    assertThat(run(check)).isEmpty();
    Path alarm = sys.resolve("class/hwmon/hwmon1/in0_lcrit_alarm");
    write(alarm, "0\n");
    assertThat(run(check)).containsExactly(new Reading("undervoltage", 0, HealthState.OK));
    write(alarm, "1\n");
    assertThat(run(check))
        .containsExactly(new Reading("undervoltage", 1_000, HealthState.DEGRADED));
  }

  /** Sizes are in gigabytes. A twentieth is reserved for root, as on ext4. */
  @ParameterizedTest(name = "{1} GB of {0} free")
  @CsvSource({
    "100, 95, 0,     100000, 95000, OK",
    "100, 47, 50.5,  49500,  47000, OK",
    "100, 9,  90.5,  9500,   9000,  DEGRADED",
    "100, 0,  100,   0,      0,     CRITICAL",
    "200000, 100000, 47.4, 52600, 100000000, OK"
  })
  void diskIsCountedAsByDf(
      long total, long usable, double usedPct, long free, long mb, HealthState state) {
    long giga = 1_000_000_000L;
    List<Reading> readings =
        DiskCheck.ofData(proc, root, LIMITS.diskFreePct())
            .readings(total * giga, (usable + total / 20) * giga, usable * giga);
    assertThat(readings)
        .containsExactly(
            new Reading("disk_pct", Math.round(usedPct * 1_000), HealthState.OK),
            new Reading("disk_free_pct", free, state),
            new Reading("disk_free_mb", mb * 1_000, HealthState.OK));
  }

  @Test
  void aStoreWithoutSizeGivesNoReadingAndAMissingFolderFailsTheCheck() {
    DiskCheck check = DiskCheck.ofData(proc, root.resolve("missing"), LIMITS.diskFreePct());
    assertThat(check.readings(0, 0, 0)).isEmpty();
    assertThatThrownBy(() -> run(check))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("missing");
  }

  @ParameterizedTest(name = "{0} kB available of 8 GB")
  @CsvSource({"4000000, 50000, OK", "800000, 90000, DEGRADED", "100000, 98800, CRITICAL"})
  void usedMemoryIsTotalMinusAvailable(long available, long milli, HealthState state)
      throws Exception {
    write(
        proc.resolve("meminfo"),
        "MemTotal:        8000000 kB\nMemFree:          200000 kB\nMemAvailable:    "
            + available
            + " kB\n"
            + "Buffers:          100000 kB\n"
            + "Cached:           300000 kB\n"
            + "HugePages_Total: 0\n");
    assertThat(run(new MemoryCheck(proc, sys, LIMITS.memoryPct())))
        .containsExactly(new Reading("mem_pct", milli, state));
  }

  @Test
  void oldKernelsReportFreeBuffersAndCache() throws Exception {
    write(
        proc.resolve("meminfo"),
        "MemTotal: 1000 kB\nMemFree: 100 kB\nBuffers: 100 kB\nCached: 300 kB\n");
    assertThat(run(new MemoryCheck(proc, sys, LIMITS.memoryPct())))
        .containsExactly(new Reading("mem_pct", 50_000, HealthState.OK));
  }

  @ParameterizedTest(name = "\"{0}\"")
  @CsvSource({"'MemTotal: 0 kB'", "'MemTotal: 10 kB'", "'MemFree: 1 kB'", "'MemTotal: x kB'"})
  void aStrangeMeminfoIsAFailedCheck(String content) throws Exception {
    write(proc.resolve("meminfo"), content + "\n");
    assertThatThrownBy(() -> run(new MemoryCheck(proc, sys, LIMITS.memoryPct())))
        .isInstanceOf(CheckException.class)
        .hasMessageContaining("meminfo");
  }

  @ParameterizedTest(name = "load {0} on {1} cores")
  @CsvSource({
    "0.42, 1, 420, OK",
    "7.99, 4, 7990, OK",
    "8.00, 4, 8000, DEGRADED",
    "120.00, 20, 120000, CRITICAL"
  })
  void loadIsJudgedPerCore(String load, int cores, long milli, HealthState state) throws Exception {
    write(sys.resolve("devices/system/cpu/online"), cores == 1 ? "0\n" : "0-1,3-" + cores + "\n");
    write(proc.resolve("loadavg"), load + " 0.57 0.29 5/123 9538\n");
    assertThat(run(new LoadCheck(proc, sys, LIMITS.loadPerCore())))
        .containsExactly(new Reading("load1", milli, state));
  }

  @Test
  void aStrangeOrMissingLoadIsAFailedCheck() throws Exception {
    LoadCheck check = new LoadCheck(proc, sys, LIMITS.loadPerCore());
    assertThatThrownBy(() -> run(check)).isInstanceOf(CheckException.class);
    write(proc.resolve("loadavg"), "much\n");
    assertThatThrownBy(() -> run(check)).isInstanceOf(CheckException.class);
  }

  @Test
  void theHottestPlausibleSensorCounts() throws Exception {
    write(sys.resolve("class/thermal/thermal_zone0/temp"), "41000\n");
    write(sys.resolve("class/thermal/thermal_zone1/temp"), "127000\n");
    write(sys.resolve("class/thermal/thermal_zone2/temp"), "-273200\n");
    write(sys.resolve("class/thermal/cooling_device0/temp"), "99000\n");
    write(sys.resolve("class/hwmon/hwmon0/temp1_input"), "none\n");
    write(sys.resolve("class/hwmon/hwmon0/temp2_input"), "85500\n");
    write(sys.resolve("class/hwmon/hwmon1/temp1_max"), "100000\n");
    Files.createDirectories(sys.resolve("class/hwmon/hwmon1/temp3_input"));
    assertThat(run(new TemperatureCheck(sys, LIMITS.temperatureC(), List.of())))
        .containsExactly(new Reading("temp_c", 85_500, HealthState.DEGRADED));
  }

  @Test
  void afterItsDeadlineTheThermometerReadsNoFurther() throws Exception {
    write(sys.resolve("class/thermal/thermal_zone0/temp"), "41000\n");
    assertThat(
            new TemperatureCheck(sys, LIMITS.temperatureC(), List.of()).run(System.nanoTime() - 1))
        .isEmpty();
  }

  @ParameterizedTest(name = "{0}, ignoring {1}")
  @CsvSource({
    "125000 45000, '', 45000",
    "-127000 45000, '', 45000",
    "0 45000, '', 45000",
    "0 -5000, '', -5000",
    "0, '', 0",
    "110000 45000, modem, 45000",
    "110000 45000, thermal_zone0, 45000",
    "110000 45000, cpu, 110000"
  })
  void aSensorThatIsWiredToNothingOrIgnoredDoesNotCount(String values, String ignored, long milli)
      throws Exception {
    String[] zones = values.split(" ");
    for (int i = 0; i < zones.length; i++) {
      Path zone = sys.resolve("class/thermal/thermal_zone" + i);
      write(zone.resolve("temp"), zones[i] + "\n");
      write(zone.resolve("type"), (i == 0 ? "modem" : "cpu") + "\n");
    }
    List<String> names = ignored.isEmpty() ? List.of() : List.of(ignored);
    assertThat(run(new TemperatureCheck(sys, LIMITS.temperatureC(), names)))
        .extracting(Reading::milli)
        .containsExactly(milli);
  }

  @Test
  void aHotSensorIsNamed() throws Exception {
    write(sys.resolve("class/hwmon/hwmon3/name"), "nvme\n");
    write(sys.resolve("class/hwmon/hwmon3/temp1_input"), "96000\n");
    assertThat(
            new TemperatureCheck(sys, LIMITS.temperatureC(), List.of())
                .look(Waits.ampleDeadlineNanos())
                .reasons())
        .containsEntry("temp_c", "sensor nvme");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "'0::/system.slice/ef.service', system.slice/memory, '', 90, DEGRADED",
    "'0::/system.slice/ef.service', system.slice/ef.service/memory, '', 90, DEGRADED",
    "'0::/', memory, '', 90, DEGRADED",
    "'4:memory:/docker/abc', memory/memory, total_, 90, DEGRADED",
    "'4:cpu,memory:/a', memory/a/memory, total_, 90, DEGRADED",
    "'4:cpu:/a', memory/a/memory, total_, 50, OK"
  })
  void aContainerOrServiceIsJudgedByItsMemoryLimit(
      String own, String files, String prefix, long percent, HealthState state) throws Exception {
    boolean old = !prefix.isEmpty();
    Path folder = sys.resolve("fs/cgroup").resolve(files).getParent();
    write(proc.resolve("self/cgroup"), "7:pids:/x\n" + own + "\n");
    write(folder.resolve(old ? "memory.limit_in_bytes" : "memory.max"), "100000000\n");
    write(folder.resolve(old ? "memory.usage_in_bytes" : "memory.current"), "95000000\n");
    write(folder.resolve("memory.stat"), "anon 1\n" + prefix + "inactive_file 5000000\n");
    write(proc.resolve("meminfo"), "MemTotal: 8000000 kB\nMemAvailable: 4000000 kB\n");
    assertThat(run(new MemoryCheck(proc, sys, LIMITS.memoryPct())))
        .containsExactly(new Reading("mem_pct", percent * 1_000, state));
  }

  @Test
  void lowHostMemoryReducesTheMemoryAvailableToAContainer() throws Exception {
    write(proc.resolve("self/cgroup"), "0::/\n");
    write(sys.resolve("fs/cgroup/memory.max"), "1024000000\n");
    write(sys.resolve("fs/cgroup/memory.current"), "1000\n");
    write(proc.resolve("meminfo"), "MemTotal: 8000000 kB\nMemAvailable: 20000 kB\n");
    assertThat(run(new MemoryCheck(proc, sys, LIMITS.memoryPct())))
        .containsExactly(new Reading("mem_pct", 98_000, HealthState.CRITICAL));
  }

  @Test
  void onAMacReclaimablePagesCountAsAvailable() {
    String text =
        """
        Mach Virtual Memory Statistics: (page size of 16384 bytes)
        Pages free:                               10.
        Pages active:                         293214.
        Pages inactive:                           20.
        Pages speculative:                         3.
        """;
    assertThat(JvmMemoryCheck.parseAvailableBytes(text)).hasValue(33L * 16_384);
    assertThat(JvmMemoryCheck.parseAvailableBytes("")).isEmpty();
  }

  @Test
  void aValueNearAThresholdDoesNotFlipItsStateOnEachCheck() {
    Hysteresis high = Hysteresis.high(Limit.of(80, 100));
    List<HealthState> states =
        Stream.of(79_999L, 80_000L, 78_000L, 77_999L, 79_999L, 100_000L, 99_000L, 97_999L, 70_000L)
            .map(high::classify)
            .toList();
    assertThat(states)
        .extracting(HealthState::word)
        .containsExactly(
            "ok", "degraded", "degraded", "ok", "ok", "critical", "critical", "degraded", "ok");
  }

  @ParameterizedTest(name = "{0} at {1} and {2} percent")
  @CsvSource({
    "Discharging, 90, 70, 80000, OK",
    "Discharging, 40, 0,  20000, DEGRADED",
    "Not charging, 5, 4,  4500,  CRITICAL",
    "Charging,    5,  4,  4500,  OK"
  })
  void theMachinesOwnBatteriesCount(
      String status, int first, int second, long milli, HealthState state) throws Exception {
    battery("BAT0", "Battery", "System", status, first);
    battery("BAT1", "Battery", "", "Unknown", second);
    battery("AC", "Mains", "", "", 100);
    battery("hidpp_battery_0", "Battery", "Device", "Discharging", 1);
    battery("BAT2", "Battery", "System", "Unknown", 999);
    assertThat(run(new BatteryCheck(sys, LIMITS.batteryPct())))
        .containsExactly(new Reading("battery_pct", milli, state));
  }

  private void battery(String name, String type, String scope, String status, int percent)
      throws IOException {
    Path folder = sys.resolve("class/power_supply").resolve(name);
    write(folder.resolve("type"), type + "\n");
    write(folder.resolve("scope"), scope + "\n");
    write(folder.resolve("status"), status + "\n");
    write(folder.resolve("capacity"), percent + "\n");
  }

  private static void write(Path file, String content) throws IOException {
    Files.createDirectories(file.getParent());
    Files.writeString(file, content);
  }

  private static List<Reading> run(HealthCheck check) throws CheckException {
    return check.run(Waits.ampleDeadlineNanos());
  }
}
