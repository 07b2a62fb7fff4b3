package io.echofield.swarmkit.tools.it.brokers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.machine.network.FreePort;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.tools.it.harness.InLab;
import io.echofield.swarmkit.tools.it.harness.Lab;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import org.junit.jupiter.api.Test;

/** Closing the broker that {@code swarm create} has started. */
@Needs.Time
class ClosingBrokerIT extends InLab {
  @Test
  void removingTheLocalLinkClosesThePortOnlyIfConfirmed() throws Exception {
    Lab.Node base = lab.agent("base");
    int port = FreePort.find();
    Lab.Result created = lab.run("swarm", "create", "yard", "--port", Integer.toString(port));
    assertThat(created.exit()).as("%s", created).isZero();

    assertThat(lab.run("link", "remove", "local").exit()).isEqualTo(64);
    connect(port);

    Lab.Result removed = lab.run("link", "remove", "local", "--yes");
    assertThat(removed.exit()).as("%s", removed).isZero();
    assertThatThrownBy(() -> connect(port)).isInstanceOf(ConnectException.class);
    base.stop();
  }

  private static void connect(int port) throws IOException {
    new Socket(InetAddress.getLoopbackAddress(), port).close();
  }
}
