package io.echofield.swarmkit.app.settings.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.app.AgentFlags;
import io.echofield.swarmkit.app.SettingsFixture;
import io.echofield.swarmkit.app.SettingsResult;
import io.echofield.swarmkit.machine.ThisUser;
import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.testing.AlsoAsRoot;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a right configuration lacks on this machine. */
@AlsoAsRoot
class PreflightTest {
  @TempDir Path folder;

  @Test
  void aMissingPasswordFileIsReported() {
    SettingsFixture machine = new SettingsFixture(folder);
    SettingsFixture.write(machine.work.resolve("there"), "secret");
    machine.file(
        """
        links:
          - {name: mast, mqtt: "mqtt://mast", username: a, password_file: missing}
          - {name: hq, mqtt: "mqtt://hq", username: a, password_file: there}
          - {name: drop, files: later}
        """);
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .containsExactly(
            "echo_config.yaml:2:5: there is no password file "
                + machine.work.resolve("missing")
                + " on this machine; the link mast stays down until this is fixed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "collect: [{topics: [a], broker: '%s'}]",
        "health: {checks: {mqtt: {tank: {topic: a, broker: '%s'}}}}"
      })
  void theMissingFilesOfASensorsBrokerAreReported(String config) {
    String broker = "mqtts://me@mast?password_file=/ef-none/secret&ca_file=/ef-none/ca.pem";
    assertThat(
            new SettingsFixture(folder)
                .file(config.formatted(broker))
                .loaded(AgentFlags.none())
                .obstacles())
        .anyMatch(line -> line.contains("no password file /ef-none/secret"))
        .anyMatch(line -> line.contains("no file /ef-none/ca.pem"));
  }

  @Test
  void aFolderWithoutPermissionsIsReportedUnlessThatIsAllowed() {
    SettingsFixture machine = new SettingsFixture(folder);
    Preflight onProfile = new Preflight(machine.work::equals, services(), folder);
    SettingsResult.Loaded card = machine.file("data_dir: new/node").loaded(AgentFlags.none());
    assertThat(lines(onProfile, card))
        .containsExactly(
            "echo_config.yaml:1:11: agent run refuses "
                + machine.work.resolve("new/node")
                + " on this machine, because its file system has no Unix permissions; choose"
                + " another "
                + "folder, or see unprotected_data");
    machine.file("data_dir: new/node\nunprotected_data: true");
    assertThat(lines(onProfile, machine.loaded(AgentFlags.none()))).isEmpty();
  }

  /** Those of a machine with two init scripts. */
  private ServicePreflight services() {
    Path scripts = SettingsFixture.make(folder.resolve("machine/etc/init.d"));
    Stream.of("ef-web", "ef-postgresql")
        .map(scripts::resolve)
        .peek(script -> SettingsFixture.write(script, "PIDFILE=/run/ef-none.pid"))
        .forEach(script -> assertThat(script.toFile().setExecutable(true)).isTrue());
    return new ServicePreflight(new Services(folder.resolve("machine")), new Interfaces());
  }

  @Test
  void aMissingServiceIsReportedOnceWithTheNearestName() {
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file(
        """
        health:
          checks:
            service:
              ef-web: running
              ef-wbe: running
              db: {name: ef-postgres, url: "tcp://127.0.0.1:5432"}
        remediation:
          rules:
            - {when: ef-wbe down, do: [{restart: ef-wbe}, {restart: lo}]}
            - {when: db down, do: {restart: other}}
        """);
    assertThat(ofServices(services(), machine))
        .containsExactly(
            "echo_config.yaml:5:15: there is no service ef-wbe on this machine, so the check ef_wbe"
                + " cannot run and restart-ef-wbe will fail; the nearest is ef-web",
            "echo_config.yaml:6:11: there is no service ef-postgres on this machine, so the check db"
                + " only uses its liveness probe; the nearest is ef-postgresql",
            "echo_config.yaml:10:27: there is no service other on this machine, so restart-other"
                + " will fail");
  }

  @Test
  void aServiceWhoseStopLooksLikeACrashIsReportedOnceIfARuleRestartsIt() {
    ServicePreflight services = services();
    String start = "start-stop-daemon -S -b -m -p /run/ef-none.pid -x /bin/none\n";
    String stop = "start-stop-daemon -K -p /run/ef-none.pid --retry 10";
    Path scripts = folder.resolve("machine/etc/init.d");
    SettingsFixture.write(scripts.resolve("ef-web"), start + stop);
    SettingsFixture.write(scripts.resolve("ef-postgresql"), start + stop + " --remove-pidfile");
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file(
        """
        health: {checks: {service: {ef-web: running, ef-postgresql: running}}}
        remediation:
          rules:
            - {when: ef-web down, do: {restart: ef-web}}
            - {when: ef-web down for 1h, do: {restart: ef-web}}
            - {when: ef-postgresql down, do: {restart: ef-postgresql}}
        """);
    assertThat(ofServices(services, machine))
        .containsExactly(
            "echo_config.yaml:4:31: if you stop ef-web, this node starts it again, because its"
                + " script leaves the pid file behind, which looks like a crash; remove the"
                + " file on stop"
                + " (--remove-pidfile, or rm), or type first: echofield agent pause");
  }

