package io.echofield.swarmkit.broker.embed;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Needs.Time
class StalledLoginsIT {
  private final List<SocketChannel> callers = new ArrayList<>();

  @Test
  void aCrowdOfSilentCallersIsCutBackAndASlowOneFromElsewhereStays(@TempDir Path folder)
      throws Exception {
    InProcessBroker broker = new InProcessBroker(Swarm.settings(folder, 0));
    int port = broker.start(state -> {}).port();
    try (Client member = Client.node(port, "n1")) {
      SocketChannel slow = call(InetAddress.getByAddress(new byte[] {127, 0, 0, 2}), port);
      for (int i = 0; i < BrokerLimits.CONNECTIONS_MAX; i++) {
        call(InetAddress.getLoopbackAddress(), port);
      }
      await(Duration.ofSeconds(20))
          .until(() ->
              callers.stream().filter(StalledLoginsIT::isOpen).count()
                  <= BrokerLimits.SLOW_LOGINS_MAX);
      assertThat(isOpen(slow)).isTrue();
      assertThat(member.subscribe("swarm/#")).isEqualTo(1);
      try (Client late = Client.node(port, "n2")) {
        assertThat(late.subscribe("swarm/#")).isEqualTo(1);
      }
    } finally {
      for (SocketChannel caller : callers) {
        caller.close();
      }
      broker.stop();
    }
  }

  private SocketChannel call(InetAddress from, int port) throws IOException {
    SocketChannel caller = SocketChannel.open().bind(new InetSocketAddress(from, 0));
    callers.add(caller);
    caller.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
    caller.configureBlocking(false);
    return caller;
  }

  private static boolean isOpen(SocketChannel caller) {
    try {
      return caller.read(ByteBuffer.allocate(1)) >= 0;
    } catch (IOException e) {
      return false;
    }
  }
}
