package io.echofield.swarmkit.machine.process;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.machine.Daemons;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PackageLocksTest {
  @TempDir Path folder;

  /** Interrupts a script during its installation, which is between these texts. */
  private FutureTask<Program.Result> interrupted(String before, String rest) throws IOException {
    Files.createDirectories(folder.resolve("var/lib/dpkg"));
    String text =
        """
        #!/bin/sh
        cd '%s'
        %sexec 9>var/lib/dpkg/lock
        : >began
        until [ -e go ]; do sleep 0.05; done
        sleep 0.3
        : >installed
        %s
        """
            .formatted(folder, before, rest);
    Path script = Files.writeString(folder.resolve("install"), text);
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwx------"));
    FutureTask<Program.Result> run =
        new FutureTask<>(() ->
            Program.runVerboseScript(
                List.of(script.toString()), System.nanoTime() + TimeUnit.HOURS.toNanos(1)));
    Thread thread = Daemons.start("install", run);
    await("it installs").until(() -> Files.exists(folder.resolve("began")));
    thread.interrupt();
    await("it has found the installation, and waits again")
        .until(() -> !thread.isInterrupted() && thread.getState() == Thread.State.TIMED_WAITING);
    Files.createFile(folder.resolve("go"));
    return run;
  }

  @Test
  void aScriptIsStoppedOnlyAfterItsInstallation() throws Exception {
    assertThatThrownBy(interrupted("", "exec 9>&-; sleep 600")::get)
        .hasCauseInstanceOf(Program.StoppedException.class);
    assertThat(folder.resolve("installed")).exists();
  }

  @Test
  void aScriptThatEndsWithItsInstallationKeepsItsResult() throws Exception {
    assertThat(interrupted("", "echo fine").get().output()).isEqualTo("fine\n");
  }

  @Test
  void theLineAfterTheInstallerDoesNotRunButTheTrapDoes() throws Exception {
    FutureTask<Program.Result> run =
        interrupted(
            "trap ': >cleaned; exit 1' TERM; (",
            "until grep -q '^State:.T' /proc/$$/status; do sleep 0.05; done); : >next");

    assertThatThrownBy(run::get).hasCauseInstanceOf(Program.StoppedException.class);
    assertThat(folder.resolve("cleaned")).exists();
    assertThat(folder.resolve("next")).doesNotExist();
  }
}
