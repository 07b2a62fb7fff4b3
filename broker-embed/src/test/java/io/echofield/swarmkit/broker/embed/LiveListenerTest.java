package io.echofield.swarmkit.broker.embed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.echofield.swarmkit.broker.BrokerException;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveListenerTest {
  private static final LiveListener ASKED = new LiveListener("TCP_LISTENER", "127.0.0.1", 1884);
  private static final LiveListener ANY = new LiveListener("TCP_LISTENER", "127.0.0.1", 0);
  private static final LiveListener TLS = new LiveListener("TLS_TCP_LISTENER", "0.0.0.0", 8883);

  @Test
  void theRequestedListenerIsAccepted() throws Exception {
    assertThat(LiveListener.requireOnly(List.of(ASKED), List.of(ASKED))).containsExactly(1884);
    assertThat(LiveListener.requireOnly(List.of(ASKED), List.of(ANY))).containsExactly(1884);
  }

  @Test
  void portsComeInTheOrderAsked() throws Exception {
    assertThat(LiveListener.requireOnly(List.of(TLS, ASKED), List.of(ANY, TLS)))
        .containsExactly(1884, 8883);
  }

  @Test
  void anythingElseIsRefused() {
    refused(List.of());
    refused(List.of(ASKED, new LiveListener("TCP_LISTENER", "0.0.0.0", 1883)));
    refused(List.of(new LiveListener("TCP_LISTENER", "0.0.0.0", 1884)));
    refused(List.of(new LiveListener("TCP_LISTENER", "127.0.0.1", 1883)));
    refused(List.of(new LiveListener("WEBSOCKET_LISTENER", "127.0.0.1", 1884)));
    refused(List.of(new LiveListener("TLS_TCP_LISTENER", "127.0.0.1", 1884)));
  }

  @Test
  void aListenerWithoutAnAssignedPortIsRefused() {
    assertThatThrownBy(() -> LiveListener.requireOnly(List.of(ANY), List.of(ANY)))
        .isInstanceOf(BrokerException.class);
  }

  private static void refused(List<LiveListener> live) {
    assertThatThrownBy(() -> LiveListener.requireOnly(live, List.of(ASKED)))
        .isInstanceOf(BrokerException.class)
        .hasMessageContaining("127.0.0.1:1884");
  }
}
