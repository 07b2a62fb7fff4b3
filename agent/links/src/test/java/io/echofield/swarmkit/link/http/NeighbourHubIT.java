package io.echofield.swarmkit.link.http;

import static io.echofield.swarmkit.testing.Waits.await;
import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.Author;
import io.echofield.swarmkit.core.id.Bytes;
import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.fixtures.LinkRecorder;
import io.echofield.swarmkit.link.LinkStatus;
import io.echofield.swarmkit.testing.Needs;
import io.echofield.swarmkit.testing.Shows;
import java.util.Optional;
import org.junit.jupiter.api.Test;

@Needs.Nothing
class NeighbourHubIT extends HttpEnds {
  @Test
  @Shows("N-7")
  void aHubForNeighboursIsUpOnlyWhileAMemberCalls() {
    LinkRecorder events = new LinkRecorder();
    HttpHub hub =
        new HttpHub(
            new HubSettings(
                new LinkName("nearby"),
                "127.0.0.1",
                0,
                "all",
                Optional.empty(),
                Optional.of(any -> true)),
            new Author(Bytes.copyOf(new byte[Author.BYTES])),
            new HubTestKeys.Door());
    hub.start(hello("hub"), events);
    closing.add(() -> hub.stop(0));
    await(SOON).until(() -> hub.status().state() == LinkStatus.State.AWAY);
    assertThat(events.upCount()).isZero();

    End van = new End("van", hub.port(), HubTestKeys.SWARM).awaitUp();
    await(SOON).until(() -> events.upCount() == 1);
    assertThat(hub.status().state()).isEqualTo(LinkStatus.State.UP);

    van.link.stop(0);
    await(SOON.multipliedBy(6)).until(() -> hub.status().state() == LinkStatus.State.AWAY);
  }
}
