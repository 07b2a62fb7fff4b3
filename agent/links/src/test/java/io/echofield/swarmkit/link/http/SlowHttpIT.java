package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.sync.Channel;
import io.echofield.swarmkit.core.sync.SlowLine;
import io.echofield.swarmkit.fixtures.DelayingNetwork;
import io.echofield.swarmkit.machine.network.TcpProxy;
import io.echofield.swarmkit.testing.Needs;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Tests a caller whose answers take seconds, with real calls on loopback. */
@Needs.Time
class SlowHttpIT extends HttpEnds {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Test
  void aSlowLineReadsOnlyTheFeedUntilItIsFastAgain() throws IOException {
    Hub hub = new Hub(0);
    DelayingNetwork network = new DelayingNetwork(800);
    try (TcpProxy line = TcpProxy.to(hub.link.port(), network)) {
      End van = new End("van", line.port(), HubTestKeys.SWARM);
      await(TIMEOUT).until(() -> van.events.upCount() == 1);
      assertThat(van.link.limits().slowLine()).contains(new SlowLine(false, false));
      say(hub.link, "entry");
      hub.link.offer(out(Channel.FEED, 0, "feed"));
      say(van.link, "result");
      await(TIMEOUT)
          .until(() -> van.link.status().sentFrames() == 1 && !van.events.received().isEmpty());
      assertThat(texts(hub.events, Channel.DELTA)).containsExactly("result");
      assertThat(texts(van.events, Channel.FEED)).containsExactly("feed");
      assertThat(van.events.received(Channel.DELTA)).isEmpty();

      network.setDelay(0);
      await(TIMEOUT)
          .until(() -> {
            van.link.offer(out(Channel.DELTA, 0, "more"));
            return van.events.upCount() == 2;
          });
      assertThat(van.link.limits().metered()).isFalse();
      assertThat(hub.events.vanished()).isEmpty();
    }
  }

  @Test
  void aCallerThatPausesIsReportedAsBackWithoutANewLogin() throws IOException {
    Hub hub = new Hub(0);
    End van = new End("van", hub.link.port(), HubTestKeys.SWARM);
    await(TIMEOUT).until(() -> van.events.upCount() == 1);
    van.events.refuse(Integer.MAX_VALUE); // With a full inbox it makes no calls.
    say(hub.link, "entry");
    await(TIMEOUT).until(() -> !hub.events.vanished().isEmpty());

    van.events.refuse(0);

    await(TIMEOUT).until(hub.events::returned, hub.events.vanished()::equals);
    assertThat(van.events.states()).containsExactly("up");
  }
}
