package io.echofield.swarmkit.machine.network;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of /proc as Linux 6.18 writes them. */
class PortUserTest {
  private static final String TABLE =
      """
        sl  local_address rem_address   st tx_queue rx_queue tr tm->when retrnsmt   uid  timeout inode
         0: 0100007F:22B3 0100007F:9C40 01 00000000:00000000 00:00000000 00000000     0        0 41 1 0
         1: 00000000:22B3 00000000:0000 0A 00000000:00000000 00:00000000 00000000   113        0 42 1 0
      """;

  @TempDir Path proc;

  private void table(String name, String text) throws IOException {
    Files.createDirectories(proc.resolve("net"));
    Files.writeString(proc.resolve("net").resolve(name), text);
  }

  private void process(int pid, String name, String socket, String group) throws IOException {
    Path folder = Files.createDirectories(proc.resolve(pid + "/fd")).getParent();
    Files.createSymbolicLink(folder.resolve("fd/7"), Path.of(socket));
    Files.writeString(folder.resolve("comm"), name + "\n");
    Files.writeString(folder.resolve("cgroup"), "0::" + group + "\n");
  }

  @Test
  void theListenerIsNamedWithItsService() throws Exception {
    table("tcp", TABLE);
    process(611, "client", "socket:[41]", "/user.slice");
    process(612, "mosquitto", "socket:[42]", "/system.slice/mosquitto.service");
    assertThat(PortUser.of(proc, 8883))
        .contains(new PortUser("mosquitto", 612, Optional.of("mosquitto.service")));
    assertThat(PortUser.of(proc, 1883)).isEmpty();
  }

  @Test
  void aProgramThatOnlyRootMaySeeHasNoName() throws Exception {
    table("tcp6", TABLE);
    assertThat(PortUser.of(proc, 8883)).contains(new PortUser("", 0, Optional.empty()));
  }

  @Test
  void thisProcessIsFound() throws Exception {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(PortUser.of(socket.getLocalPort()).map(PortUser::pid))
          .contains(ProcessHandle.current().pid());
    }
  }
}
