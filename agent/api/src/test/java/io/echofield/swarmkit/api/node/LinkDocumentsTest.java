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
    board.enter(State.DOWN, "login refused", "check the password");
    assertThat(LinkDocuments.wasUp(board.status())).isFalse();
    board.enter(State.UP, "", "");
    assertThat(LinkDocuments.wasUp(board.status())).isTrue();
    board.sent(100);
    board.enter(State.DOWN, "no answer", "");
    assertThat(LinkDocuments.wasUp(board.status())).isTrue();
  }
}
