package io.echofield.swarmkit.tools.it.service;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * An agent under a service manager: a real socket that is told by the real {@code systemd-notify}.
 */
@Needs.Systemd
@Needs.Python
class SystemdIT extends InLab {
  private static final String LISTENER =
      """
      import socket, sys
      manager = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
      manager.bind(sys.argv[1])
      while True:
          print(manager.recv(4096).decode(), flush=True)
      """;

  @Test
  void systemdIsNotifiedOfStartLivenessAndStop() throws Exception {
    Path socket = folder.resolve("notify");
    Path heard = Files.createFile(folder.resolve("heard"));
    lab.start(List.of("python3", "-c", LISTENER, socket.toString()), heard, heard);
    await("the manager listens", Lab.START_MAX).until(() -> Files.exists(socket));
    Process agent = service(socket);

    await("ready", Lab.START_MAX).until(() -> lines(heard).contains("READY=1"));
    assertThat(lines(heard)).contains("STATUS=a accepts commands");
    assertThat(lab.run("status").out()).contains("a ");
    await("a sign of life, again and again", Lab.START_MAX)
        .until(() -> lines(heard).stream().filter("WATCHDOG=1"::equals).count() >= 3);
    assertThat(lines(heard)).doesNotContain("STOPPING=1");

    assertThat(lab.run("agent", "stop").exit()).isZero();
    assertThat(agent.waitFor()).isZero();
    assertThat(lines(heard)).contains("STOPPING=1");
    assertThat(lines(heard).stream().filter("READY=1"::equals)).hasSize(1);
  }

  @Test
  void anAgentThatCannotNotifySystemdKeepsRunningAndLogsItOnce() throws Exception {
    Path nobody = folder.resolve("nobody");
    Process agent = service(nobody);
    await("it answers", Lab.START_MAX).until(() -> lab.run("status").exit() != 69);
    assertThat(lab.run("agent", "stop").exit()).isZero();
    assertThat(agent.waitFor()).isZero();
    assertThat(Files.readString(folder.resolve("agent.log")))
        .containsOnlyOnce("service_manager=unreachable");
  }

  /** Starts node a as a service manager would, with a watchdog of half a second. */
  private Process service(Path socket) throws IOException {
    List<String> command = new ArrayList<>(List.of("env", "NOTIFY_SOCKET=" + socket));
    command.add("WATCHDOG_USEC=500000");
    command.add(lab.home().resolve("bin/echofield").toString());
    command.addAll(List.of("agent", "run", "-n", "a", "--data-dir", lab.data("a").toString()));
    Path log = folder.resolve("agent.log");
    return lab.start(command, log, log);
  }

  private static List<String> lines(Path file) throws IOException {
    return Files.readAllLines(file);
  }
}