  @Test
  void aScriptWithAStatusCommandIsNotRunAndIsNoObstacle() {
    ServicePreflight services = services();
    String script = "#!/bin/sh\necho $1 >>$0.runs\ncase $1 in status) echo runs ;; esac\n";
    Path scripts = folder.resolve("machine/etc/init.d");
    SettingsFixture.write(scripts.resolve("ef-web"), script);
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file(
        """
        health: {checks: {service: {ef-web: running}}}
        remediation: {rules: [{when: ef-web down, do: {restart: ef-web}}]}
        """);
    assertThat(ofServices(services, machine)).isEmpty();
    assertThat(scripts.resolve("ef-web.runs")).doesNotExist();
  }

  @Test
  void aScriptWithoutStatusIsReportedOnceIfACheckUsesIt() {
    ServicePreflight services = services();
    String script = "#!/bin/sh\ncase $1 in start) /bin/none & ;; stop) killall none ;; esac";
    Path scripts = folder.resolve("machine/etc/init.d");
    SettingsFixture.write(scripts.resolve("ef-web"), script);
    SettingsFixture.write(scripts.resolve("ef-postgresql"), script);
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file(
        """
        health: {checks: {service: {ef-web: running}}}
        remediation:
          rules:
            - {when: ef-web down, do: [{restart: ef-web}, {restart: ef-postgresql}]}
        """);
    assertThat(ofServices(services, machine))
        .containsExactly(
            "echo_config.yaml:1:37: /etc/init.d/ef-web has neither a status nor a pid file, so this"
                + " node cannot tell a stop from a crash and will not restart ef-web; make"
                + " the script write the PID to /run/ef-web.pid on start and remove that"
                + " file on stop");
  }

  @Test
  void aMissingSensorIsReportedWithTheAvailableOnes() {
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file("health: {checks: {temperature: {ignore: [cpu-thermal, gpu]}}}");
    Preflight obstacles = new Preflight(path -> false, services(), folder);
    String line = "echo_config.yaml:1:41: there is no sensor %s on this machine; ";
    assertThat(lines(obstacles, machine.loaded(AgentFlags.none())))
        .containsExactly(line.formatted("cpu-thermal or gpu") + "it has none");
    Path zone = SettingsFixture.make(folder.resolve("class/thermal/thermal_zone0"));
    SettingsFixture.write(zone.resolve("type"), "cpu-thermal\n");
    assertThat(lines(obstacles, machine.loaded(AgentFlags.none())))
        .containsExactly(line.formatted("gpu") + "available sensors: cpu-thermal, thermal_zone0");
  }

  @Test
  void aFolderThatCannotBeCleanedIsReported() {
    SettingsFixture machine = new SettingsFixture(folder);
    machine.file(
        """
        remediation:
          rules:
            - {when: disk down, do: {clean-directory: %1$s, older_than: 3d}}
            - {when: disk down, do: {clean-directory: %1$s/none, older_than: 3d}}
            - {when: disk down, do: {clean-directory: /etc, older_than: 3d}}
        """
            .formatted(machine.work));
    assertThat(machine.loaded(AgentFlags.none()).obstacles())
        .containsExactlyInAnyOrder(
            "echo_config.yaml:4:29: clean-none will fail on this machine: refused to clean "
                + machine.work
                + "/none: there is no such folder",
            "echo_config.yaml:5:29: clean-etc will fail on this machine: refused to clean /etc:"
                + " it belongs to the system; name a folder with files of your own");
  }

  /** Returns the obstacles without that of every restart by an ordinary user: it needs root. */
  private List<String> ofServices(ServicePreflight services, SettingsFixture machine) {
    Preflight obstacles = new Preflight(path -> false, services, folder);
    List<String> lines = new ArrayList<>(lines(obstacles, machine.loaded(AgentFlags.none())));
    assertThat(lines.removeIf(line -> line.contains("will fail: it needs root privileges")))
        .isNotEqualTo(ThisUser.isRoot());
    return lines;
  }

  private static List<String> lines(Preflight obstacles, SettingsResult.Loaded loaded) {
    return obstacles.warnings(loaded.settings(), loaded.chosen(), loaded.file());
  }
}
