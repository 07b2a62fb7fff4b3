package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.fixtures.TestMachine;
import io.echofield.swarmkit.machine.network.Interfaces;
import io.echofield.swarmkit.machine.service.Services;
import io.echofield.swarmkit.remedy.RemediationHandler;
import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs.Python
@Needs.Tools
class RestartHandlerIT {
  @Test
  void aKilledServiceIsRestartedAndItsTracesAreKept(@TempDir Path root) throws Exception {
    try (TestMachine machine = new TestMachine(root)) {
      machine.runWebScript("start");
      assertThat(run(root, "ef-web", true)).isEqualTo("would restart ef-web (init script)");
      machine.signal("KILL");
      assertThat(run(root, "ef-web", false))
          .isEqualTo(
              "restarted ef-web (init script), process "
                  + machine.pid()
                  + "; before that wrote /x/diagnostics.txt");
    }
  }

  @Test
  void aStartThatDoesNotReturnIsReported(@TempDir Path root) throws Exception {
    try (TestMachine machine = new TestMachine(root)) {
      machine.writePlainInitScript("", machine.killCommand());
      assertThat(run(root, "ef-web", false, 14))
          .matches(
              "restarted ef-web \\(init script\\), process [0-9]+; its start does not return: end the"
                  + " line that runs the program with &, or add -b to start-stop-daemon; before.*");
      machine.runWebScript("stop");
    }
  }

  @Test
  void unknownTargetsAndTheLoopbackAreRefused(@TempDir Path root) {
    assertThatThrownBy(() -> run(root, "ef-none", true))
        .isInstanceOf(RemedyException.class)
        .hasMessage("cannot find ef-none: no unit, init script, container or network interface");
    assertThatThrownBy(() -> run(root, "lo", false))
        .hasMessage("lo is the loopback, which this machine itself needs");
  }

  private static String run(Path root, String name, boolean dryRun) throws RemedyException {
    return run(root, name, dryRun, Waits.ampleTimeout().toSeconds());
  }

  private static String run(Path root, String name, boolean dryRun, long seconds)
      throws RemedyException {
    RemediationHandler diagnostics = (parameters, dry, end) -> "wrote /x/diagnostics.txt";
    return new DiagnosedHandler(
            new RestartHandler(new Services(root), new Interfaces(root)), diagnostics)
        .run(
            new TreeMap<>(Map.of("service", name)),
            dryRun,
            System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds));
  }
}
