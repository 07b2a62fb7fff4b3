package io.echofield.swarmkit.tools.it.healing;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.check.host.LocalService;
import io.echofield.swarmkit.core.health.Reading;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A real systemd, in a copy of this machine, decides what state a unit is in. */
@Needs.Root
@Needs.Systemd
@Needs.Tools
class UnitStatesIT extends InLab {
  /** The lines of {@link UnitStates}, as a pattern. */
  private static final String STATES =
      """
      loop: FAILING restarted ([3-9]|[1-9][0-9]+) times in [0-9]+ s: exit code 7
      turns: (STARTING activating \\(auto-restart\\)|RUNS active \\(running\\))
      gone: DOWN failed: exit code 1
      late: DOWN failed: timeout, signal 15
      never: STARTING activating \\(start\\)
      well: RUNS active \\(running\\)
      idle: IDLE idle.socket starts it when needed
      broken: FAILING failed: exit code 1
      backup: RUNS waits for backup.timer
      shut: STOPPED it is masked; to allow its start, type: sudo systemctl unmask shut
      odd: STOPPED its unit file is invalid; type: systemctl status odd
      old: RUNS active \\(running\\)
      check: idle_up 1 ok, idle_procs 0 ok, idle_mb 0 ok, idle_starts 0 ok
      then idle: IDLE idle.socket starts it when needed
      check: broken_up 0 critical, broken_procs 0 ok, broken_mb 0 ok, broken_starts 0 ok
      then broken: FAILING failed: exit code 1
      stopped: STOPPED inactive \\(dead\\)
      restart: .* Unit shut.service is masked. To allow it, type: sudo systemctl unmask shut
      killed: DOWN no tail process; its PID [0-9]+ now belongs to sleep, started [0-9:]{5} UTC
      restarted: RUNS active \\(running\\)
      remark: its old pid file is /run/old.pid.old now, other lives: true
      with vpn: done RUNS RUNS RUNS, spare waits for spare.timer
      without vpn: failed DOWN DOWN RUNS, spare waits for spare.timer
      with vpn again: done RUNS RUNS RUNS, spare waits for spare.timer
      with a guest: done RUNS RUNS RUNS, spare waits for spare.timer
      guest: RUNS active \\(running\\)
      """;

  private static final String COPY = "package/in-a-copy-of-this-machine.sh";
  private static final String UNITS = "package/units.sh";

  @Test
  void unitsAreJudgedByWhatSystemdReports() throws Exception {
    Lab.copyScripts(lab.folder(), COPY, UNITS);
    List<String> command =
        new ArrayList<>(
            List.of(
                "bash",
                lab.folder().resolve(COPY).toString(),
                "--systemd",
                lab.folder().toString(),
                lab.folder().resolve(UNITS).toString(),
                System.getProperty("java.home") + "/bin/java"));
    for (Class<?> owner :
        List.of(Reading.class, Services.class, LocalService.class, UnitStates.class)) {
      command.add(copied(owner).toString());
    }
    Lab.Result result = lab.runProgram(command);
    assertThat(result.exit()).as(result.toString()).isZero();
    assertThat(result.out()).matches(STATES);
  }

  /** The copy of the machine has its own folder for temporary files, and no other disks. */
  private Path copied(Class<?> owner) throws Exception {
    Path source = Path.of(owner.getProtectionDomain().getCodeSource().getLocation().toURI());
    Path target = lab.folder().resolve(owner.getSimpleName());
    lab.runProgram(List.of("cp", "-r", source.toString(), target.toString()));
    return target;
  }
}
