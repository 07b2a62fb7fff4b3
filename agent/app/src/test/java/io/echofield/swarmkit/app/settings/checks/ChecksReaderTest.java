package io.echofield.swarmkit.app.settings.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.check.host.CheckSettings;
import io.echofield.swarmkit.check.host.Limit;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChecksReaderTest {
  @TempDir Path folder;
  private SettingsFixture machine;

  @BeforeEach
  void machine() {
    machine = new SettingsFixture(folder);
  }

  @Test
  void checksAreNamedInShortAndLongForms() {
    CheckSettings checks =
        machine
            .settings(
                """
                health:
                  interval: 2s
                  checks:
                    temperature: {ignore: [modem, thermal_zone1]}
                    disk: {degraded: 20, video: /srv/video, usb: {path: /mnt/usb, mount: true, critical: 1}}
                    reach:
                      web: {any: [http://127.0.0.1:8080], after: my-wan, timeout: 1s, interval: 5m, pause: "02:00-03:30"}
                      my-wan: [192.0.2.1, tcp://192.0.2.4:554]
                      lte: 192.0.2.1 via wwan0
                    plugin: {procs: /usr/lib/nagios/plugins/check_procs -c 1:400}
                    service:
                      site: "http://127.0.0.1:8080/health"
                      rtl433: /data/rtl433.log within 10m
                      gpsd: running
                      db: "tcp://127.0.0.1:5432"
                      vpn: {name: wg-quick@wg0}
                      app: {log: /data/app.log, within: 1h, start: 2m}
                      logger: /data/station-*.csv within 10m
                      days: {log: ~/2026-*/day?.csv, within: 1d}
                """)
            .checks();
    assertThat(checks.ignoredSensors()).containsExactly("modem", "thermal_zone1");
    assertThat(checks.cycleMillis()).isEqualTo(2_000);
    assertThat(checks.thresholds().diskFreePct()).isEqualTo(Limit.of(20, 3));
    assertThat(checks.named())
        .extracting(check -> check.name() + ": " + check.text())
        .containsExactly(
            "video: /srv/video, degraded 20, critical 3",
            "usb: /mnt/usb, a mount, degraded 20, critical 1",
            "my_wan: 192.0.2.1, tcp://192.0.2.4:554",
            "lte: 192.0.2.1 via wwan0",
            "procs: /usr/lib/nagios/plugins/check_procs -c 1:400",
            "site: site: http://127.0.0.1:8080/health",
            "rtl433: rtl433: /data/rtl433.log within 10 min",
            "gpsd: gpsd: running",
            "db: db: tcp://127.0.0.1:5432",
            "vpn: wg-quick@wg0: running",
            "app: app: /data/app.log within 1 h",
            "logger: logger: /data/station-*.csv within 10 min",
            "days: days: " + machine.home + "/2026-*/day?.csv within 1 day",
            "web: http://127.0.0.1:8080/, every 5 min, timeout 1 s, after my_wan, pause 02:00-03:30");
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      value = {
        "reach: {disk: 192.0.2.1} | reach.disk: this name is reserved for a built-in reading",
        "reach: {Wan: 192.0.2.1} | reach.Wan: a name must match [a-z][a-z0-9_-]*; rename it",
        "reach: {wan: ftp://x} | reach.wan: must be an address, not `ftp://x`; write HOST,",
        "reach: {wan: {after: x}} | reach.wan.any: is missing; add it",
        "reach: {a: {any: h, after: b}} | a: after: there is no named check `b`; use the"
            + " name of a configured check",
        "reach: {a: {any: h, after: a}} | a: after: `a` also depends on this check; remove one",
        "reach: {a: {any: h, timeout: 1h}} | reach.a.timeout: must be 100ms to 15s, not `1h`",
        "disk: {a-rather-long-name: /x} | its reading a_rather_long_name_inodes_free_pct has more",
        "disk: {degradd: 10%} | disk.degradd: must be an absolute path, not `10%`; write",
        "plugin: {a: check_procs} | plugin.a: must begin with the absolute path of a program",
        "service: {a: walking} | service.a: must be a liveness probe, not `walking`; write"
            + " running,",
        "service: {a: x.log within 1m} | service.a: must be an absolute path, not `x.log`; write",
        "service: {a: x*.log within 1m} | service.a: must be an absolute path, not `x*.log`; write",
        "disk: {a: /srv/*} | disk.a: must be one path, not a pattern, not `/srv/*`; write it",
        "service: {a: {log: /x}} | service.a: set either `url`, or both `log` and `within`,"
            + " or none of these",
        "{disk: {a: /x}, reach: {a: h}} | reach.a: line 1 has a check of this name; choose another",
      })
  void aMistakeIsReportedWithTheNextStep(String checks, String fault) {
    String inner = checks.startsWith("{") ? checks : "{" + checks + "}";
    machine.file("health: {checks: " + inner + "}");
    assertThat(machine.faults(AgentFlags.none())).singleElement().asString().contains(fault);
  }
}
