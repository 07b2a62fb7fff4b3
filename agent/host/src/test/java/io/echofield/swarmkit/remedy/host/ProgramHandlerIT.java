package io.echofield.swarmkit.remedy.host;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.remedy.RemedyException;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Waits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs.Nothing
class ProgramHandlerIT {
  @TempDir Path folder;

  @Test
  void theLastLineAndTheExitCodeAreReported() throws Exception {
    Path good = program("good", "echo one; echo \"<$1>\"");
    assertThat(run(false, Map.of("command", good + " {x}", "x", "; rm -rf / $(id)")))
        .isEqualTo(good + " is done: <; rm -rf / $(id)>");
    Path bad = program("bad", "echo no modem >&2; exit 3");
    assertThatThrownBy(() -> run(false, Map.of("command", bad.toString())))
        .isInstanceOf(RemedyException.class)
        .hasMessage(bad + " failed with exit code 3: no modem");
  }

  @Test
  void leftoverProcessesAreEndedAndReportedUnlessTheyAreDaemons() throws Exception {
    Path leaves = program("leaves", "sleep 50 & echo $! >" + folder.resolve("pid"));
    assertThat(run(false, Map.of("command", leaves.toString())))
        .endsWith("ended what it left running, write `daemon: true` if that is to live on");
    run(false, Map.of("command", leaves.toString(), "daemon", "true"));
    long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
    assertThat(ProcessHandle.of(pid).orElseThrow().destroyForcibly()).isTrue();
  }

  @Test
  void aServiceStartedByACommandKeepsRunning() throws Exception {
    Path service = program("service", "sleep 50 & echo $! >" + folder.resolve("pid"));
    assertThat(run(false, Map.of("command", service + " web restart")))
        .isEqualTo(service + " is done");
    long pid = Long.parseLong(Files.readString(folder.resolve("pid")).strip());
    assertThat(ProcessHandle.of(pid).orElseThrow().destroyForcibly()).isTrue();
  }

  @Test
  void aDryRunRunsNothingButSeesWhatWouldBeRefused() throws Exception {
    Path mark = folder.resolve("mark");
    Path program = program("touch", "touch " + mark);
    assertThat(run(true, Map.of("command", program + " a")))
        .isEqualTo("would run " + program + " a");
    assertThat(mark).doesNotExist();
    Files.setPosixFilePermissions(program, PosixFilePermissions.fromString("rwxrwxrwx"));
    assertThatThrownBy(() -> run(true, Map.of("command", program.toString())))
        .hasMessageContaining("others may change it; type: chmod go-w " + program);
  }

  @Test
  void parametersMustMatchThePlaceholders() {
    assertThatThrownBy(() -> run(false, Map.of("command", "/bin/true {a}", "b", "c")))
        .hasMessage("the command needs the parameters [a] but has [b]");
  }

  @Test
  void aRebootUsesTheFirstAvailableProgram() throws Exception {
    Path asked = folder.resolve("asked");
    PowerHandler reboot = PowerHandler.reboot(folder);
    long end = Waits.ampleDeadlineNanos();
    assertThatThrownBy(() -> reboot.run(new TreeMap<>(), false, end))
        .hasMessageContaining("{reboot: /path/of/a/program}");
    Files.createDirectories(folder.resolve("sbin"));
    program("sbin/reboot", "echo reboot \"$@\" >>" + asked);
    assertThat(reboot.run(new TreeMap<>(), false, end)).startsWith("asked for reboot by ");
    program("sbin/shutdown", "echo shutdown \"$@\" >>" + asked);
    assertThat(reboot.run(new TreeMap<>(), true, end)).endsWith("sbin/shutdown -r now");
    reboot.run(new TreeMap<>(), false, end);
    PowerHandler.poweroff(folder).run(new TreeMap<>(), false, end);
    Path own = program("own", "echo own \"$@\" >>" + asked);
    reboot.run(new TreeMap<>(Map.of("program", own + " now")), false, end);
    assertThat(Files.readAllLines(asked))
        .containsExactly("reboot", "shutdown -r now", "shutdown -h now", "own now");
  }

  private static String run(boolean dryRun, Map<String, String> parameters) throws RemedyException {
    long end = Waits.ampleDeadlineNanos();
    return new ProgramHandler().run(new TreeMap<>(parameters), dryRun, end);
  }

  private Path program(String name, String script) throws IOException {
    Path file = Files.writeString(folder.resolve(name), "#!/bin/sh\n" + script + "\n");
    return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
