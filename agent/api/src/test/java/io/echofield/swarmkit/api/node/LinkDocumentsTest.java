package io.echofield.swarmkit.api.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.echofield.swarmkit.core.id.LinkName;
import io.echofield.swarmkit.link.LinkStatus.State;
import io.echofield.swarmkit.link.LinkStatusRecorder;
import org.junit.jupiter.api.Test;

final class LinkDocumentsTest {
  private final LinkStatusRecorder board =
      new LinkStatusRecorder(new LinkName("mast"), "mqtt", "mqtt://mast:1883");

  @Test
  void theLimitsOfALinkAreKnownOnceItWasUp() {
    board.setState(State.DOWN, "login refused", "check the password");
    assertThat(LinkDocuments.wasUp(board.status())).isFalse();
    board.setState(State.UP, "", "");
    assertThat(LinkDocuments.wasUp(board.status())).isTrue();
    board.recordSent(100);
    board.setState(State.DOWN, "no answer", "");
    assertThat(LinkDocuments.wasUp(board.status())).isTrue();
  }
}
